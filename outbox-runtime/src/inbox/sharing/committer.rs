//! Commits the units of work whose handlers have ended: their inbox rows, changes and events in one transaction.
//!
//! If that fails, each half is tried again, from what the units of work have staged. So the one with the locked row or
//! the old version is found without another call of a handler, and the others need no permit.

use std::mem;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::timeout;
use tracing::{Level, debug};

use super::{InboxRow, MAX_IDLE, Open, SHARING, Sharing};
use crate::inbox::typed::TypedWork;
use crate::lock::lock;
use crate::service::AfterCommit;
use crate::store::{Error, ReserveResult};
use crate::unit_of_work::PendingRows;

/// A commit starts with this number of members, or with a third of `prefetch`.
const ENOUGH_MEMBERS: usize = 100;
/// Maximum time for which a smaller commit gives way to handlers that wait for a slot.
const MAX_DELAY: Duration = Duration::from_millis(10);
/// After this number of failed transactions, most members are at fault, and the search only delays the next ones.
const MAX_FAILURES: usize = 32;
/// The duration after which a commit degrades the health.
const SLOW_AFTER: Duration = Duration::from_secs(30);

/// A unit of work that waits for its commit.
pub(super) struct Ready {
    row: Arc<InboxRow>,
    work: Box<dyn TypedWork>,
    changed: PendingRows,
    answer: oneshot::Sender<(Box<dyn TypedWork>, Outcome)>,
}

/// What a shared commit has done for a unit of work.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outcome {
    Committed,
    /// Nothing. It needs a transaction of its own.
    Refused,
    /// The response to the commit was lost. The inbox shows whether it was successful.
    Unknown,
}

impl Ready {
    fn finish(self, outcome: Outcome) {
        drop(self.changed);
        drop(self.answer.send((self.work, outcome)));
    }
}

impl Sharing {
    /// Waits for the commit of a unit of work, and returns it. A cancelled call withdraws it, unless it is being written.
    pub(crate) async fn commit(
        &self,
        row: &Arc<InboxRow>,
        work: Box<dyn TypedWork>,
        changed: PendingRows,
    ) -> Result<(Box<dyn TypedWork>, Outcome), Error> {
        let (answer, outcome) = oneshot::channel();
        lock(&self.ready).push(Ready {
            row: Arc::clone(row),
            work,
            changed,
            answer,
        });
        self.has_ready.notify_one();
        if !self.expects_more() {
            self.pending.due.notify_one();
        }
        outcome.await.map_err(|_| Error::MustRollBack)
    }

    fn expects_more(&self) -> bool {
        lock(&self.ready).len() < ENOUGH_MEMBERS.min(self.context.options.prefetch / 3)
            && (self.context.connections.is_awaited() || !lock(&self.checks).is_empty())
    }

    pub(super) async fn run_committer(self: Arc<Self>) {
        let (health, mut kept) = (&self.context.health, None);
        loop {
            if timeout(MAX_IDLE, self.wait_for_member()).await.is_err() {
                kept = None;
                self.wait_for_member().await;
            }
            let _ = timeout(MAX_DELAY, self.pending.due.notified()).await;
            self.group.end_collection();
            let members = mem::take(&mut *lock(&self.ready));
            let mut commit = pin!(self.commit_all(members, &mut kept));
            if timeout(SLOW_AFTER, commit.as_mut()).await.is_err() {
                health.degrade(
                    SHARING,
                    format!("a commit of handlers has been running for more than {SLOW_AFTER:?}"),
                );
                commit.await;
                health.recover(SHARING);
            }
        }
    }

    async fn wait_for_member(&self) {
        while lock(&self.ready).is_empty() {
            self.has_ready.notified().await;
        }
    }

    async fn commit_all(&self, mut members: Vec<Ready>, kept: &mut Option<Open>) {
        // The reservations of a consumer are one statement.
        members.sort_by_key(|one| one.row.consumer);
        let (mut parts, mut failures) = (vec![members], 0);
        while let Some(mut part) = parts.pop() {
            part.retain(|one| !one.answer.is_closed());
            let mut can_halve = false;
            let result = match part.is_empty() || failures >= MAX_FAILURES {
                true => Err(Error::MustRollBack),
                false => {
                    self.guarded(self.commit_part(&mut part, kept, &mut can_halve))
                        .await
                }
            };
            let outcome = match result {
                Ok(()) => Outcome::Committed,
                Err(Error::CommitOutcomeUnknown { .. }) => Outcome::Unknown,
                Err(_) if can_halve && part.len() > 1 => {
                    debug!(
                        messages = part.len(),
                        "a shared commit was rolled back; the halves are tried"
                    );
                    failures += 1;
                    parts.push(part.split_off(part.len() / 2));
                    parts.push(part);
                    continue;
                }
                Err(_) => Outcome::Refused,
            };
            part.into_iter().for_each(|one| one.finish(outcome));
        }
    }

    /// Finishes and removes the members whose reservation fails.
    async fn commit_part(
        &self,
        members: &mut Vec<Ready>,
        kept: &mut Option<Open>,
        can_halve: &mut bool,
    ) -> Result<(), Error> {
        let (service, store) = (&self.context.service, self.context.store());
        let (mut transaction, connected_at) = self.begin(kept.take()).await?;
        let mut server_process = None;
        *can_halve = true;
        let write = async {
            let reservations =
                Vec::from_iter(members.iter().map(|one| one.row.reservation(&one.row.key)));
            let results = store
                .reserve_keys(transaction.connection(), &reservations)
                .await?;
            server_process = results.iter().find_map(|result| match result {
                ReserveResult::First { process } => *process,
                _ => None,
            });
            let mut results = results.into_iter();
            let refused = members.extract_if(.., |_| {
                !matches!(results.next(), Some(ReserveResult::First { .. }))
            });
            refused.for_each(|one| one.finish(Outcome::Refused));
            let units = members.iter_mut().map(|one| &mut *one.work).collect();
            self.group.write(&mut transaction, units).await
        };
        let Ok(result) = self.in_time(write).await else {
            // Each half could take as long.
            *can_halve = false;
            let text = "a shared commit timed out; its messages are committed one by one";
            self.context
                .health
                .log(Level::WARN, SHARING, text.to_owned());
            // It holds the locks of all members. The transaction still owns the connection.
            if let Some(process) = server_process {
                drop(self.in_time(service.store.end_process(process)).await);
            }
            return Err(Error::MustRollBack);
        };
        match result {
            Ok(written) => {
                let after = match self.context.connections.may_keep(connected_at) {
                    true => AfterCommit::BeginNext,
                    false => AfterCommit::ReturnConnection,
                };
                *kept = transaction
                    .commit_then(store, after, false)
                    .await?
                    .zip(Some(connected_at));
                service.committed(&written).await
            }
            // The next transaction would find the locks of one that is only dropped.
            Err(error) => transaction.rollback().await.and(Err(error)),
        }
    }
}
