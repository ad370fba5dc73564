//! Builds the description from the app and from what the attributes have registered.

use std::any::TypeId;
use std::collections::BTreeMap;
use std::{iter, slice};

use outbox_runtime::__private::facts::{
    self, AggregateFacts, CallFacts, ColumnFacts, EnumNumbers, EventFacts, HandlerFacts, SagaFacts,
    SkippedFacts, StateFacts,
};
use outbox_runtime::__private::{
    AggregateRegistration, CallRegistration, EnumLabels, HandlerRegistration, OnUnknown, inventory,
};

use super::Description;
use super::file::{
    Aggregate, Call, Event, Format, Handler, Mapping, Names, Numbers, Saga, Schedule, Service,
    Tenants, Versions,
};
use super::key::{Key, input};
use super::shape::{Field, Fields, OBJECT, Shape, UNCHECKED, escaped};
use crate::error::ContractError;
use crate::registered::is_in;

impl Description {
    pub(super) fn collect(&self, format: Format) -> Result<Service, ContractError> {
        self.check_linked()?;
        let app = &self.app;
        let enums = self.enums();
        let numbered = BTreeMap::from_iter(
            all::<EnumNumbers>()
                .filter(|one| self.has(one.path))
                .map(numbers),
        );
        let mut service = Service {
            format,
            service: app.service.clone(),
            group: app.group.clone(),
            table_prefix: app.table_prefix.clone(),
            tenants: app.tenants.as_ref().map(|tenants| Tenants {
                header: tenants.header.clone(),
                default_tenant: tenants.default_tenant.clone(),
                isolation: tenants.isolation.clone(),
                separate_keys_except: tenants.separate_keys_except.clone(),
            }),
            aggregates: self.aggregates(),
            labels: enums.keys().cloned().collect(),
            enums,
            numbers: numbered.keys().cloned().collect(),
            numbered,
            skipped: all::<SkippedFacts>()
                .filter(|one| self.has(one.0))
                .flat_map(|one| names(one.1))
                .collect(),
            ..Service::default()
        };
        self.add_handlers(&mut service);
        self.add_declarations(&mut service)?;
        service.events = self.events(&service);
        finish_handlers(&mut service);
        if format < Format::Third {
            service
                .aggregates
                .values_mut()
                .for_each(|one| one.required.clear());
        }
        if format == Format::First {
            service.numbers.clear();
            service
                .aggregates
                .values_mut()
                .for_each(|one| one.mappings.clear());
            service
                .sagas
                .values_mut()
                .for_each(|one| one.older_states.clear());
        }
        Ok(service)
    }

    fn has(&self, path: &str) -> bool {
        is_in(&self.modules, path)
    }

    /// An empty description would pass for ever.
    fn check_linked(&self) -> Result<(), ContractError> {
        let is_empty = |modules: &[String]| {
            let mut paths = all::<EventFacts>()
                .map(|one| one.path)
                .chain(all::<AggregateFacts>().map(|one| one.path))
                .chain(all::<EnumLabels>().map(|one| (one.rust_type)()))
                .chain(all::<EnumNumbers>().map(|one| one.path))
                .chain(HandlerRegistration::all().map(|one| one.function));
            !paths.any(|path| is_in(modules, path))
        };
        let place = match self
            .modules
            .iter()
            .find(|module| is_empty(slice::from_ref(module)))
        {
            Some(module) => format!("the module `{module}`"),
            None if is_empty(&[]) => "the test program".to_owned(),
            None => return Ok(()),
        };
        Err(ContractError::Setup(format!(
            "{place} has no aggregate, event or handler; link your library with `use your_crate as _;`, or move the test \
             into the program that has them"
        )))
    }

    fn enums(&self) -> BTreeMap<Names, Names> {
        let mut enums = BTreeMap::<_, Names>::new();
        for one in all::<EnumLabels>().filter(|one| self.has((one.rust_type)())) {
            let name = (one.rust_type)().rsplit("::").next().unwrap_or_default();
            // An enum with data registers a generated type.
            let with_data = name
                .strip_prefix("__")
                .and_then(|name| name.strip_suffix("Label"));
            enums
                .entry(names(one.labels))
                .or_default()
                .insert(with_data.unwrap_or(name).to_owned());
        }
        enums
    }

