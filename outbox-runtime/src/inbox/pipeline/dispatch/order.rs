//! The order in which the recipients of one message run.
//!
//! No order between consumers is promised. But a mail often reads the row that a handler of the same event writes, and
//! that works on an idle service if the handler runs first. So calls wait for the quick handlers that stand before them
//! in the source, for at most a second. They never wait for a handler that is busy or has set a long timeout.

use std::collections::VecDeque;
use std::time::Duration;

use futures_util::future::{join, join_all};
use tokio::time::timeout;

use super::{Dispatch, Pending, work_of};
use crate::handler::USUAL_DURATION;
use crate::inbox::admission::Work;
use crate::inbox::limits::Permit;
use crate::inbox::pipeline::recipients::Recipient;
use crate::store::ParkReason;

impl Dispatch<'_> {
    /// Returns `None` if the consumer stops before all recipients have finished. Ends early if the message is withdrawn.
    pub(in crate::inbox::pipeline) async fn run(
        self,
        mut pending: VecDeque<Pending>,
        permit: Option<Permit>,
    ) -> Option<()> {
        self.choose_ways(&mut pending);
        let awaited = self.take_awaited(&mut pending);
        if awaited.is_empty() {
            return self.run_side_by_side(pending, permit).await;
        }
        let mut awaited = Box::pin(self.run_each(awaited, permit));
        let limit = self.attempts.context.options.timers.call_hold;
        if let Ok(permit) = timeout(limit, &mut awaited).await {
            return Box::pin(self.run_side_by_side(pending, permit?)).await;
        }
        // The calls stop waiting. The remaining handlers keep their order.
        let (calls, others) = pending
            .into_iter()
            .partition::<VecDeque<_>, _>(|one| self.may_be_call(one));
        let calls = join_all(calls.into_iter().map(|one| self.call(one)));
        let others = async { self.run_each(others, awaited.await?).await.map(drop) };
        let (calls, others) = join(calls, Box::pin(others)).await;
        calls.into_iter().chain([others]).collect()
    }

    /// Whether a recipient needs an external call. That is unknown for the consumer of another program.
    fn may_be_call(&self, pending: &Pending) -> bool {
        matches!(
            work_of(self.way(pending)),
            Work::Parking(ParkReason::NeedsCall | ParkReason::RateLimit | ParkReason::NoHandler)
        )
    }

    /// Removes the handlers for which the calls of the message wait: the quick ones that stand before a call.
    fn take_awaited(&self, pending: &mut VecDeque<Pending>) -> VecDeque<Pending> {
        let Some(last_call) = pending.iter().rposition(|one| self.may_be_call(one)) else {
            return VecDeque::new();
        };
        let is_quick =
            |one: &Pending| self.duration(one) == Some(USUAL_DURATION) && !self.must_wait(one);
        let later = pending.split_off(last_call);
        let (awaited, others) = pending.drain(..).partition::<VecDeque<_>, _>(is_quick);
        pending.extend(others.into_iter().chain(later));
        awaited
    }

    /// Runs the handlers one after another, and beside them the calls that need no parked message.
    async fn run_side_by_side(
        &self,
        pending: VecDeque<Pending>,
        permit: Option<Permit>,
    ) -> Option<()> {
        if !pending.iter().any(|one| one.is_direct) {
            return self.run_each(pending, permit).await.map(drop);
        }
        let (calls, others) = pending
            .into_iter()
            .partition::<VecDeque<_>, _>(|one| one.is_direct);
        let calls = join_all(calls.into_iter().map(|one| self.call(one)));
        // The permit must be free before the calls end, because their handlers need one.
        let others = async { self.run_each(others, permit).await.map(drop) };
        let (calls, others) = join(calls, Box::pin(others)).await;
        calls.into_iter().chain([others]).collect()
    }

    /// Prefers a recipient that need not wait, so that a busy consumer does not delay the others. Those that only park the
    /// message come first, and handlers that have set a long timeout last.
    pub(super) fn take_next(&self, pending: &mut VecDeque<Pending>) -> Option<Pending> {
        if pending.len() == 1 {
            return pending.pop_front();
        }
        let is_ready = |(_, one): &(_, &Pending)| one.not_before.is_none() && !self.must_wait(one);
        let next = pending
            .iter()
            .enumerate()
            .filter(is_ready)
            .min_by_key(|(_, one)| self.duration(one));
        pending.remove(next.map_or(0, |(index, _)| index))
    }

    /// The longest time for which a recipient is expected to run. `None` if it only parks the message.
    fn duration(&self, pending: &Pending) -> Option<Duration> {
        match (&pending.recipient, work_of(self.way(pending))) {
            (Recipient::Own(handler), Work::Ordinary) => {
                Some(handler.registration.own_timeout().max(USUAL_DURATION))
            }
            _ => None,
        }
    }
}
