//! The time that a test has let pass. Only the test kit changes it.
//!
//! The kit can't change the database's clock. It moves the stored deadlines back instead, and adds the same offset to the
//! times that the program sees. Schedules keep the times of their calendar.

use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};

use time::{Duration, OffsetDateTime};
use tokio::sync::Notify;

use crate::domain::Message;

#[derive(Debug, Default)]
pub(crate) struct TestTime {
    offset_millis: AtomicI64,
    /// Whether the test has a clock. Otherwise, only schedules see the offset.
    pub(crate) has_clock: AtomicBool,
    /// Wakes the task of the schedules.
    #[cfg_attr(not(any(feature = "recurring", feature = "testing")), allow(dead_code))]
    pub(crate) has_passed: Notify,
}

impl TestTime {
    /// How far the calendar of schedules is ahead of the database.
    pub(crate) fn calendar_offset(&self) -> Duration {
        Duration::milliseconds(self.offset_millis.load(Ordering::Relaxed))
    }

    /// How far the program's time is ahead of the database.
    pub(crate) fn offset(&self) -> Duration {
        match self.has_clock.load(Ordering::Relaxed) {
            true => self.calendar_offset(),
            false => Duration::ZERO,
        }
    }

    #[cfg(feature = "testing")]
    pub(crate) fn add(&self, millis: i64) {
        self.offset_millis.fetch_add(millis, Ordering::Relaxed);
    }

    /// Converts a time of the program to the database's clock.
    pub(crate) fn to_stored(&self, time: OffsetDateTime) -> OffsetDateTime {
        time.saturating_sub(self.offset())
    }

    /// A message with the time that the program sees; `None` if that is the stored one.
    pub(crate) fn shown(&self, message: &Message) -> Option<Message> {
        if self.calendar_offset().is_zero() {
            return None;
        }
        let mut shown = message.clone();
        let occurred_at = message.metadata.occurred_at.saturating_add(self.offset());
        shown.metadata.occurred_at = message.metadata.planned_at().unwrap_or(occurred_at);
        Some(shown)
    }
}