    /// Several Rust types can have one type name.
    fn aggregates(&self) -> BTreeMap<String, Aggregate> {
        let mut selected = Vec::from_iter(all::<AggregateFacts>().filter(|one| self.has(one.path)));
        selected.sort_by_key(|one| one.path);
        let mut aggregates = BTreeMap::<_, Aggregate>::new();
        for one in selected {
            let aggregate = aggregates.entry(one.type_name.to_owned()).or_default();
            aggregate.raises.extend(names(&one.events.concat()));
            aggregate.id = (one.id)().and_then(|(trace, display)| {
                let shape = Shape::of(trace);
                let mut id = Key::of_payload((shape.sample.as_ref()?, display));
                id.add_example(Some((&1, &shape)));
                Some(id)
            });
            let mapped =
                || AggregateRegistration::all().filter(|mapped| mapped.rust_type == one.path);
            for (table, arguments) in mapped().flat_map(facts::mappings) {
                let set = arguments.into_iter().filter(|(_, value)| !value.is_empty());
                let mapping = Mapping::from_iter(set.map(|(name, value)| (name.to_owned(), value)));
                aggregate.mappings.entry(table).or_default().insert(mapping);
            }
            for column in mapped().flat_map(self.app.columns) {
                add_required(aggregate, &column);
                let fields = column_fields(&column);
                aggregate
                    .tables
                    .entry(column.table)
                    .or_default()
                    .extend(fields);
            }
        }
        aggregates
    }

    fn add_handlers(&self, service: &mut Service) {
        for &one in self
            .app
            .handlers
            .iter()
            .filter(|one| self.has(one.function))
        {
            // The handler of a saga's timeouts has the path of the saga.
            if let Some(facts) = all::<SagaFacts>().find(|saga| saga.path == one.function) {
                service
                    .sagas
                    .insert(one.consumer.to_owned(), saga(facts, service.format));
            }
            let Some(handler) = handler(one) else {
                continue;
            };
            let consumer = service
                .consumers
                .entry(one.consumer.to_owned())
                .or_default();
            consumer.renamed_from.extend(names(one.renamed_from));
            consumer.gets_history |= one.start.is_some();
            // A handler has room for one failure event, so those of an enum belong to its consumer.
            if handler.failure_event.is_none() {
                consumer.raises.extend(names(failure_events(one)));
            }
            consumer.handles.push(handler);
            service
                .calls
                .extend(one.after.map(|after| (after.name.to_owned(), call(after))));
        }
    }

    fn add_declarations(&self, service: &mut Service) -> Result<(), ContractError> {
        for declared in &self.app.schedules {
            let declared = declared
                .as_ref()
                .map_err(|problem| ContractError::Setup(problem.clone()))?;
            let schedule = Schedule {
                cron: declared.cron.clone(),
                raises: declared.event.clone(),
            };
            service.schedules.insert(declared.name.clone(), schedule);
        }
        for (event, consumer) in &self.raised {
            let raises = match consumer {
                None => &mut service.raises,
                Some(name) => {
                    let unknown = || {
                        ContractError::Setup(format!(
                            "unknown consumer `{name}` in `consumer_raises`; pass the `consumer` of a handler"
                        ))
                    };
                    &mut service.consumers.get_mut(name).ok_or_else(unknown)?.raises
                }
            };
            raises.insert((*event).to_owned());
        }
        Ok(())
    }

    /// The events in the modules, and those from elsewhere that the service raises or handles.
    fn events(&self, service: &Service) -> BTreeMap<String, Event> {
        let (own, mut used): (Vec<_>, Vec<_>) =
            all::<EventFacts>().partition(|one| self.has(one.path));
        used.retain(|one| {
            own.iter().all(|own| own.name != one.name)
                && service
                    .raised()
                    .chain(service.handled())
                    .any(|name| name == one.name)
        });
        let mut types = Vec::from_iter(own.into_iter().chain(used).map(|one| {
            (
                one,
                Shape::declared(one.trace, one.defaults, service.format),
            )
        }));
        // The last type wins: the newest version, and the producer's type over a consumer's copy with fewer fields.
        types.sort_by_key(|(one, shape)| {
            (
                one.versions.1,
                one.key.is_some(),
                shape.fields.len(),
                one.path,
            )
        });
        let mut events = BTreeMap::<_, Event>::new();
        for (one, shape) in types {
            let event = events.entry(one.name.to_owned()).or_default();
            event.versions.insert(one.versions.1, shape);
            for older in one.versions.0..one.versions.1 {
                event.versions.entry(older).or_insert_with(Shape::unchecked);
            }
            event.unique_across_tenants = one.is_unique_across_tenants;
            event.imported = !self.has(one.path);
            event.key = one.key.map(Key::of_payload);
            if let Some(key) = &mut event.key {
                key.add_example(event.versions.last_key_value());
            }
        }
        events
    }
}

fn all<T: inventory::Collect>() -> impl Iterator<Item = &'static T> {
    inventory::iter::<T>.into_iter()
}

fn names(names: &[&str]) -> Names {
    names.iter().map(|&name| name.to_owned()).collect()
}

fn numbers(facts: &EnumNumbers) -> (Numbers, String) {
    let variants = facts.numbers.iter();
    let numbers = variants.map(|&(name, number)| (name.to_owned(), number));
    let name = facts.path.rsplit("::").next().unwrap_or_default();
    (numbers.collect(), name.to_owned())
}

