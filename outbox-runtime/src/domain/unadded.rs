//! Notices that a new aggregate is dropped with its events. `unit_of_work/forgotten/` decides whether it is a mistake.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};

static NEXT: AtomicU64 = AtomicU64::new(1);
static ON_DROP: OnceLock<fn(FirstEvent)> = OnceLock::new();

/// Orders what happens in this process, without a clock. The default is before all others.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Stamp(u64);

impl Stamp {
    pub(crate) fn next() -> Self {
        Self(NEXT.fetch_add(1, Ordering::Relaxed))
    }
}

/// The first event of a new aggregate.
#[derive(Debug, Clone, Copy)]
pub(crate) struct FirstEvent {
    pub(crate) event_type: &'static str,
    pub(crate) raised_at: Stamp,
}

/// Has the first event of a new aggregate until it is added or its events are discarded.
#[derive(Debug, Default)]
pub(crate) struct Unadded(Option<FirstEvent>);

impl Unadded {
    /// Sets the function that is called if one is dropped with an event. Only the first call has an effect.
    pub(crate) fn on_drop(hook: fn(FirstEvent)) {
        ON_DROP.get_or_init(|| hook);
    }

    pub(super) fn raised(&mut self, event_type: &'static str) {
        self.0.get_or_insert_with(|| FirstEvent {
            event_type,
            raised_at: Stamp::next(),
        });
    }

    pub(super) const fn clear(&mut self) {
        self.0 = None;
    }
}

impl Drop for Unadded {
    fn drop(&mut self) {
        if let (Some(event), Some(hook)) = (self.0, ON_DROP.get()) {
            hook(event);
        }
    }
}
