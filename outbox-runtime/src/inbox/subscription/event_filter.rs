//! Tells all readers of an instance which event types to subscribe to.
//!
//! A release can add an event type. A subscription that still has the former types would miss its events, so the instance must
//! know when the last such subscription has ended.

use std::collections::BTreeSet;
use std::future::pending;

use tokio::sync::watch;
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use crate::broker::audience::Histories;

/// The event types to which all readers of this instance subscribe. While there are none, nothing is read.
pub(crate) struct EventFilter(watch::Sender<Option<EventTypes>>);

/// What a subscription delivers.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Wanted {
    pub(crate) event_types: BTreeSet<String>,
    pub(crate) histories: Histories,
}

struct EventTypes {
    names: Wanted,
    /// Has a token for each subscription to these event types.
    subscriptions: TaskTracker,
}

/// Observes an [`EventFilter`] for one reader.
pub(crate) struct FilterObserver(watch::Receiver<Option<EventTypes>>);

impl EventFilter {
    /// A filter without event types.
    pub(crate) fn new() -> Self {
        Self(watch::Sender::new(None))
    }

    /// Whether there are event types.
    pub(crate) fn is_set(&self) -> bool {
        self.0.borrow().is_some()
    }

    /// Sets the event types; `None` ends all subscriptions.
    ///
    /// If the event types have changed, returns a tracker of the subscriptions to the former ones.
    pub(crate) fn set(&self, names: Option<&Wanted>) -> Option<TaskTracker> {
        let is_same = self.0.borrow().as_ref().map(|former| &former.names) == names;
        if is_same {
            return None;
        }
        let event_types = names.map(|names| EventTypes {
            names: names.clone(),
            subscriptions: TaskTracker::new(),
        });
        let former = self.0.send_replace(event_types)?;
        former.subscriptions.close();
        Some(former.subscriptions)
    }

    pub(crate) fn observe(&self) -> FilterObserver {
        FilterObserver(self.0.subscribe())
    }
}

impl FilterObserver {
    /// Waits until there are event types. The token must be kept as long as the subscription.
    pub(crate) async fn next(&mut self) -> (Wanted, TaskTrackerToken) {
        loop {
            if let Some(event_types) = self.current() {
                return event_types;
            }
            self.changed().await;
        }
    }

    /// Waits until the event types have changed.
    pub(crate) async fn changed(&mut self) {
        // The filter lives as long as its readers.
        if self.0.changed().await.is_err() {
            pending().await
        }
    }

    fn current(&mut self) -> Option<(Wanted, TaskTrackerToken)> {
        // The channel is locked until the token exists, so `set` always returns a tracker with this subscription.
        let current = self.0.borrow_and_update();
        let event_types = current.as_ref()?;
        let token = event_types.subscriptions.token();
        Some((event_types.names.clone(), token))
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    fn names(names: &[&str]) -> Wanted {
        Wanted {
            event_types: names.iter().map(|&name| name.to_owned()).collect(),
            ..Wanted::default()
        }
    }

    #[tokio::test]
    async fn former_subscriptions_are_tracked_until_they_end() {
        let filter = EventFilter::new();
        let mut reader = filter.observe();
        assert!(reader.next().now_or_never().is_none());
        assert!(filter.set(Some(&names(&["a"]))).is_none());
        let (event_types, subscription) = reader.next().await;
        assert_eq!(event_types, names(&["a"]));

        assert!(filter.set(Some(&names(&["a"]))).is_none(), "no change");
        assert!(reader.changed().now_or_never().is_none());
        let former = filter.set(Some(&names(&["a", "b"]))).unwrap();
        reader.changed().await;
        assert!(former.wait().now_or_never().is_none());
        drop(subscription);
        former.wait().await;

        let (event_types, _subscription) = reader.next().await;
        assert_eq!(event_types, names(&["a", "b"]));
        assert!(filter.set(None).is_some());
        assert!(!filter.is_set());
    }
}
