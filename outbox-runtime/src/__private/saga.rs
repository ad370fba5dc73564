use std::time::Duration;

use crate::domain::{EventDecoder, KeyScope};
use crate::handler::{HandlerEntry, HandlerRegistration, SagaKey};
use crate::saga::definition::Saga;
use crate::saga::handlers::{handle_event, handle_timeout};
use crate::saga::messages::{TIMEOUT_EVENT, event_key, timeout_key};

/// The methods have no I/O, but the statements of a step can wait for locks.
const STEP_TIMEOUT: Duration = Duration::from_secs(300);

/// The handler for the timeouts of a saga. `function` is the path of the saga.
pub const fn saga_timeouts<S: Saga>(
    function: &'static str,
    file: &'static str,
    line: u32,
) -> HandlerRegistration {
    HandlerRegistration {
        consumer: S::REGISTRATION.name,
        renamed_from: &[],
        start: None,
        event_type: TIMEOUT_EVENT,
        versions: (1, 1),
        timeout: Some(STEP_TIMEOUT),
        is_timeout_set: false,
        after: None,
        key: timeout_key,
        key_text: "",
        key_has_sequence: false,
        template: None,
        is_unique_across_tenants: S::REGISTRATION.is_unique_across_tenants,
        needs_tenant: S::REGISTRATION.needs_tenant,
        is_grouped: false,
        decode: |_, _| Ok(()),
        wrapped: &[],
        states: S::REGISTRATION.states,
        entries: const {
            &[
                #[cfg(feature = "sqlx-sqlite")]
                &HandlerEntry::<sqlx::Sqlite> {
                    call: handle_timeout::<S, _>,
                },
                #[cfg(feature = "sqlx-postgres")]
                &HandlerEntry::<sqlx::Postgres> {
                    call: handle_timeout::<S, _>,
                },
                #[cfg(feature = "sqlx-mysql")]
                &HandlerEntry::<sqlx::MySql> {
                    call: handle_timeout::<S, _>,
                },
            ]
        },
        function,
        file,
        line,
    }
}

/// The handler for a type of event of a saga. `function` is the path of the method.
pub const fn saga_handler<S: Saga>(
    first: &'static EventDecoder,
    wrapped: &'static [EventDecoder],
    key_text: &'static str,
    function: &'static str,
    file: &'static str,
    line: u32,
) -> HandlerRegistration {
    HandlerRegistration {
        event_type: first.name,
        key_text,
        versions: first.version_range(),
        key: |message| event_key::<S>(message, &KeyScope::default()),
        decode: first.decode,
        wrapped,
        // The handler of the timeouts has them, so that a missing one is reported once.
        states: Vec::new,
        entries: const {
            &[
                &SagaKey(event_key::<S>),
                #[cfg(feature = "sqlx-sqlite")]
                &HandlerEntry::<sqlx::Sqlite> {
                    call: handle_event::<S, _>,
                },
                #[cfg(feature = "sqlx-postgres")]
                &HandlerEntry::<sqlx::Postgres> {
                    call: handle_event::<S, _>,
                },
                #[cfg(feature = "sqlx-mysql")]
                &HandlerEntry::<sqlx::MySql> {
                    call: handle_event::<S, _>,
                },
            ]
        },
        ..saga_timeouts::<S>(function, file, line)
    }
}
