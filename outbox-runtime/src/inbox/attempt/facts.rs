//! Collects the facts from which `inbox/plan.rs` chooses a way.

use super::steps::Attempts;
use crate::domain::Metadata;
use crate::inbox::handlers::Handler;
use crate::inbox::plan::{CallStep, Facts, Slot};
use crate::store::{ParkReason, TakenMessage};

impl Attempts {
    /// The facts of a message that has just been delivered. Its caller adds what has happened to it since.
    pub(in crate::inbox) fn facts(&self, handler: Handler, metadata: &Metadata) -> Facts {
        let context = &self.context;
        Facts {
            is_parked: false,
            has_failed: false,
            is_watched: self.admission.crashes.watches(metadata.message_id),
            is_near_delivery_limit: false,
            needs_precheck: self.prechecks.are_needed(handler, metadata),
            has_backlog: context.load.has_backlog(handler.registration.consumer),
            can_join_batch: context.has_batches(handler),
            can_share: false,
            has_call_statement: context.service.database.has_atomic_operations,
            call: handler
                .registration
                .after
                .map_or(CallStep::None, |call| CallStep::Needed {
                    limit: match handler.has_positions() {
                        true => Some(ParkReason::Queue),
                        false => call.spacing.map(|_| ParkReason::RateLimit),
                    },
                    slot: Slot::Unasked,
                }),
        }
    }

    pub(in crate::inbox) fn facts_of_parked(
        &self,
        handler: Handler,
        taken: &TakenMessage,
    ) -> Facts {
        Facts {
            is_parked: true,
            has_failed: taken.attempts > 0 || taken.call_id.is_some(),
            ..self.facts(handler, &taken.message.metadata)
        }
    }
}
