//! Parked messages under the name "letters", with one range of ids for each side.

use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::side::Side;
use crate::operator::dead_letters::{
    DeadLetters, OperatorAction, Outcome, ParkedContent, ParkedDetails, ParkedFilter, ParkedId,
    ParkedMessage, ParkedState, Refusal, Selection,
};
use crate::service::{Service, store_read};
use crate::store::{Backend, Error};
use crate::unit_of_work::Outbox;

#[doc(hidden)]
#[deprecated = "use `OperatorAction`"]
pub type Act = OperatorAction;

#[doc(hidden)]
#[deprecated = "use `ParkedMessage`"]
pub type Letter = ParkedMessage;

#[doc(hidden)]
#[deprecated = "use `ParkedContent`"]
pub type LetterContent = ParkedContent;

#[doc(hidden)]
#[deprecated = "use `ParkedDetails`"]
pub type LetterDetails = ParkedDetails;

#[doc(hidden)]
#[deprecated = "use `ParkedFilter`"]
pub type LetterFilter = ParkedFilter;

#[doc(hidden)]
#[deprecated = "use `ParkedState`"]
pub type LetterState = ParkedState;

#[doc(hidden)]
#[allow(non_upper_case_globals)]
impl ParkedState {
    #[deprecated = "use `ParkedState::Retrying`"]
    pub const Failing: Self = Self::Retrying;
}

#[doc(hidden)]
#[allow(non_upper_case_globals)]
impl Refusal {
    #[deprecated = "use `Refusal::Locked`"]
    pub const InWork: Self = Self::Locked;
}

#[doc(hidden)]
impl<DB: Backend> DeadLetters<DB> {
    #[deprecated = "use `Outbox::dead_letters`"]
    pub fn new(outbox: &Outbox<DB>) -> Self {
        outbox.dead_letters()
    }
}

impl Side {
    /// The side of the first message.
    pub(crate) fn of_first(outcomes: &[Outcome]) -> Self {
        let is_relay = |first: &Outcome| match &first.message {
            Some(message) => message.consumer.is_none(),
            None => first.id.log_id().is_some(),
        };
        match outcomes.first().is_some_and(is_relay) {
            true => Self::Relay,
            false => Self::Inbox,
        }
    }
}

#[doc(hidden)]
impl ParkedFilter {
    #[deprecated = "use `relay` or `consumer`"]
    pub fn side(mut self, side: Side) -> Self {
        self.criteria.is_of_relay = Some(side == Side::Relay);
        self
    }
}

/// `relay:17` is the event with the id 17 in the outbox. `inbox:4` is the [`ParkedId`] 4, because an upgrade keeps
/// the ids of the consumers' messages.
#[doc(hidden)]
#[deprecated = "use `ParkedId`"]
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LetterId {
    side: Side,
    number: i64,
}

impl LetterId {
    pub const fn new(side: Side, number: i64) -> Self {
        Self { side, number }
    }

    pub const fn side(self) -> Side {
        self.side
    }

    pub const fn number(self) -> i64 {
        self.number
    }
}

impl fmt::Display for LetterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.side.as_str(), self.number)
    }
}

impl fmt::Debug for LetterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

#[doc(hidden)]
#[deprecated = "use `ParkedId`"]
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid id {0:?}; write a number, `relay:17` or `inbox:4`")]
pub struct LetterIdError(String);

/// Also accepts a [`ParkedId`], because listings contain those.
impl FromStr for LetterId {
    type Err = LetterIdError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let error = || LetterIdError(text.chars().take(50).collect());
        let (side, number) = match text.split_once(':') {
            Some(("relay", number)) => (Side::Relay, number),
            Some(("inbox", number)) => (Side::Inbox, number),
            _ => (Side::Inbox, text),
        };
        Ok(Self::new(side, number.parse().map_err(|_| error())?))
    }
}

impl Serialize for LetterId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for LetterId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(untagged)]
        enum Written {
            Text(String),
            Number(i64),
        }
        match Written::deserialize(deserializer)? {
            Written::Text(text) => text.parse().map_err(serde::de::Error::custom),
            Written::Number(number) => Ok(Self::new(Side::Inbox, number)),
        }
    }
}

/// Parked ids are positive. Until it is resolved, an id of the relay is `i64::MIN` plus a log id in this range.
const LOG_IDS: std::ops::RangeInclusive<i64> = 1..=i64::MAX / 2;

#[doc(hidden)]
impl From<LetterId> for ParkedId {
    fn from(LetterId { side, number }: LetterId) -> Self {
        Self::new(match side {
            Side::Relay if LOG_IDS.contains(&number) => i64::MIN + number,
            Side::Relay => 0,
            Side::Inbox => number.max(0),
        })
    }
}

impl ParkedId {
    /// The id in the outbox, if this is an unresolved id of the relay.
    pub(crate) fn log_id(self) -> Option<i64> {
        let log_id = self.number().checked_sub(i64::MIN);
        log_id.filter(|log_id| LOG_IDS.contains(log_id))
    }

    /// Looks up an id of the relay. Other ids, and one without a message, stay as they are.
    pub(crate) async fn resolve(self, service: &Service) -> Result<Self, Error> {
        let Some(log_id) = self.log_id() else {
            return Ok(self);
        };
        let found = store_read!(service, "reading a parked message", parked_event(log_id))?;
        Ok(found.map_or(self, Self::new))
    }

    pub(crate) async fn resolve_all(
        ids: &BTreeSet<Self>,
        service: &Service,
    ) -> Result<BTreeSet<Self>, Error> {
        let mut resolved = BTreeSet::new();
        for id in ids {
            resolved.insert(id.resolve(service).await?);
        }
        Ok(resolved)
    }
}

#[doc(hidden)]
impl From<LetterId> for Selection {
    fn from(id: LetterId) -> Self {
        ParkedId::from(id).into()
    }
}

#[doc(hidden)]
impl FromIterator<LetterId> for Selection {
    fn from_iter<T: IntoIterator<Item = LetterId>>(ids: T) -> Self {
        ids.into_iter().map(ParkedId::from).collect()
    }
}
