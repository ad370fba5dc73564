//! The statements that each database has. Each is the file of its name in `<database>/sql/`.

use super::query::Statement;

/// Declares a struct with a [`Statement`] for each name, and a macro that creates it from the files in the folder
/// `sql/` beside its caller. So a missing file is a compile error.
macro_rules! statements {
    ($(#[$attribute:meta])* $visibility:vis struct $type:ident, $include:ident; $($(#[$cfg:meta])* $name:ident)*) => {
        $(#[$attribute])*
        $visibility struct $type {
            $($(#[$cfg])* pub(in crate::store) $name: Statement,)*
        }

        #[allow(unused_macros, reason = "a build can have no database")]
        macro_rules! $include {
            ($names:expr) => {
                $type {
                    $($(#[$cfg])* $name: Statement::new($names, Self::QUOTE, include_str!(concat!("sql/", stringify!($name), ".sql"))),)*
                }
            };
        }
    };
}

statements! {
    /// The statements of the operations of [`Store`](crate::store::Store). They take the same values and return the same
    /// columns on each database.
    #[cfg_attr(
        not(all(feature = "contracts", feature = "testing")),
        allow(dead_code, reason = "some are for features")
    )]
    pub(in crate::store) struct Statements, include_statements;
    audit_calls call_answers parked_errors recent_names
    attempt_alone attempt_begin attempt_end audit_runs audit_subjects backlog call_add call_find call_list
    call_lock call_note call_update call_wait call_wake check_objects check_server consumers_end consumers_read
    consumers_register consumers_rename count_rows flow_calls flow_correlated flow_events flow_range
    flow_receipts flow_subscriptions format_1_causes format_1_leases format_1_set_causes
    inbox_done inbox_key_owner inbox_key_use inbox_missing inbox_times inbox_traces inbox_unclaim incident_close
    incident_open incident_read incident_see incident_see_all lease_begin lease_end log_doubtful log_rewind
    log_state log_trimmed migration_columns migrations_applied note_add now park_events parked_attempts
    parked_candidates parked_content parked_gone_lanes parked_lanes parked_list parked_next_cause parked_notes
    parked_of_event parked_published parked_remove_lanes parked_summary parked_wait partition_add
    partition_claim partition_release partition_vacant recent_event_types relay_claim relay_release relay_vacant
    replay_held replay_release replay_state republish_copy republish_find republish_range request_claim
    request_count request_read retention_calls retention_count retention_discarded retention_inbox
    retention_journal retention_notes retention_outbox retention_requests retention_sagas routing_read routing_store
    saga_add saga_count saga_due saga_find saga_history saga_hold
    saga_instances saga_key_taken saga_kinds saga_lane saga_list saga_lock saga_note saga_parked saga_ready
    saga_try_lock saga_undos saga_unpublished saga_wake scheduled_exists scheduled_next server_info
    status_instances status_rates status_shards testing_advance_calls testing_advance_retries
    testing_advance_sagas testing_advance_scheduled testing_calls_due testing_pending_events testing_retries_due
    consumers_change pause_add pause_end pause_instances
    subscribers_end subscribers_read subscribers_record subscribers_relays
    subscription_exists subscription_start subscription_first subscription_complete subscription_add subscription_lock
    subscription_claim subscription_advance subscription_join subscription_joined subscription_lowest subscription_state
    subscription_rewind subscription_forget subscription_list subscription_unread history_begin history_end
    payload_page migration_newest flow_branch waiting_samples tenant_rows tenant_schedules tenant_plain_keys
    recurring_advance recurring_due recurring_expire recurring_list recurring_lock recurring_next recurring_overdue
    recurring_put recurring_raise recurring_remove recurring_renew recurring_samples recurring_unmark
    recurring_calendar recurring_foreign recurring_payloads testing_advance_parked testing_end_declarations
    delay_absent delay_current delay_expire delay_history delay_parked delay_store
    activity_handled call_messages event_content flow_parked parked_calls parked_cause_times service_name
    retention_declare retention_declared retention_expire retention_skip broker_forget broker_read broker_relays
    broker_store routing_forget source_add source_read subscription_consumers event_last_id check_standbys
    tenancy_read tenancy_store subscription_resume activity_journal activity_probes event_ids event_index event_rows
    parked_cause_ids parked_headers recurring_headers
    #[cfg(feature = "metrics")] parked_oldest_dead
    #[cfg(feature = "sequences")] sequence_advance
    #[cfg(feature = "sequences")] sequence_early
    #[cfg(feature = "sequences")] sequence_list
    #[cfg(feature = "sequences")] sequence_lock
    #[cfg(feature = "sequences")] sequence_parked
    #[cfg(feature = "sequences")] sequence_set
    #[cfg(feature = "sequences")] sequence_wake
}

pub(in crate::store) use {include_statements, statements};
