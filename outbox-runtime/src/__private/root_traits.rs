//! Explains why an aggregate can't derive `Clone` or serde's traits.
//!
//! `#[aggregate]` does not see a `#[derive]` above it. So [`AggregateRoot`] has implementations that never apply, and
//! rustc reports their bounds. `for<'a>` defers the check of a bound to its use.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::domain::AggregateRoot;

/// Has no implementations.
#[diagnostic::on_unimplemented(
    message = "an aggregate can't be cloned, because each copy would store its events",
    label = "has the unsaved events",
    note = "remove `Clone` from the derives; load the aggregate again, or add `stored_copy` to `#[aggregate]` for a fake"
)]
pub trait ClonedRoot<'a> {
    /// Can't be called.
    fn never<T>() -> T;
}

/// Has no implementations.
#[diagnostic::on_unimplemented(
    message = "an aggregate's root can't be serialized or deserialized",
    label = "has the version and the unsaved events",
    note = "storing an aggregate needs no serde: remove the derive and use a separate struct for JSON, or write `#[serde(skip)]` on the root"
)]
pub trait SerializedRoot<'a> {
    /// Can't be called.
    fn never<T>() -> T;
}

#[doc(hidden)]
impl Clone for AggregateRoot
where
    for<'a> (): ClonedRoot<'a>,
{
    fn clone(&self) -> Self {
        <() as ClonedRoot<'_>>::never()
    }
}

#[doc(hidden)]
impl Serialize for AggregateRoot
where
    for<'a> (): SerializedRoot<'a>,
{
    fn serialize<S: Serializer>(&self, _: S) -> Result<S::Ok, S::Error> {
        <() as SerializedRoot<'_>>::never()
    }
}

#[doc(hidden)]
impl<'de> Deserialize<'de> for AggregateRoot
where
    for<'a> (): SerializedRoot<'a>,
{
    fn deserialize<D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
        <() as SerializedRoot<'_>>::never()
    }
}
