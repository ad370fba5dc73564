//! The events and handlers that the macros have registered in the test's program.

use outbox_runtime::__private::{EventRegistration, HandlerRegistration};

use crate::error::{ContractError, Rule, Violation};
use crate::event::EventType;

/// Whether an item is in one of the modules. Without modules, each item is.
pub(crate) fn is_in(modules: &[String], path: &str) -> bool {
    let is_below = |module: &String| {
        path.strip_prefix(module.as_str())
            .is_some_and(|rest| rest.starts_with("::"))
    };
    modules.is_empty() || modules.iter().any(is_below)
}

pub(crate) struct Registered {
    events: Vec<&'static EventRegistration>,
    handlers: Vec<&'static HandlerRegistration>,
}

impl Registered {
    /// Those in `modules`, or all if it is empty.
    pub(crate) fn in_modules(modules: &[String]) -> Result<Self, ContractError> {
        let select = |modules: &[String]| {
            let is_selected = |path| is_in(modules, path);
            // The timeouts of sagas have a reserved name.
            let handlers =
                HandlerRegistration::all().filter(|handler| !handler.event_type.starts_with('@'));
            Self {
                events: EventRegistration::all()
                    .filter(|event| is_selected(event.rust_type))
                    .collect(),
                handlers: handlers
                    .filter(|handler| is_selected(handler.function))
                    .collect(),
            }
        };
        for module in modules {
            let found = select(std::slice::from_ref(module));
            if found.events.is_empty() && found.handlers.is_empty() {
                return Err(ContractError::Setup(format!(
                    "the module `{module}` has no event and no handler; pass a path such as `shop::ordering` to \
                     `in_module`, and use its crate in the test"
                )));
            }
        }
        Ok(select(modules))
    }

    pub(crate) fn has_handler(&self, event: &str) -> bool {
        self.handlers
            .iter()
            .any(|handler| handler.event_type == event)
    }

    /// Whether each consumer that handles the event accepts this version.
    pub(crate) fn accepts(&self, (event, version): (&str, u32)) -> bool {
        let handlers = || {
            self.handlers
                .iter()
                .filter(|handler| handler.event_type == event)
        };
        handlers().all(|one| {
            handlers().any(|other| other.consumer == one.consumer && other.accepts(version))
        })
    }

    /// Reports the events that the test does not name.
    pub(crate) fn forgotten(&self, named: &[EventType], ignored: &[EventType]) -> Vec<Violation> {
        let events = self
            .events
            .iter()
            .map(|one| ((one.name, one.version), one.rust_type, one.file, one.line));
        let handled = self.handlers.iter().map(|one| {
            (
                (one.event_type, one.versions.1),
                one.function,
                one.file,
                one.line,
            )
        });
        let mut all: Vec<_> = events.collect();
        all.sort_unstable();
        all.extend(handled);
        let mut violations: Vec<Violation> = Vec::new();
        for (id, item, file, line) in all {
            let mut known = named.iter().chain(ignored);
            let is_known = known.any(|event| event.name == id.0 && event.versions.contains(&id.1));
            if !is_known
                && !violations
                    .iter()
                    .any(|one| (one.event.as_str(), one.version) == id)
            {
                let problem =
                    format!("the test does not name the event of `{item}` ({file}:{line})");
                let remedy =
                    "add `.publishes(sample)`, `.handles::<Event>()` or `.ignores::<Event>()`";
                violations.push(Violation::new(Rule::Complete, id, problem, remedy));
            }
        }
        violations
    }
}
