//! The checks that a message with a new key passes before its handler or its external call runs.
//!
//! To add one, add it to [`CHECKS`]. Attempts and external calls then run it, and the two fast paths, shared commits and
//! first requests, leave out the messages to which it applies. They look for a former key in their own statements.

mod republished;
mod ticks;

use std::sync::Arc;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;

use self::republished::check_republished;
use super::context::Context;
use super::failure::Failure;
use super::incidents::{ReplayCheck, replay_of};
use super::keys::{KeyedMessage, handled_under_former_keys};
use crate::domain::{Message, Metadata};
use crate::service::WriteTransaction;

/// What happens to a message. A check that fails makes it a failed attempt or a dead letter.
pub(super) enum Verdict {
    Run,
    /// The user's code gets this message instead.
    RunAs(Box<Message>),
    /// It is skipped, and its key is stored.
    Duplicate,
    /// It is skipped, and leaves no key.
    Dropped,
}

struct Check {
    /// It runs for no other message.
    applies: fn(&Metadata) -> bool,
    run: for<'a> fn(
        &'a Prechecks,
        &'a mut WriteTransaction,
        KeyedMessage<'a>,
    ) -> BoxFuture<'a, Result<Verdict, Failure>>,
}

const CHECKS: [Check; 4] = [
    Check {
        applies: |metadata| replay_of(metadata).is_some(),
        run: |all, transaction, keyed| {
            let is_dropped = all.replays.is_dropped(transaction, keyed);
            Box::pin(is_dropped.map(|is| Ok(Verdict::Dropped.or_run(is?))))
        },
    },
    Check {
        applies: |metadata| metadata.schedule().is_some(),
        run: |all, transaction, keyed| {
            let is_foreign = keyed.is_foreign_tick(&all.context, transaction);
            Box::pin(is_foreign.map(|is| Ok(Verdict::Duplicate.or_run(is?))))
        },
    },
    Check {
        applies: |metadata| metadata.republished_for().is_some(),
        run: |all, transaction, keyed| {
            let checked = check_republished(&all.context, transaction, keyed);
            Box::pin(checked.map(|checked| checked.map(|()| Verdict::Run)))
        },
    },
    Check {
        applies: |metadata| metadata.schedule().is_some(),
        run: |all, transaction, keyed| {
            let tick = keyed.complete_tick(&all.context, transaction);
            Box::pin(tick.map(|tick| Ok(tick?.map_or(Verdict::Run, Verdict::RunAs))))
        },
    },
];

pub(super) struct Prechecks {
    pub(super) context: Arc<Context>,
    pub(super) replays: Arc<ReplayCheck>,
}

/// Whether a message must not take a fast path.
pub(super) fn needs_prechecks(metadata: &Metadata) -> bool {
    CHECKS.iter().any(|check| (check.applies)(metadata))
}

impl Prechecks {
    /// Returns a verdict for each of the messages, which have one consumer.
    pub(super) async fn run(
        &self,
        transaction: &mut WriteTransaction,
        messages: &[KeyedMessage<'_>],
    ) -> Result<Vec<Verdict>, Failure> {
        let handled = handled_under_former_keys(&self.context, transaction, messages).await?;
        let mut verdicts = Vec::with_capacity(messages.len());
        for &keyed in messages {
            let metadata = &keyed.message.metadata;
            let mut verdict =
                Verdict::Duplicate.or_run(handled.contains(&metadata.message_id.as_uuid()));
            for check in &CHECKS {
                if matches!(verdict, Verdict::Run | Verdict::RunAs(_)) && (check.applies)(metadata)
                {
                    match (check.run)(self, transaction, keyed).await? {
                        Verdict::Run => {}
                        other => verdict = other,
                    }
                }
            }
            verdicts.push(verdict);
        }
        Ok(verdicts)
    }
}

impl Verdict {
    fn or_run(self, applies: bool) -> Self {
        if applies { self } else { Self::Run }
    }
}
