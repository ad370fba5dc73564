//! Selects the error type of a scenario that names none.
//!
//! A closure with only `?` and `Ok(app)` leaves its error type open, and a type parameter of a function has no default.
//! But for an associated type of a trait object, rustc prefers the object's own arguments.
//!
//! `-Znext-solver` lacks this preference. With it, such a closure needs a type, as in `anyhow::Ok(app)`.

use std::error::Error;

/// Holds for each scenario and each `E`. If `E` is still open after the scenario's body, it becomes `Box<dyn Error>`.
pub trait DefaultsToBox<E> {}

// rustc looks at the bound only when it knows `F`, which is after it has checked the closure.
impl<F, E> DefaultsToBox<E> for F where dyn Prefers<Box<dyn Error>, Unit = ()>: Prefers<E, Unit = ()>
{}

/// Holds for all types. `dyn Prefers<A>` prefers `A`.
pub trait Prefers<E> {
    /// `()`.
    type Unit;
}

impl<T: ?Sized, E> Prefers<E> for T {
    type Unit = ();
}
