use std::any::Any;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicUsize, Ordering};

use super::event::{AnyEvent, DomainEvent};
use super::event_set::EventSet;
use super::unadded::Unadded;

/// Objects that are changed and stored as one unit. `#[aggregate]` implements it.
///
/// Its [`AggregateRoot`] holds the version for optimistic locking, and the raised events until they are
/// saved.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// #[aggregate(table = "orders")]
/// pub struct Order {
///     id: i64,
///     root: AggregateRoot,
/// }
///
/// let order = Order { id: 7, root: AggregateRoot::new() };
/// assert_eq!(Order::TYPE, "Order");
/// assert_eq!(order.id(), &7);
/// ```
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not an aggregate",
    label = "not an aggregate",
    note = "use the struct that has `#[aggregate(...)]`, not its id, its child, or an `Option` or a `Vec` of it; or add the attribute"
)]
pub trait Aggregate: Sized + Send + Sync + 'static {
    /// The type of the id. Its `Display` is the aggregate id in envelopes and part of the ordering key, so
    /// it must be stable and unique among aggregates of this type.
    type Id: fmt::Display + Clone + Send + Sync + 'static;

    /// The aggregate's type in envelopes, such as `"Order"`.
    const TYPE: &'static str;

    /// `#[aggregate(require_event)]`. Not public API.
    #[doc(hidden)]
    const __REQUIRES_EVENT: bool = false;

    /// `#[aggregate(without_tenant)]`. Not public API.
    #[doc(hidden)]
    const __IS_WITHOUT_TENANT: bool = false;

    /// The id.
    fn id(&self) -> &Self::Id;

    /// The version and the raised events.
    fn root(&self) -> &AggregateRoot;

    /// The version and the raised events, mutable.
    fn root_mut(&mut self) -> &mut AggregateRoot;
}

/// An aggregate that can raise the event `E`.
///
/// `#[aggregate(events(...))]` implements it for each event in the list.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// #[domain_event(version = 1)]
/// pub struct Cancelled {
///     pub reason: String,
/// }
///
/// fn cancel(aggregate: &mut impl Raises<Cancelled>, reason: &str) {
///     let reason = reason.to_owned();
///     aggregate.root_mut().record(Cancelled { reason });
/// }
/// ```
#[diagnostic::on_unimplemented(
    message = "the aggregate `{Self}` does not declare the event `{E}`",
    label = "this event is not declared",
    note = "add `{E}` to `events(..)` in the `#[aggregate]` of `{Self}`; if an enum there wraps it, raise that variant instead"
)]
pub trait Raises<E: EventSet>: Aggregate {}

/// An aggregate's version, and the events that it raised since it was last saved.
///
/// Each aggregate has one field of this type. Create it with [`AggregateRoot::new`].
///
/// ```
/// use outbox_runtime::AggregateRoot;
///
/// let root = AggregateRoot::new();
/// assert_eq!(root.version(), 0);
/// assert_eq!(root.pending().count(), 0);
/// ```
#[derive(Default)]
pub struct AggregateRoot {
    version: i64,
    pending: Vec<Box<dyn AnyEvent>>,
    unadded: Unadded,
    unsaved: Arc<AtomicUsize>,
    /// The transaction in which the aggregate was loaded or saved.
    depends_on: Option<CommitFlag>,
    /// The id with which the aggregate was loaded or saved.
    stored_id: Option<Box<str>>,
    /// The rows as they were loaded or saved. Only the store knows the type.
    snapshot: Option<Box<dyn Any + Send + Sync>>,
    /// The version after the last save, if a trigger can raise it when that is written.
    written_version: Option<Arc<AtomicI64>>,
}

/// Whether a transaction was committed. All aggregates that were loaded or saved in it share the flag.
#[derive(Debug, Clone, Default)]
pub(crate) struct CommitFlag(Arc<AtomicBool>);

impl CommitFlag {
    pub(crate) fn set(&self) {
        self.0.store(true, Ordering::Release);
    }

    /// Whether an aggregate still holds the flag.
    pub(crate) fn has_other_holder(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }

    fn is_set(&self) -> bool {
        self.0.load(Ordering::Acquire)
    }
}

impl AggregateRoot {
    /// Creates the root of a new aggregate.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates the root of a stored aggregate.
    pub fn at_version(version: i64) -> Self {
        Self {
            version,
            ..Self::default()
        }
    }

    /// The version as last loaded or saved; 0 for a new aggregate.
    ///
    /// A save increases it by the number of raised events, and at least by one. So the version is the
    /// sequence of the last event.
    pub fn version(&self) -> i64 {
        let written = self.written_version.as_ref();
        written.map_or(self.version, |version| version.load(Ordering::Relaxed))
    }

