use std::any::{Any, TypeId, type_name};
use std::collections::HashMap;
use std::ops::Deref;
use std::sync::Arc;

use super::failure::HandlerError;
use crate::error::error_text::Reason;

/// Gives a handler, an external call or a method of a saga a clone of an application state.
///
/// ```
/// # use outbox_runtime::State;
/// #[derive(Clone)]
/// struct Limits { per_order: u32 }
///
/// fn largest(State(limits): State<Limits>) -> u32 { limits.per_order }
/// # assert_eq!(largest(State(Limits { per_order: 3 })), 3);
/// ```
///
/// Set the value with `App::state`. If a state is missing, the app does not start.
#[derive(Debug, Clone, Copy)]
pub struct State<T>(
    /// The state.
    pub T,
);

impl<T> Deref for State<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// The states of an application, by type.
#[derive(Debug, Default, Clone)]
pub struct States {
    values: HashMap<TypeId, Arc<dyn Any + Send + Sync>>,
}

impl States {
    /// Sets the state of type `T` and replaces an earlier one.
    pub fn insert<T: Clone + Send + Sync + 'static>(&mut self, value: T) {
        self.values.insert(TypeId::of::<T>(), Arc::new(value));
    }

    /// Whether a state of this type is set.
    pub fn contains(&self, type_id: TypeId) -> bool {
        self.values.contains_key(&type_id)
    }

    /// Returns a clone of the state of type `T`.
    ///
    /// # Errors
    /// A permanent [`HandlerError`] if it is not set.
    pub fn extract<T: Clone + Send + Sync + 'static>(&self) -> Result<State<T>, HandlerError> {
        self.values
            .get(&TypeId::of::<T>())
            .and_then(|value| value.downcast_ref::<T>())
            .map(|value| State(value.clone()))
            .ok_or_else(|| {
                HandlerError::permanent(Reason(format!(
                    "missing state of type {}; set it with `App::state`",
                    type_name::<T>()
                )))
            })
    }
}

/// A state that a handler needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StateRequirement {
    /// The type.
    pub type_id: TypeId,
    /// The type's name for error messages.
    pub type_name: &'static str,
}

impl StateRequirement {
    /// Requires a state of type `T`.
    pub fn of<T: 'static>() -> Self {
        Self {
            type_id: TypeId::of::<T>(),
            type_name: type_name::<T>(),
        }
    }
}
