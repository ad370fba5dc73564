//! The checks of handlers with `sequence` or `expires_after`. They run in the transaction of an attempt, between the
//! reservation of the key and the call. `rules.rs` has the decisions, without I/O.
//!
//! An early message moves to a lane that is named after its stream and its number. In the lane of its aggregate, the
//! missing message would be parked behind it. It is retried like a failed message, and its predecessor makes it due.
//!
//! No wake-up is lost, because the row of the stream is locked by each transaction that advances the stream, parks an
//! early message, or delays its retry.

mod rules;

use std::time::Duration;

use time::OffsetDateTime;

use self::rules::{Obstacle, Position, has_expired};
use super::context::Context;
use super::effect::Effect;
use super::failure::{EarlyMessage, Failure};
use super::keys::KeyedMessage;
use crate::handler::{FailureKind, SequenceRule};
use crate::service::WriteTransaction;
use crate::store::{
    Driver, Error, FailureCode, MessageToPark, ParkResult, ParkedFailure, Session, StreamKey,
};
use crate::unit_of_work::WrittenChanges;

const CHECKING: &str = "checking the sequence of a message";

/// The result of the check of a sequence.
enum Number {
    /// The stream has advanced to the message, at this time of the database.
    Taken(OffsetDateTime),
    /// The attempt commits without the handler.
    Refused(Effect),
}

/// Checks a message whose key is reserved. Returns the effect of its attempt if the handler must not be called.
/// `parked_in` is the lane from which the message was taken.
pub(super) async fn check(
    context: &Context,
    connection: &mut dyn Session,
    written: &mut WrittenChanges,
    keyed: KeyedMessage<'_>,
    parked_in: Option<&str>,
) -> Result<Option<Effect>, Failure> {
    let Some(check) = keyed.handler.registration.check() else {
        return Ok(None);
    };
    let checked = Box::pin(async {
        // An expired message advances its stream too. Otherwise, it would leave a gap.
        let now = match &check.sequence {
            Some(rule) => {
                match take_number(context, connection, written, keyed, rule, parked_in).await? {
                    Number::Taken(now) => now,
                    Number::Refused(effect) => return Ok(Some(effect)),
                }
            }
            None => {
                let store = context.store();
                let now = store.current_time(connection).await;
                now.map_err(Error::database("checking the age of a message"))?
            }
        };
        let occurred_at = keyed.message.metadata.source_time();
        let is_expired = |limit| has_expired(occurred_at, limit, now);
        Ok(check
            .expires_after
            .is_some_and(is_expired)
            .then_some(Effect::Expired))
    });
    checked.await
}

async fn take_number(
    context: &Context,
    connection: &mut dyn Session,
    written: &mut WrittenChanges,
    keyed: KeyedMessage<'_>,
    rule: &SequenceRule,
    parked_in: Option<&str>,
) -> Result<Number, Failure> {
    let position = Position::of(rule, keyed.handler, keyed.message)?;
    let numbered = position.numbered(rule);
    let number = position.number;
    let key = StreamKey {
        consumer: keyed.handler.registration.consumer,
        stream: &position.stream,
    };
    let store = context.store();
    let advanced = store.advance_stream(connection, key, numbered).await;
    if let Some(advanced) = advanced.map_err(Error::database(CHECKING))? {
        if advanced.has_early {
            let woken = store.wake_stream(connection, key, number).await;
            if woken.map_err(Error::database(CHECKING))? {
                written.wake_retries();
            }
        }
        return Ok(Number::Taken(advanced.now));
    }
    let row = store.lock_stream(connection, key).await;
    let row = row.map_err(Error::database(CHECKING))?.unwrap_or_default();
    let obstacle = Obstacle::of(numbered, &row);
    let reason = obstacle.describe(number);
    match obstacle {
        Obstacle::Late { .. } if rule.skips_late => Ok(Number::Refused(Effect::Late)),
        Obstacle::Late { .. } => Err(Failure::refused_as(FailureCode::Ended, reason)),
        // The later events of the aggregate wait. Otherwise, they would take effect before this one is requeued.
        Obstacle::Restarted { .. } | Obstacle::OtherCounter => Err(Failure::refused(reason)),
        Obstacle::Early { .. } if parked_in == Some(&key.lane(number)) => Err(Failure {
            kind: FailureKind::Transient,
            cause: FailureCode::Early,
            early: Some(Box::new(EarlyMessage {
                stream: position.stream,
                number,
            })),
            ..Failure::refused(reason)
        }),
        Obstacle::Early { .. } => {
            let parked = park_early(context, connection, keyed, (key, number), reason).await;
            let effect = parked.map_err(Error::database("parking an early message"))?;
            Ok(Number::Refused(effect))
        }
    }
}

/// Replaces the inbox row of a message by a parked message in the lane of its number.
async fn park_early(
    context: &Context,
    connection: &mut dyn Session,
    keyed: KeyedMessage<'_>,
    (key, number): (StreamKey<'_>, i64),
    cause: String,
) -> Result<Effect, sqlx::Error> {
    let store = context.store();
    let options = &context.options;
    store.expect_early(connection, key, number).await?;
    store
        .release_key(connection, key.consumer, keyed.key)
        .await?;
    let policy = options.policy(key.consumer);
    let delay = policy.retry_after(false, 1, Duration::ZERO, options.backoff);
    let failure = ParkedFailure {
        // Only a retry makes it a dead letter, and counts that.
        retry_after: Some(delay.unwrap_or_default()),
        ..ParkedFailure::dead(FailureCode::Early, cause)
    };
    let lane = key.lane(number);
    let to_park = MessageToPark {
        lane: Some(&lane),
        ..MessageToPark::failed(key.consumer, Some(keyed.key), keyed.message, &failure)
    };
    Ok(match store.park_message(connection, to_park).await? {
        ParkResult::First | ParkResult::Behind => Effect::Parked,
        ParkResult::AlreadyParked | ParkResult::AlreadyHandled => Effect::Duplicate,
    })
}

impl EarlyMessage {
    /// Whether its predecessor has committed since its attempt. That one has not woken it, because it was due.
    ///
    /// Call it in the transaction that delays the next retry, after the lane is locked.
    pub(super) async fn can_run(
        &self,
        transaction: &mut WriteTransaction,
        store: &dyn Driver,
        consumer: &str,
    ) -> Result<bool, Error> {
        let stream = &self.stream;
        let key = StreamKey { consumer, stream };
        let last = store.expect_early(transaction.connection(), key, self.number);
        let last = last.await.map_err(Error::database(CHECKING))?;
        Ok(last.is_some_and(|last| self.number <= last.saturating_add(1)))
    }
}