    /// Whether the aggregate was neither loaded nor saved, so that a repository must `add` it. The version does not show
    /// that, because a table's versions can begin at 0.
    pub const fn is_new(&self) -> bool {
        self.version == 0 && self.stored_id.is_none()
    }

    /// The root for `#[aggregate(stored_copy)]`. Not public API.
    #[doc(hidden)]
    pub fn __stored_copy(&self) -> Self {
        let events = i64::try_from(self.pending.len()).unwrap_or(i64::MAX);
        Self {
            // A unit of work refuses the copy, whose changes would be stored without their events.
            depends_on: Some(CommitFlag::default()),
            ..Self::at_version(self.version().saturating_add(events).max(1))
        }
    }

    /// Adds a raised event.
    pub fn record<E: EventSet>(&mut self, event: E) {
        let event = event.__into_inner();
        if self.is_new() {
            self.unadded.raised(event.event_type());
        }
        self.pending.push(event);
        self.unsaved.store(self.pending.len(), Ordering::Relaxed);
    }

    /// The number of unsaved events, which stays current.
    ///
    /// A unit of work keeps it for each of its aggregates. So a commit can report unsaved events, even if
    /// the aggregate was already dropped.
    pub(crate) fn unsaved(&self) -> Arc<AtomicUsize> {
        Arc::clone(&self.unsaved)
    }

    /// Drops the unsaved events.
    pub fn discard_pending(&mut self) {
        self.pending.clear();
        self.unadded.clear();
        self.unsaved.store(0, Ordering::Relaxed);
    }

    /// The unsaved events, oldest first.
    pub fn pending(&self) -> impl Iterator<Item = &dyn AnyEvent> {
        self.pending.iter().map(AsRef::as_ref)
    }

    /// The unsaved events of one type, oldest first. Useful in tests of the domain.
    pub fn pending_of<E: DomainEvent>(&self) -> impl Iterator<Item = &E> {
        self.pending()
            .filter_map(|event| event.as_any().downcast_ref())
    }

    /// Whether the aggregate's state is committed, or belongs to one of the `open` transactions.
    pub(crate) fn is_current(&self, open: &[CommitFlag]) -> bool {
        self.depends_on.as_ref().is_none_or(|flag| {
            flag.is_set() || open.iter().any(|other| Arc::ptr_eq(&flag.0, &other.0))
        })
    }

    /// Records the transaction in which the aggregate was loaded or saved.
    pub(crate) fn depend_on(&mut self, transaction: CommitFlag) {
        self.depends_on = Some(transaction);
    }

    /// The id with which a unit of work has loaded or saved the aggregate.
    pub(crate) fn stored_id(&self) -> Option<&str> {
        self.stored_id.as_deref()
    }

    pub(crate) fn set_stored_id(&mut self, id: &str) {
        if self.stored_id() != Some(id) {
            self.stored_id = Some(id.into());
        }
    }

    pub(crate) fn snapshot(&self) -> Option<&(dyn Any + Send + Sync)> {
        self.snapshot.as_deref()
    }

    pub(crate) fn snapshot_mut(&mut self) -> Option<&mut (dyn Any + Send + Sync)> {
        self.snapshot.as_deref_mut()
    }

    pub(crate) fn set_snapshot(&mut self, snapshot: Box<dyn Any + Send + Sync>) {
        self.snapshot = Some(snapshot);
    }

    pub(crate) fn follow_version(&mut self, version: Arc<AtomicI64>) {
        self.written_version = Some(version);
    }

    /// Increases the version, and returns the unsaved events with their sequences.
    ///
    /// Without events, it also increases the version, so that a concurrent change is a conflict.
    pub(crate) fn stage(&mut self) -> Vec<(i64, Box<dyn AnyEvent>)> {
        (self.version, self.written_version) = (self.version(), None);
        self.unadded.clear();
        self.unsaved.store(0, Ordering::Relaxed);
        let events: Vec<_> = std::mem::take(&mut self.pending)
            .into_iter()
            .zip(self.version + 1..)
            .map(|(event, sequence)| (sequence, event))
            .collect();
        let steps = i64::try_from(events.len()).unwrap_or(i64::MAX).max(1);
        self.version = self.version.saturating_add(steps);
        events
    }
}

/// All roots are equal. So `#[derive(PartialEq)]` compares the state of two aggregates, without versions and events.
impl PartialEq for AggregateRoot {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for AggregateRoot {}

impl fmt::Debug for AggregateRoot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pending: Vec<_> = self.pending().map(AnyEvent::event_type).collect();
        f.debug_struct("AggregateRoot")
            .field("version", &self.version())
            .field("pending", &pending)
            .finish()
    }
}
