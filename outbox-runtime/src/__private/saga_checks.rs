//! Items whose names and bounds find mistakes in the use of `#[saga]`.

use std::marker::PhantomData;
use std::ops::Deref;

use super::decode::UpcastFrom;
use crate::domain::{DomainEvent, EventDecoder, EventSet, InvalidValue};
use crate::saga::definition::{Saga, SagaState, read_state};

/// An event whose correlation field is read.
///
/// rustc's error for a missing field can't be customized, but it shows this type. So the name is the remedy.
#[derive(Debug)]
pub struct AddFieldOrCorrelateAttribute<E>(E);

impl<E> AddFieldOrCorrelateAttribute<E> {
    /// Wraps a reference to an event.
    pub fn new(event: E) -> Self {
        Self(event)
    }
}

impl<E> Deref for AddFieldOrCorrelateAttribute<E> {
    type Target = E;

    fn deref(&self) -> &E {
        &self.0
    }
}

/// The name of an event that a saga or an aggregate declares. If `E` is not an event, only its `raise` is an error.
#[derive(Debug)]
pub struct DeclaredEvent<E: ?Sized>(PhantomData<E>);

impl<E: DomainEvent> DeclaredEvent<E> {
    /// It takes precedence over [`NotAnEvent::NAME`].
    pub const NAME: &'static str = E::NAME;
}

impl<E: EventSet> DeclaredEvent<E> {
    /// It takes precedence over [`NotAnEvent::NAMES`].
    pub const NAMES: &'static [&'static str] = E::__NAMES;
}

/// The fallback of [`DeclaredEvent`].
pub trait NotAnEvent {
    /// No event has this name.
    const NAME: &'static str = "";
    /// The type has no events.
    const NAMES: &'static [&'static str] = &[];
}

impl<E: ?Sized> NotAnEvent for DeclaredEvent<E> {}

/// Whether an event is in two of these enums, at compile time.
pub const fn share_an_event(mut enums: &[&[EventDecoder]]) -> bool {
    while let [first, others @ ..] = enums {
        let mut events = *first;
        while let [event, rest @ ..] = events {
            if has_event(others, event.name) {
                return true;
            }
            events = rest;
        }
        enums = others;
    }
    false
}

const fn has_event(mut enums: &[&[EventDecoder]], name: &str) -> bool {
    while let [first, others @ ..] = enums {
        let mut events = *first;
        while let [event, rest @ ..] = events {
            if super::str_eq(event.name, name) {
                return true;
            }
            events = rest;
        }
        enums = others;
    }
    false
}

/// A field with the saga's id type.
#[diagnostic::on_unimplemented(
    message = "the correlation field has the type `{Self}`, but the saga's id is `{Id}`",
    label = "the field of this event has another type",
    note = "change the field's type, or convert it on the method: `#[correlate({Id}::from(event.field))]`"
)]
pub trait CorrelationField<Id> {
    /// Clones the id.
    fn to_id(&self) -> Id;
}

#[diagnostic::do_not_recommend]
impl<Id: Clone> CorrelationField<Id> for Id {
    fn to_id(&self) -> Id {
        self.clone()
    }
}

/// Decodes a state as `S`, or as the older type `Old` and converts it.
///
/// # Errors
/// The invalid field, without its value.
pub fn upcast_state<Old, S: SagaState + UpcastFrom<Old>>(
    version: u32,
    state: &str,
    decode_old: fn(u32, &str) -> Result<Old, InvalidValue>,
) -> Result<S, InvalidValue> {
    if version == S::VERSION {
        read_state(state)
    } else {
        decode_old(version, state).map(S::from)
    }
}

/// Lets generated code find out whether a state has an `impl` with `#[saga]`.
///
/// `MethodsOf::<S>::EXIST` is the inherent constant if `S` is a [`Saga`], and otherwise that of [`WithoutMethods`].
pub struct MethodsOf<S>(PhantomData<S>);

impl<S: Saga> MethodsOf<S> {
    /// The state has methods.
    pub const EXIST: bool = true;
}

/// Implemented for all states.
pub trait WithoutMethods {
    /// The state has no methods.
    const EXIST: bool = false;
}

impl<S> WithoutMethods for MethodsOf<S> {}
