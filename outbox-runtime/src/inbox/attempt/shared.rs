//! The attempt of a message that shares its commit: call the handler first, and claim with the commit.
//!
//! Whenever its unit of work asks for a transaction of its own, the message is claimed in a new one. If that shows a
//! duplicate or a parked lane, the handler is cancelled.

use std::future::pending;
use std::slice;
use std::sync::OnceLock;

use tokio::time::Instant;
use tracing::Instrument;

use super::call::Called;
use super::claim::{Item, claim};
use super::early_commit::OpenClaims;
use super::record::Attempt;
use super::steps::{Attempts, End};
use crate::fault::Point;
use crate::inbox::admission::{Ticket, Work};
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
use crate::inbox::sharing::{Checked, Outcome};
use crate::service::{WriteTransaction, fault_point};
use crate::store::Error;
use crate::unit_of_work::{CommitProgress, Footprint, Leaving, WrittenChanges};

/// The transaction of a message, which begins when its unit of work asks for it.
struct LateTransaction<'a> {
    attempts: &'a Attempts,
    item: &'a Item<'a>,
    progress: &'a CommitProgress,
    leaving: Leaving,
    /// Its server process.
    process: OnceLock<i32>,
}

/// Why an attempt ends without the commit of its handler.
enum Stop {
    Failed(Failure),
    /// The late claim has had this effect.
    Unclaimed(Effect),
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
        ticket: &mut Ticket<'a>,
        item: &Item<'_>,
        checked: Checked<'_>,
    ) -> Result<bool, Failure> {
        let (mut attempt, mut is_in_doubt) = (Attempt::begin(item, Instant::now()), false);
        let steps = Box::pin(self.shared_steps(ticket, item, checked, &mut is_in_doubt));
        let effect = match self.guarded(steps, attempt.span.clone()).await {
            Ok(()) => Ok(Effect::Committed),
            Err(Stop::Unclaimed(Effect::Duplicate)) if is_in_doubt => Ok(Effect::Committed),
            Err(Stop::Unclaimed(effect)) => Ok(effect),
            Err(Stop::NotAdmitted) => return Ok(false),
            Err(Stop::Failed(mut failure)) => {
                failure.is_in_doubt |= is_in_doubt;
                Err(failure)
            }
        };
        let result = effect.map(|effect| attempt.effect = effect);
        self.record(ticket, &[attempt], result).map(|()| true)
    }

    async fn shared_steps<'a>(
        &'a self,
        ticket: &mut Ticket<'a>,
        item: &Item<'_>,
        checked: Checked<'_>,
        is_in_doubt: &mut bool,
    ) -> Result<(), Stop> {
        let (sharing, handler) = (checked.sharing, item.handler);
        self.context.connections.return_old();
        fault_point(Point::BeforeHandle, Error::database("handling a message")).await?;
        let (work, leaving) = sharing.group.begin(self.caller.cause(item, item.message));
        let progress = &CommitProgress::default();
        let mut own = LateTransaction {
            attempts: self,
            item,
            progress,
            leaving,
            process: OnceLock::new(),
        };
        let mut called = own
            .run(Box::pin(self.caller.call_with(
                work,
                item,
                vec![item.message],
            )))
            .await?;
        if called.work.footprint() == Footprint::Exclusive {
            sharing.choice.was_alone(handler);
            return Box::pin(own.commit(called)).await;
        }
        let (span, rows) = called.work.prepare_shared()?;
        let Some(changed) = sharing.pending.add(rows).await else {
            return Box::pin(own.commit(called)).await;
        };
        ticket.free_slot();
        let start = Instant::now();
        let (work, outcome) = sharing
            .commit(&checked.row, called.work, changed)
            .instrument(span)
            .await?;
        called.work = work;
        if outcome == Outcome::Committed {
            self.context
                .service
                .record_commit("committed", start.elapsed());
            return Ok(());
        }
        *is_in_doubt = outcome == Outcome::Unknown;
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
            open: &mut OpenClaims::default(),
            progress: self.progress,
            connected_at: None,
        };
        self.run(self.attempts.commit(called, WrittenChanges::default(), end))
            .await
    }

    /// Runs a step of the unit of work under the handler's timeout, and begins the transaction if it asks.
    async fn run<T>(&mut self, step: impl Future<Output = Result<T, Failure>>) -> Result<T, Stop> {
        let (attempts, item, process) = (self.attempts, self.item, &self.process);
        let serve = async {
            if !self.leaving.is_terminated()
                && let Ok(request) = (&mut self.leaving).await
            {
                drop(request.send(Box::pin(attempts.claim_late(item, process)).await?));
            }
            pending().await
        };
        let both = std::pin::pin!(async {
            tokio::select! {
                biased;
                result = step => Ok(result?),
                stop = serve => stop,
            }
        });
        let (connections, consumer) = (
            &attempts.context.connections,
            item.handler.registration.consumer,
        );
        let both = attempts
            .admission
            .slots
            .note_if_slow(connections, consumer, both);
        attempts
            .caller
            .limit_time(both, (item, 1), || process.get().copied(), self.progress)
            .await
    }
}

impl Attempts {
    async fn claim_late(
        &self,
        item: &Item<'_>,
        process: &OnceLock<i32>,
    ) -> Result<WriteTransaction, Stop> {
        let expects_duplicates = &self.admission.crashes.expects_duplicates;
        let claimed = claim(
            &self.context,
            slice::from_ref(item),
            None,
            None,
            expects_duplicates,
        )
        .await?;
        let mut claimed = claimed.ok_or(Stop::Unclaimed(Effect::Duplicate))?;
        for row in &claimed.rows {
            let effect = self.verify(&mut claimed.transaction, row, &[]).await?;
            if effect != Effect::Committed {
                claimed.transaction.commit().await?;
                return Err(Stop::Unclaimed(effect));
            }
            if let Some(number) = row.process() {
                let _ = process.set(number);
            }
        }
        Ok(claimed.transaction)
    }
}