fn column_fields(column: &ColumnFacts) -> Fields {
    let (mut content, kind) = match column.json {
        Some(trace) => (Shape::of(trace).fields, OBJECT),
        None => (
            Fields::new(),
            column.sql_type.as_deref().unwrap_or(UNCHECKED),
        ),
    };
    let mut own = content
        .remove("")
        .unwrap_or_else(|| Field::from(kind.to_owned()));
    own.is_nullable |= column.is_nullable;
    let name = escaped(column.name);
    let content = content
        .into_iter()
        .map(|(path, field)| (format!("{name}.{path}"), field));
    content.chain([(name.clone(), own)]).collect()
}

fn add_required(aggregate: &mut Aggregate, column: &ColumnFacts) {
    let (table, name) = (column.table.clone(), column.name);
    let Some(variants) = column.variants else {
        if column.is_nullable && !column.is_option {
            let required = aggregate.required.entry(table).or_default();
            required.unless_none.insert(name.to_owned());
        }
        return;
    };
    let by_label = &mut aggregate.required.entry(table).or_default().by_label;
    let label_column = variants.label_column.clone().unwrap_or_default();
    let labels = by_label.entry(label_column).or_default();
    let is_optional = variants.is_embedded && column.is_option;
    for &(label, needs_field) in variants.labels {
        let columns = labels.entry(label.to_owned()).or_default();
        columns.extend((needs_field && !is_optional).then(|| name.to_owned()));
    }
}

/// Returns `None` for the handlers of a saga.
fn handler(one: &'static HandlerRegistration) -> Option<Handler> {
    let facts = all::<HandlerFacts>().find(|facts| {
        (facts.path, facts.line, facts.consumer) == (one.function, one.line, one.consumer)
    })?;
    Some(Handler {
        event: one.event_type.to_owned(),
        versions: Versions::new(one.versions),
        key: Key::of_message(facts.key, one.event_type, move |message| {
            (one.key)(message).ok()
        }),
        sequence: facts.sequence.map(|template| {
            Key::of_message(template, one.event_type, move |message| {
                facts::stream_position(one, message)
            })
        }),
        waits_for_gaps: facts.waits_for_gaps,
        call: one.after.map(|call| call.name.to_owned()),
        failure_event: match failure_events(one) {
            &[only] => Some(only.to_owned()),
            _ => None,
        },
        // A key with the message's id never contains the tenant.
        unique_across_tenants: one.is_unique_across_tenants
            && (one.template.is_some() || facts.sequence.is_some()),
        without_tenant: !one.needs_tenant,
        ..Handler::default()
    })
}

fn failure_events(one: &HandlerRegistration) -> &'static [&'static str] {
    one.failure_event().map_or(&[], |event| event.names())
}

fn call(call: &CallRegistration) -> Call {
    let on_unknown = match call.on_unknown {
        OnUnknown::Retry(_) => "retry",
        OnUnknown::Ask(_) => "ask",
        OnUnknown::Repeat => "repeat",
        OnUnknown::Operator => "operator",
    };
    let facts = all::<CallFacts>().find(|facts| facts.path == call.function);
    Call {
        on_unknown: on_unknown.to_owned(),
        answer: facts
            .map_or_else(Shape::unchecked, |facts| Shape::of(facts.answer))
            .fields,
    }
}

fn saga(facts: &SagaFacts, format: Format) -> Saga {
    let saga = &facts.registration;
    let state_of = |id: fn() -> TypeId| all::<StateFacts>().find(|one| (one.state)() == id());
    let mut states = iter::successors(state_of(facts.state), |one| state_of(one.upcast_from?))
        .map(|one| Shape::declared(one.trace, one.defaults, format).fields);
    let handles = (facts.steps)().into_iter().map(|step| Handler {
        event: step.event.to_owned(),
        versions: Versions::new(step.versions),
        key: Key::of_message(step.correlation, step.event, step.correlate),
        unique_across_tenants: saga.is_unique_across_tenants,
        without_tenant: !saga.needs_tenant,
        starts: step.starts,
        continues: step.continues,
        after_end: step.after_end,
        ..Handler::default()
    });
    Saga {
        versions: Versions::new(saga.versions),
        state: states.next().unwrap_or_default(),
        older_states: (1..saga.versions.1).rev().zip(states).collect(),
        ignores_after_end: saga.ignores_after_end,
        handles: handles.collect(),
        timeouts: saga
            .timeouts
            .iter()
            .map(|&(name, former)| (name.to_owned(), names(former)))
            .collect(),
        raises: names(&saga.events.concat()),
    }
}

/// Sorts the handlers, and computes the examples of their keys.
fn finish_handlers(service: &mut Service) {
    let of_sagas = service.sagas.values_mut().map(|one| &mut one.handles);
    for handlers in service
        .consumers
        .values_mut()
        .map(|one| &mut one.handles)
        .chain(of_sagas)
    {
        handlers.sort_by_key(|one| (one.event.clone(), one.versions.newest));
        for one in handlers {
            for key in one.sequence.iter_mut().chain([&mut one.key]) {
                key.add_example(input(&service.events, &one.event, one.versions.newest));
            }
        }
    }
}
