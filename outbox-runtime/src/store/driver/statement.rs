//! The statements that each database has. Each is the file of its name in `<subject>/sql/`, with a section for each
//! database. `build/sections.rs` describes the format.

use super::query::Statement;

/// Declares a struct with a [`Statement`] for each name, and a macro that creates it from the files that the build
/// script has written for a database. So a missing file is a compile error.
macro_rules! statements {
    ($(#[$attribute:meta])* $visibility:vis struct $type:ident, $include:ident; $($(#[$cfg:meta])* $name:ident)*) => {
        $(#[$attribute])*
        $visibility struct $type {
            $($(#[$cfg])* pub(in crate::store) $name: Statement,)*
        }

        #[allow(unused_macros, reason = "a build can have no database")]
        macro_rules! $include {
            ($names:expr, $database:literal) => {
                $type {
                    $($(#[$cfg])* $name: Statement::new($names, Self::QUOTE, include_str!(concat!(env!("OUT_DIR"), "/", $database, "/", stringify!($name), ".sql"))),)*
                }
            };
        }
    };
}

statements! {
    /// The statements of the operations of [`Store`](crate::store::Store). They take the same values and return the same
    /// columns on each database.
    #[cfg_attr(
        not(feature = "testing"),
        allow(dead_code, reason = "some are for features")
    )]
    pub(in crate::store) struct Statements, include_statements;
    // inbox/sql/
    attempt_count attempt_acquit attempt_begin attempt_end consumers_change consumers_end consumers_read consumers_register
    consumers_rename delay_absent delay_current delay_expire delay_history delay_parked delay_store history_begin
    history_end inbox_done inbox_key_owner inbox_key_use inbox_outcomes inbox_overtaken inbox_release inbox_traces
    incident_see_all move_calls_read move_calls_write move_discarded_read move_keys_read move_keys_write move_missing
    move_begin move_cancelled_read move_cancelled_write move_discarded_write
    move_removed_read move_removed_write move_sagas_read move_sagas_write move_state move_streams_read move_streams_write
    pause_add pause_end pause_instances replay_held replay_release replay_state running_add running_clear running_read
    cancel_begin cancel_call cancel_finish cancel_limit cancel_lock cancel_read cancel_remove cancel_unlimit
    inbox_later unannounced_add unannounced_read unannounced_remove
    handlers_differ handlers_store job_events job_events_without_key job_lock_running job_states
    owned_add owned_close owned_details owned_ended owned_expire owned_hurry_lane owned_hurry_scheduled owned_list
    owned_list_open owned_remove
    #[cfg(feature = "sequences")] sequence_advance
    #[cfg(feature = "sequences")] sequence_early
    #[cfg(feature = "sequences")] sequence_list
    #[cfg(feature = "sequences")] sequence_lock
    #[cfg(feature = "sequences")] sequence_parked
    #[cfg(feature = "sequences")] sequence_set
    #[cfg(feature = "sequences")] sequence_wake
    // inspect/sql/
    activity_handled activity_journal activity_probes check_objects check_server check_standbys event_content
    event_ids event_index event_rows flow_branch flow_calls flow_correlated flow_events flow_notes flow_parked flow_range
    flow_receipts flow_subscriptions other_outboxes parked_cause_ids parked_headers payload_page recurring_headers recurring_payloads
    recurring_samples republish_copy republish_find republish_range server_info service_name status_instances
    status_rates status_shards tenancy_read tenancy_store tenant_has_keys tenant_plain_keys tenant_recent tenant_rows tenant_schedules
    service_used status_job_queue status_job_time status_queue_keys waiting_samples
    // log/sql/
    backlog event_last_id inbox_missing inbox_times incident_close incident_open incident_read incident_see
    log_doubtful log_rewind log_state log_trimmed subscribers_end subscribers_read subscribers_record
    subscribers_relays subscription_above subscription_add subscription_advance subscription_ahead subscription_take_over
    subscription_complete subscription_consumers subscription_first subscription_forget
    subscription_join subscription_joined subscription_list subscription_lock subscription_lowest
    subscription_positions subscription_rewind subscription_start subscription_state subscription_unread subscription_used
    // parking/sql/
    audit_aggregates audit_calls audit_runs audit_subjects count_rows note_add now park_events parked_attempts parked_candidates
    parked_cause_times parked_content parked_errors parked_gone_lanes parked_lanes parked_list parked_next_cause
    parked_notes parked_published parked_remove_lanes parked_summary parked_wait recent_names
    failure_add failure_final failure_read failure_recent failure_remove parked_finish codes_add codes_missing
    #[cfg(feature = "metrics")] parked_oldest_dead
    // upkeep/sql/
    broker_forget broker_read broker_relays broker_store format_1_causes format_1_leases format_1_migrations format_1_set_causes
    lease_begin lease_end migration_columns migration_blockers migrations_applied partition_add
    partition_acquire partition_release partition_vacant relay_acquire relay_release relay_vacant request_count
    retention_contents retention_contents_due
    retention_calls retention_count retention_declare retention_declared retention_discarded retention_expire
    retention_inbox retention_journal retention_notes retention_outbox retention_requests retention_sagas
    keys_bound keys_cancelled keys_marks_add keys_marks_read keys_marks_remove keys_rule
    release_add release_events release_has_event release_read release_values
    routing_forget routing_read routing_store source_add source_read subscription_resume
    testing_advance_calls testing_advance_parked testing_advance_retries testing_advance_sagas
    testing_advance_scheduled testing_calls_due testing_columns testing_end_declarations testing_pending_events
    testing_retries_due
    // workflows/sql/
    call_add call_answers call_end call_find call_list call_lock call_messages call_note call_parked call_renew
    call_sender call_transfer call_unlink call_update call_wait call_wake
    parked_calls recurring_advance recurring_calendar recurring_due recurring_expire recurring_foreign recurring_list
    recurring_lock recurring_next recurring_overdue recurring_put recurring_raise recurring_remove recurring_renew
    recurring_unmark request_read request_reserve saga_add saga_count saga_due saga_find saga_history saga_hold
    saga_instances saga_key_taken saga_kinds saga_lane saga_list saga_lock saga_note saga_parked saga_ready
    saga_try_lock saga_undos saga_unpublished saga_wake scheduled_exists scheduled_next
    recurring_declared recurring_mark recurring_remove_omitted
    rate_lock rate_update rate_wait turn_add turn_exists turn_find turn_gap turn_last turn_next turn_queues
    turn_remove turn_wake
    queue_keys queue_lanes queue_move queue_next queue_place_expire
    queue_place_add queue_place_remove queue_places unique_begin unique_covered unique_merge
}

#[allow(
    clippy::single_component_path_imports,
    reason = "it gives the macros a path"
)]
pub(in crate::store) use {include_statements, statements};
