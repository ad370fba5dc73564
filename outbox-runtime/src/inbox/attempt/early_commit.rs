//! On some databases, DDL in a handler commits the inbox rows with a part of the effect. A retry would then count as a
//! duplicate, or repeat that part without the row. So the message becomes a dead letter.

use std::time::Duration;

use tracing::Level;

use super::calls::Calls;
use super::record::Attempt;
use super::reserve::{Item, Row};
use super::steps::Attempts;
use crate::error::error_text;
use crate::inbox::effect::Effect;
use crate::inbox::keys::KeyedMessage;
use crate::store::{
    Error, FailedRetry, FailureCode, MessageToPark, ParkReason, ParkedFailure, Reservation,
};
use crate::unit_of_work::CommitProgress;

const CAUSE: &str = "TRUNCATE, other DDL or COMMIT in the handler has stored only its first changes; remove that \
    statement, and undo those changes before you requeue the message";

fn committed_early() -> ParkedFailure {
    ParkedFailure::dead(FailureCode::Runtime, CAUSE.to_owned())
}
const CHECKING: &str = "checking whether a failed handler has committed";
const TIMEOUT: Duration = Duration::from_secs(30);

/// An attempt's reservations for the messages whose effects are not completely written.
#[derive(Default)]
pub(super) struct OpenReservations {
    reservations: Vec<OpenReservation>,
    /// Whether the database has refused the commit, because the transaction had ended.
    pub(super) is_commit_refused: bool,
}

struct OpenReservation {
    /// Its index among the items.
    index: usize,
    key: String,
    token: i64,
    is_called: bool,
}

impl OpenReservations {
    pub(super) fn add(&mut self, index: usize, row: &Row<'_>) {
        self.reservations.push(OpenReservation {
            index,
            key: row.keyed().key.to_owned(),
            token: row.token,
            is_called: false,
        });
    }

    /// Notes that a call begins. It has the messages that no longer wait.
    pub(super) fn begin_call(&mut self, waiting: &Calls<'_, '_>) {
        for reservation in &mut self.reservations {
            reservation.is_called = !waiting.has(reservation.token);
        }
    }

    /// Notes that a call is written, and has left the transaction open.
    pub(super) fn finish_call(&mut self, waiting: &Calls<'_, '_>) {
        self.reservations.retain(|one| waiting.has(one.token));
    }

    /// Whether a stored reservation of a failed attempt can only come from an early commit.
    pub(super) fn needs_check(&self, progress: &CommitProgress) -> bool {
        !self.reservations.is_empty() && (self.is_commit_refused || !progress.is_committing())
    }
}

impl Attempts {
    /// Returns whether a failed attempt was committed early. Then its finished calls stay handled, the running one has
    /// dead letters, and the other messages are parked.
    pub(super) async fn repair_early_commit(
        &self,
        open: &OpenReservations,
        items: &[Item<'_>],
        attempts: &mut [Attempt<'_>],
    ) -> bool {
        let reservations = open
            .reservations
            .iter()
            .filter_map(|one| Some((one, items.get(one.index)?)));
        let reservations = Vec::from_iter(reservations);
        let repair =
            self.context
                .service
                .in_time(TIMEOUT, CHECKING, self.park_committed(&reservations));
        let is_committed = repair.await.unwrap_or_else(|error| {
            self.context
                .health
                .log(Level::WARN, CHECKING, error_text::of_error(&error));
            false
        });
        for (reservation, item) in reservations.into_iter().filter(|_| is_committed) {
            if let Some(attempt) = attempts.get_mut(reservation.index) {
                attempt.effect = Effect::Parked;
            }
            if reservation.is_called {
                let consumer = item.handler.registration.consumer;
                self.parking
                    .count_failure(consumer, item.message, &committed_early());
            }
        }
        is_committed
    }

    async fn park_committed(
        &self,
        reservations: &[(&OpenReservation, &Item<'_>)],
    ) -> Result<bool, Error> {
        let store = self.context.store();
        let mut transaction = self.context.connections.begin_checked().await?;
        for (open, item) in reservations {
            let keyed = KeyedMessage::new(item.handler, item.message, &open.key);
            let reservation = Reservation {
                token: open.token,
                ..keyed.reservation(None, None)
            };
            let undo = store.undo_reservation(transaction.connection(), reservation, item.parked);
            // A commit stores all reservations or none.
            if !undo.await.map_err(Error::database(CHECKING))? {
                return Ok(false);
            }
            match (item.parked, open.is_called.then(committed_early)) {
                (Some(_), None) => {}
                (Some((_, taken)), Some(failure)) => {
                    // Taking the message has reset the attempts of its lane.
                    let failed = FailedRetry {
                        id: taken.id,
                        attempts: 0,
                        attempt: 1,
                        own_lane: None,
                        failure,
                    };
                    self.parking
                        .record_failure(&mut transaction, &failed)
                        .await?;
                }
                (None, failure) => {
                    let to_park = MessageToPark {
                        failure: failure.as_ref(),
                        ..MessageToPark::untried(
                            reservation.consumer,
                            Some(&open.key),
                            item.message,
                            ParkReason::Failed,
                        )
                    };
                    self.parking.park_in(&mut transaction, to_park).await?;
                }
            }
        }
        transaction.commit().await.map(|()| true)
    }
}
