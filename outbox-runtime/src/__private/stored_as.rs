//! The conversions of a newtype with `stored_as`.
//!
//! The error of the user's `TryFrom` is dropped, because its text can contain the value.

use sqlx::error::BoxDynError;

use crate::domain::InvalidValue;
use crate::store::commit::storable::UnstorableValue;

/// A newtype whose column has the type `S`.
#[diagnostic::on_unimplemented(
    message = "`{Self}` lacks a conversion for `stored_as = {S}`",
    label = "needs `impl TryFrom<{S}> for {Self}`, `impl From<{Self}> for {S}` and `#[derive(Clone)]`"
)]
pub trait StoredAs<S>: Sized {
    /// Converts the value for its column. `name` is the name of the type.
    ///
    /// # Errors
    /// [`UnstorableValue`] if a load would refuse the result.
    fn to_stored(&self, name: &str) -> Result<S, BoxDynError>;

    /// Converts the value without applying its rule.
    fn to_unchecked(&self) -> S;

    /// Converts the value of a column.
    ///
    /// # Errors
    /// [`InvalidValue`] if the type refuses it.
    fn from_stored(stored: S, name: &str) -> Result<Self, BoxDynError>;
}

#[diagnostic::do_not_recommend]
impl<S, T: TryFrom<S> + Into<S> + Clone> StoredAs<S> for T {
    fn to_stored(&self, name: &str) -> Result<S, BoxDynError> {
        // A struct literal skips the rule, and `From` can round. Such a row could never be loaded again.
        let reason = "its `TryFrom` refuses the result of its `From`";
        T::try_from(self.to_unchecked()).map_err(|_| UnstorableValue::refused_by(name, reason))?;
        Ok(self.to_unchecked())
    }

    fn to_unchecked(&self) -> S {
        self.clone().into()
    }

    fn from_stored(stored: S, name: &str) -> Result<Self, BoxDynError> {
        T::try_from(stored).map_err(|_| InvalidValue::refused_by("TryFrom", name).into())
    }
}
