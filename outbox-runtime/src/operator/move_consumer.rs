//! Copies what a consumer has stored to the outbox of another service. `store/inbox/moves.rs` lists the rows.
//!
//! The old service keeps all of its rows, so a move needs no transaction across two servers, and can always be repeated.

use serde::Serialize;

use super::mode::Mode;
use crate::operator::operations::{OperationError, Operations};
use crate::saga::messages::TIMEOUT_EVENT;
use crate::service::{store_read, store_write};
use crate::store::{Backend, Error, MoveState, MovedPart};
use crate::unit_of_work::Outbox;

const MOVING: &str = "moving a consumer";

/// The result of [`Outbox::move_consumer`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct MoveReport {
    /// Whether it was a dry run.
    pub dry_run: bool,
    /// The number of the consumer's keys in the old inbox.
    pub keys: u64,
    /// The messages that the old service has parked since it lost the consumer. The new service gets them itself.
    pub waiting: u64,
}

impl<DB: Backend> Outbox<DB> {
    /// Copies a consumer's keys to the outbox of the service that takes it over, so that it repeats no effect there.
    ///
    /// Call it after the last instance with the consumer has stopped, and before the new service starts it. `to` can be
    /// on another server. The numbers of `sequence`, ended sagas, the answers of external calls and former names are
    /// copied too, and so are discards and cancellations. The keys begin a new lifetime, so that they outlast the
    /// events that the new service reads.
    ///
    /// This outbox only records the move, and refuses to cancel the consumer's jobs until it has the consumer again. The
    /// note is stored in `to` when the copy is complete.
    ///
    /// # Errors
    /// [`OperationError`] if the move would repeat an effect or skip an event, or if a database fails.
    ///
    /// # Cancel safety
    /// A cancelled or failed call may have copied a part. Repeat it before the new service starts the consumer.
    pub async fn move_consumer<To: Backend>(
        &self,
        consumer: &str,
        to: &Outbox<To>,
        mode: Mode,
    ) -> Result<MoveReport, OperationError> {
        self.operations()
            .move_consumer(consumer, &to.operations(), mode)
            .await
    }
}

/// A move that nothing prevents.
struct MovePlan {
    /// The consumer's stored name in the old service.
    old: String,
    /// Its stored name in the new one.
    new: String,
    /// The later names that the new service must learn.
    later: Vec<String>,
    state: MoveState,
}

impl Operations {
    /// See [`Outbox::move_consumer`].
    pub async fn move_consumer(
        &self,
        consumer: &str,
        to: &Self,
        mode: Mode,
    ) -> Result<MoveReport, OperationError> {
        let MovePlan {
            old,
            new,
            later,
            state,
        } = self.plan_move(consumer, to).await?;
        let report = MoveReport {
            dry_run: mode == Mode::DryRun,
            keys: state.keys,
            waiting: state.waiting,
        };
        let Mode::Apply(note) = mode else {
            return Ok(report);
        };
        store_write!(self.service, MOVING, begin_move(&old))?;
        for part in MovedPart::ALL {
            let mut next = Some(String::new());
            while let Some(first) = next {
                let mut rows = store_read!(self.service, MOVING, read_moved(part, &old, &first))?;
                let json = Vec::from_iter(rows.iter().map(|(_, json)| json.as_str())).join(",");
                let json = format!("[{json}]");
                store_write!(to.service, MOVING, write_moved(part, &new, &json))?;
                // The last row of a page is also the first one of the next.
                next = rows.pop().map(|row| row.0).filter(|last| *last != first);
            }
        }
        if self.plan_move(consumer, to).await?.state.last_handled > state.last_handled {
            return Err(still_runs(self.service()));
        }
        for name in &later {
            // A list without a group is not read.
            store_write!(
                to.service,
                MOVING,
                register_handlers(to.service.name(), &[], true)
            )?;
            store_write!(to.service, MOVING, record_name(&new, name))?;
        }
        let note = note.row(to.service.clock.new_id());
        store_write!(to.service, MOVING, add_note("move_consumer", &new, note))?;
        Ok(report)
    }

    async fn plan_move(&self, consumer: &str, to: &Self) -> Result<MovePlan, OperationError> {
        self.service.store.check_migrations().await?;
        to.service.store.check_migrations().await?;
        let ours = store_read!(self.service, MOVING, consumer_list())?;
        let theirs = store_read!(to.service, MOVING, consumer_list())?;
        let old = ours.names.stored(consumer);
        let mut later = ours.names.later(old);
        let mut names = later.iter().rev().map(|name| theirs.names.stored(name));
        let new = names.find(|name| theirs.knows(name));
        let new = new.unwrap_or(theirs.names.stored(old)).to_owned();
        if !ours.knows(old) {
            let all = ours.handlers.iter().map(|one| &one.key.consumer);
            return Err(OperationError::unknown_consumer(consumer, &ours, all));
        } else if ours.group == theirs.group {
            return Err(OperationError::Invalid(
                "both outboxes have the same consumer group; pass the outbox of the new service"
                    .to_owned(),
            ));
        } else if ours.pause_of(old).is_some() {
            return Err(OperationError::Refused(
                "the consumer is paused; run `outbox consumers resume` before you move it"
                    .to_owned(),
            ));
        } else if !theirs.handlers.is_empty() && !theirs.current().any(|h| h.key.consumer == new) {
            let text = "the new service skips the consumer's events; call `Outbox::announce_handlers` there";
            return Err(OperationError::Refused(text.to_owned()));
        } else if new != old && theirs.has(&new, TIMEOUT_EVENT) {
            // The keys of a saga contain its stored name.
            let consumer = new;
            let other = old.to_owned();
            return Err(Error::ConsumerNameInUse { consumer, other }.into());
        }
        for (service, list, name) in [(self, &ours, old), (to, &theirs, new.as_str())] {
            if (list.handlers.iter()).any(|one| one.is_running && one.key.consumer == name) {
                return Err(still_runs(service.service()));
            }
        }
        let added = (ours.added_at(old), theirs.added_at(&new));
        let state = store_read!(self.service, MOVING, move_state(old, added))?;
        if state.unfinished != [0; 3] {
            let [parked, sagas, calls] = state.unfinished;
            return Err(OperationError::Refused(format!(
                "the consumer has {parked} parked message(s), {sagas} running saga(s) and {calls} unsettled call(s); let it \
                 finish them in the old service, and see `outbox messages list`, `outbox sagas list` and `outbox calls list`"
            )));
        } else if let Some(newest) = state.without_key {
            return Err(OperationError::Refused(format!(
                "the old outbox has events up to {newest} for which the consumer has no keys, so the new service would handle \
                 them; remove them with `outbox purge --older-than`"
            )));
        }
        later.retain(|_| !theirs.knows(&new));
        Ok(MovePlan {
            old: old.to_owned(),
            new,
            later,
            state,
        })
    }
}

fn still_runs(service: &str) -> OperationError {
    OperationError::Refused(format!(
        "the consumer runs in `{service}`; stop the instances that have it, and move it again"
    ))
}
