/// The events in the `events(..)` of an aggregate. `#[aggregate]` registers it.
#[derive(Debug)]
pub struct RaisedEvents {
    /// The aggregate's type name.
    pub aggregate: &'static str,
    /// The names for each entry. An enum that wraps events stands for all of them.
    pub events: &'static [&'static [&'static str]],
    /// Whether the attribute has `unordered`.
    pub is_unordered: bool,
    /// The path of the aggregate's module.
    pub module: &'static str,
    /// The source file.
    pub file: &'static str,
    /// The line in the source file.
    pub line: u32,
}

impl RaisedEvents {
    pub(crate) fn all() -> impl Iterator<Item = &'static Self> {
        inventory::iter::<Self>.into_iter()
    }

    /// The type names of the aggregates that declare an event.
    pub(crate) fn aggregates_of(event_type: &str) -> impl Iterator<Item = &'static str> {
        Self::all()
            .filter(move |one| one.names().any(|name| name == event_type))
            .map(|one| one.aggregate)
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        self.events.iter().copied().flatten().copied()
    }
}

inventory::collect!(RaisedEvents);
