//! The attempt of a message that shares its commit: call the handler first, and reserve the key with the commit.
//!
//! Whenever its unit of work asks for a transaction of its own, the key is reserved in a new one. If that shows a
//! duplicate or a parked lane, the handler is cancelled, and an ordinary attempt follows.

use std::sync::Arc;

use tokio::sync::oneshot;
use tokio::time::Instant;
use tracing::Instrument;

use super::call::Called;
use super::early_commit::OpenReservations;
use super::record::Attempt;
use super::reserve::Item;
use super::steps::{Attempts, End};
use crate::fault::Point;
use crate::inbox::admission::{Running, Ticket, Work};
use crate::inbox::context::Context;
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
use crate::inbox::sharing::{Checked, InboxRow, Outcome};
use crate::service::{WriteTransaction, fault_point};
use crate::store::{Error, ReserveResult};
use crate::unit_of_work::{CommitProgress, Footprint, Leaving, WrittenChanges};

/// The transaction of a message, which begins when its unit of work asks for it.
struct LateTransaction<'a> {
    attempts: &'a Attempts,
    item: &'a Item<'a>,
    progress: &'a CommitProgress,
    row: Arc<InboxRow>,
    /// Receives why the transaction has not begun.
    refusal: oneshot::Receiver<Stop>,
}

/// Why an attempt ends without the commit of its handler.
enum Stop {
    Failed(Failure),
    /// The late reservation has had this result.
    NotReserved(ReserveResult),
    /// It needs a transaction, but its consumer may not run now.
    NotAdmitted,
}

impl<E: Into<Failure>> From<E> for Stop {
    fn from(error: E) -> Self {
        Self::Failed(error.into())
    }
}

impl Attempts {
    /// Like [`run`](Self::run). Returns `false` if nothing is stored, and the message must be admitted again.
    pub(crate) async fn run_shared<'a>(
        &'a self,
        ticket: &mut Running<'_, 'a>,
        item: &Item<'_>,
        checked: Checked<'_>,
    ) -> Result<bool, Failure> {
        let mut attempt = Attempt::begin(item, false, Instant::now());
        let sharing = checked.sharing;
        let mut outcome = Outcome::Refused;
        let steps = Box::pin(self.shared_steps(ticket, item, checked, &mut outcome));
        let result = self.guarded(steps, attempt.span.clone()).await;
        let is_in_doubt = outcome == Outcome::Unknown;
        let is_shared = outcome == Outcome::Committed || is_in_doubt && result.is_err();
        if item.answer.is_none() {
            attempt.way = if is_shared { "shared" } else { "left_shared" };
        }
        let result = match result {
            Ok(()) => Ok(()),
            Err(Stop::NotReserved(ReserveResult::Duplicate)) if is_in_doubt => Ok(()),
            Err(Stop::NotReserved(_)) => {
                sharing.choice.was_alone(item.handler);
                return Ok(false);
            }
            Err(Stop::NotAdmitted) => return Ok(false),
            Err(Stop::Failed(mut failure)) => {
                failure.is_in_doubt |= is_in_doubt;
                Err(failure)
            }
        };
        attempt.effect = Effect::Committed;
        self.record(ticket, &[attempt], result).map(|()| true)
    }

    async fn shared_steps<'a>(
        &'a self,
        ticket: &mut Ticket<'a>,
        item: &Item<'_>,
        checked: Checked<'_>,
        outcome: &mut Outcome,
    ) -> Result<(), Stop> {
        let sharing = checked.sharing;
        let handler = item.handler;
        self.context.connections.return_old();
        fault_point(Point::BeforeHandle, Error::database("handling a message")).await?;
        let (leaving, refusal) = leaving(Arc::clone(&self.context), Arc::clone(&checked.row));
        let cause = self.caller.cause(item, item.message);
        let work = sharing.group.begin(cause, leaving);
        let progress = &CommitProgress::default();
        let mut own = LateTransaction {
            attempts: self,
            item,
            progress,
            row: Arc::clone(&checked.row),
            refusal,
        };
        let mut called = own
            .run(Box::pin(self.caller.call_with(
                work,
                item,
                vec![item.message],
            )))
            .await?;
        if let Footprint::Exclusive(_) = called.work.footprint() {
            sharing.choice.was_alone(handler);
            return Box::pin(own.commit(called)).await;
        }
        let (span, rows) = called.work.prepare_shared()?;
        let Some(changed) = sharing.pending.add(rows).await else {
            return Box::pin(own.commit(called)).await;
        };
        ticket.free_slot();
        let start = Instant::now();
        (called.work, *outcome) = sharing
            .commit(&checked.row, called.work, changed)
            .instrument(span)
            .await?;
        if *outcome == Outcome::Committed {
            self.context
                .service
                .record_commit("committed", start.elapsed());
            return Ok(());
        }
        sharing.choice.was_refused(handler);
        // Those that have the permits may wait for its key or its guard.
        drop(checked);
        ticket.leave();
        let admitted = Box::pin(self.admission.admit(
            handler.registration.consumer,
            None,
            Work::Ordinary,
            None,
        ));
        *ticket = admitted
            .await
            .filter(Ticket::may_run)
            .ok_or(Stop::NotAdmitted)?;
        Box::pin(own.commit(called)).await
    }
}

impl LateTransaction<'_> {
    async fn commit(&mut self, called: Called) -> Result<(), Stop> {
        let end = &mut End {
            open: &mut OpenReservations::default(),
            progress: self.progress,
            connected_at: None,
        };
        self.run(self.attempts.commit(called, WrittenChanges::default(), end))
            .await
    }

    /// Runs a step of the unit of work under the handler's timeout, and cancels it if it gets no transaction.
    async fn run<T>(&mut self, step: impl Future<Output = Result<T, Failure>>) -> Result<T, Stop> {
        let attempts = self.attempts;
        let item = self.item;
        let refusal = &mut self.refusal;
        let both = std::pin::pin!(async {
            tokio::select! {
                biased;
                // A handler that blocks can't be cancelled, so its result may follow a refusal.
                result = step => refusal.try_recv().map_or_else(|_| Ok(result?), Err),
                Ok(stop) = &mut *refusal, if !refusal.is_terminated() => Err(stop),
            }
        });
        let consumer = item.handler.registration.consumer;
        let both = attempts.admission.note_if_slow(consumer, both);
        attempts
            .caller
            .limit_time(
                both,
                (item, 1),
                || self.row.process.get().copied(),
                self.progress,
            )
            .await
    }
}

/// What the unit of work runs to get its transaction, and the receiver of the reason if it gets none.
fn leaving(context: Arc<Context>, row: Arc<InboxRow>) -> (Leaving, oneshot::Receiver<Stop>) {
    let (refuse, refusal) = oneshot::channel();
    let leaving: Leaving = Box::new(move || {
        Box::pin(async move {
            let reserved = reserve_late(&context, &row).await;
            reserved.map_err(|stop| drop(refuse.send(stop))).ok()
        })
    });
    (leaving, refusal)
}

async fn reserve_late(context: &Context, row: &InboxRow) -> Result<WriteTransaction, Stop> {
    let mut transaction = context.connections.begin_checked().await?;
    let reserving = context
        .store()
        .reserve_key(transaction.connection(), row.reservation(&row.key));
    match reserving
        .await
        .inspect_err(|error| context.service.notice(error))?
    {
        ReserveResult::First { process } => {
            let _ = process.map(|number| row.process.set(number));
            Ok(transaction)
        }
        result => Err(Stop::NotReserved(result)),
    }
}
