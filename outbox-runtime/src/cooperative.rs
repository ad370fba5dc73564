//! Joins many futures in linear time.

use std::pin::Pin;
use std::task::{Context, Poll};

use tokio::task::coop::has_budget_remaining;

/// A future that makes `join_all` yield when its task has used up tokio's budget.
///
/// After 128 operations, tokio's channels and timers are pending until the task yields. `join_all` would still poll
/// all other futures each time, which takes quadratic time. It yields if its futures wake themselves.
pub(crate) struct Cooperative<F>(Pin<Box<F>>);

impl<F> Cooperative<F> {
    pub(crate) fn new(future: F) -> Self {
        Self(Box::pin(future))
    }
}

impl<F: Future> Future for Cooperative<F> {
    type Output = F::Output;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<F::Output> {
        let poll = self.0.as_mut().poll(context);
        if poll.is_pending() && !has_budget_remaining() {
            context.waker().wake_by_ref();
        }
        poll
    }
}
