//! The state that all parts of a running consumer share.
//!
//! Most parts need the options, the handlers and the list of consumers. That list changes during a deployment, so a part asks
//! for it each time, and keeps no copy.

use std::sync::{Arc, Mutex};

use tokio::sync::{Notify, OnceCell};
use tokio_util::sync::CancellationToken;

use super::counters::Counters;
use super::handlers::{Handler, Handlers, KnownConsumers, hash_executable};
use super::limits::Connections;
use super::load::Load;
use super::options::ConsumerOptions;
use super::pause_gates::PauseGates;
use super::typed::TypedOutbox;
use crate::broker::audience::Consumers;
use crate::domain::{Message, MessageContext, Metadata, TICK_DAY_HEADER};
use crate::handler::States;
use crate::health::HealthHandle;
use crate::lock::lock;
use crate::policy::backlog::{EventCounts, Workloads};
use crate::policy::retry::RetryPolicy;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::service::Service;
use crate::store::{Driver, TakenMessage};

pub(super) struct Context {
    pub(super) service: Service,
    pub(super) typed: Arc<dyn TypedOutbox>,
    pub(super) connections: Arc<Connections>,
    pub(super) options: ConsumerOptions,
    pub(super) health: HealthHandle,
    pub(super) counters: Counters,
    pub(super) handlers: Handlers,
    pub(super) states: Arc<States>,
    pub(super) consumers: Mutex<Arc<KnownConsumers>>,
    pub(super) gates: PauseGates,
    pub(super) load: Load,
    /// Identifies the release of this program.
    pub(super) release: OnceCell<String>,
    /// Notifies the retry task of parked messages.
    pub(super) parked: Notify,
    /// Cancelled when the consumer stops. Handlers that are running then can finish.
    pub(super) stop: CancellationToken,
}

impl Context {
    /// The consumer's policy, with the arguments of the handler or of its call. A delivered message that has failed is not
    /// `taken`, and needs no answer.
    pub(super) fn retry_policy(
        &self,
        consumer: &str,
        metadata: &Metadata,
        taken: Option<&TakenMessage>,
    ) -> RetryPolicy {
        let needs_answer = taken.is_some_and(|taken| taken.answer.is_none());
        let handler = self.handlers.find(consumer, metadata);
        let rule = handler.and_then(|one| one.registration.retry_rule(needs_answer));
        let policy = self.options.policy(consumer);
        rule.map_or(policy, |rule| policy.with_rule(rule))
    }

    /// Whether a handler gets its messages in batches.
    pub(super) fn has_batches(&self, handler: Handler) -> bool {
        #[cfg(feature = "fault-points")]
        if self.options.batches_all && handler.registration.could_be_grouped() {
            return self.options.batch_size > 1;
        }
        handler.combines_statements() && self.options.batch_size > 1
    }

    pub(super) fn store(&self) -> &dyn Driver {
        &*self.service.store
    }

    /// The context of the events that a message causes, without its chain.
    pub(super) fn cause(&self, handler: Handler, message: &Message) -> MessageContext {
        let mut cause = self.service.propagated.context_of(&message.metadata);
        if let Some(day) = tick_day(&message.metadata) {
            cause.headers.insert(TICK_DAY_HEADER.to_owned(), day);
        }
        with_tenant(handler, message, cause)
    }

    /// The consumers for which messages are handled or parked.
    pub(super) fn consumers(&self) -> Arc<KnownConsumers> {
        Arc::clone(&lock(&self.consumers))
    }

    pub(super) fn use_consumers(&self, known: KnownConsumers) {
        let mut current = lock(&self.consumers);
        *current = Arc::new(current.succeed_by(known));
        // The messages of ended and of resumed consumers are due.
        self.parked.notify_one();
    }

    /// The consumers for which only another program can read a message.
    pub(super) fn consumers_elsewhere(&self, metadata: &Metadata) -> Vec<String> {
        let known = self.consumers();
        let group = &self.handlers.group;
        let consumers = known.of(&metadata.event_type);
        let consumers = consumers.filter(|name| known.names.is_recipient(metadata, group, name));
        let elsewhere = consumers.filter(|name| self.handlers.find(name, metadata).is_none());
        elsewhere.cloned().collect()
    }

    /// Whether a message has a consumer.
    pub(super) fn has_recipients(&self, metadata: &Metadata) -> bool {
        let next = self.handlers.accepting(metadata).next();
        next.is_some() || !self.consumers_elsewhere(metadata).is_empty()
    }

    /// The release of this program. It is determined when it is first needed.
    pub(super) async fn release(&self) -> &str {
        let release = self.release.get_or_init(|| async {
            match hash_executable().await {
                Some(hash) => hash,
                None => self.service.clock.new_id().simple().to_string(),
            }
        });
        release.await
    }

    /// Whether this program is the release that could not decode a message.
    pub(super) async fn is_release(&self, failed_release: Option<&str>) -> bool {
        match failed_release {
            Some(release) => release == self.release().await,
            None => false,
        }
    }
}

impl Consumers for Context {
    fn any_of(&self, event_type: &str, condition: &dyn Fn(&str) -> bool) -> bool {
        self.consumers().of(event_type).any(|one| condition(one))
    }

    fn is_saga(&self, consumer: &str) -> bool {
        self.any_of(TIMEOUT_EVENT, &|saga| saga == consumer)
    }

    fn workloads(&self, waiting: &EventCounts) -> Workloads {
        self.load.workloads(&self.consumers(), waiting)
    }
}

pub(super) fn with_tenant(
    handler: Handler,
    message: &Message,
    mut cause: MessageContext,
) -> MessageContext {
    if let Some((tenants, tenant)) = handler.tenants.zip(handler.tenant(message)) {
        cause
            .headers
            .insert(tenants.header.clone(), tenant.to_owned());
    }
    cause
}

/// The local day of a tick, or of the tick from which an event follows.
fn tick_day(metadata: &Metadata) -> Option<String> {
    let Some(planned_at) = metadata.planned_at() else {
        return metadata.headers.get(TICK_DAY_HEADER).cloned();
    };
    #[cfg(feature = "recurring")]
    let planned_at = metadata.local_time().unwrap_or(planned_at);
    Some(planned_at.date().to_string())
}
