//! The checks that a message with a new key passes before its handler or its external call runs.
//!
//! To add one, add it to [`CHECKS`]. Attempts and external calls then run it, and `inbox/plan.rs` keeps the messages to
//! which it applies from the shortcuts without a transaction. Those look for a former key in their own statements.
//!
//! Two checks are not in that list, because they need all messages of a batch: for former keys, and `overtaken.rs`.

mod overtaken;
mod republished;
mod ticks;

use std::sync::Arc;

use futures_util::TryFutureExt;
use futures_util::future::BoxFuture;

pub(super) use self::overtaken::AddedHandlers;
use super::context::Context;
use super::failure::Failure;
use super::handlers::Handler;
use super::incidents::{ReplayCheck, replay_of};
use super::keys::{KeyedMessage, handled_under_former_keys};
use crate::domain::{Message, Metadata};
use crate::service::WriteTransaction;

/// What happens to a message. A check that fails makes it a failed attempt or a dead letter.
pub(super) enum PrecheckVerdict {
    /// The user's code gets it, or this one instead.
    Run(Option<Box<Message>>),
    /// It is skipped, and its key is stored.
    Duplicate,
    /// It is skipped, and leaves no key.
    Dropped,
}

type Checking<'a> = BoxFuture<'a, Result<PrecheckVerdict, Failure>>;
type Run = for<'a> fn(&'a Prechecks, &'a mut WriteTransaction, KeyedMessage<'a>) -> Checking<'a>;
type Applies = fn(&Metadata) -> bool;

/// Each check runs only for the messages to which it applies, in this order.
const CHECKS: [(Applies, Run); 3] = [
    (
        |metadata| replay_of(metadata).is_some(),
        |all, open, keyed| {
            let verdict = |is_dropped| match is_dropped {
                true => PrecheckVerdict::Dropped,
                false => PrecheckVerdict::Run(None),
            };
            Box::pin(all.replays.is_dropped(open, keyed).map_ok(verdict))
        },
    ),
    (
        |metadata| metadata.schedule().is_some(),
        |all, open, keyed| Box::pin(keyed.check_tick(&all.context, open)),
    ),
    (
        |metadata| metadata.republished_for().is_some(),
        |all, open, keyed| Box::pin(republished::check(&all.context, open, keyed)),
    ),
];

pub(super) struct Prechecks {
    pub(super) context: Arc<Context>,
    pub(super) replays: Arc<ReplayCheck>,
    pub(super) added: AddedHandlers,
}

impl Prechecks {
    /// Whether a check applies to a message.
    pub(super) fn are_needed(&self, handler: Handler, metadata: &Metadata) -> bool {
        CHECKS.iter().any(|(applies, _)| applies(metadata))
            || self.added.is_in_doubt(handler, metadata)
    }

    /// Returns a verdict for each of the messages, which have one consumer.
    pub(super) async fn run(
        &self,
        transaction: &mut WriteTransaction,
        messages: &[KeyedMessage<'_>],
    ) -> Result<Vec<PrecheckVerdict>, Failure> {
        let handled = handled_under_former_keys(&self.context, transaction, messages).await?;
        let mut verdicts = Vec::with_capacity(messages.len());
        for &keyed in messages {
            let metadata = &keyed.message.metadata;
            let mut verdict = match handled.contains(&metadata.message_id.as_uuid()) {
                true => PrecheckVerdict::Duplicate,
                false => PrecheckVerdict::Run(None),
            };
            for (_, run) in CHECKS.iter().filter(|(applies, _)| applies(metadata)) {
                let PrecheckVerdict::Run(earlier) = verdict else {
                    break;
                };
                verdict = match run(self, transaction, keyed).await? {
                    PrecheckVerdict::Run(replacement) => {
                        PrecheckVerdict::Run(replacement.or(earlier))
                    }
                    skipped => skipped,
                };
            }
            if let PrecheckVerdict::Run(_) = verdict {
                let added = &self.added;
                added
                    .check(&self.context, transaction, keyed, messages)
                    .await?;
            }
            verdicts.push(verdict);
        }
        Ok(verdicts)
    }
}
