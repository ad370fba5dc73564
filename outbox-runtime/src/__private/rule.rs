//! The rule of a value object with `check`, and serde's error for any broken rule.
//!
//! The user's error is dropped, because its text can contain the value.

use serde::de::{self, Unexpected};
use sqlx::error::BoxDynError;

use crate::domain::InvalidValue;
use crate::store::WAS_CHECKED;
use crate::store::commit::storable::UnstorableValue;

/// A value object with `check`.
pub trait Rule: Sized {
    /// The name of the type.
    const NAME: &'static str;

    /// Whether the function in `check` accepts the value.
    fn holds(&self) -> bool;

    /// Checks a value before it is written to columns.
    ///
    /// # Errors
    /// [`UnstorableValue`] if a load would refuse it.
    fn before_write(&self) -> Result<(), BoxDynError> {
        WAS_CHECKED.set(true);
        let error = || UnstorableValue::refused_by(Self::NAME, "its `check` refuses the value");
        self.holds().ok_or_else(|| error().into())
    }

    /// Checks a value that was read from columns.
    ///
    /// # Errors
    /// [`InvalidValue`] if it breaks the rule.
    fn after_read(self) -> Result<Self, InvalidValue> {
        match self.holds() {
            true => Ok(self),
            false => Err(InvalidValue::refused_by("check", Self::NAME)),
        }
    }
}

/// What the function in `check` returns.
#[diagnostic::on_unimplemented(
    message = "the function in `check` returns `{Self}`",
    label = "must return `Result<(), E>`",
    note = "write `fn check(&self) -> Result<(), E>` with any error type, and without `async`"
)]
pub trait CheckResult {
    /// Whether the value is valid.
    fn is_accepted(&self) -> bool;
}

#[diagnostic::do_not_recommend]
impl<E> CheckResult for Result<(), E> {
    fn is_accepted(&self) -> bool {
        self.is_ok()
    }
}

/// serde's error for a value that breaks the rule of the type with this name.
pub fn broken_rule<E: de::Error>(name: &str) -> E {
    // `InvalidValue` keeps what is expected, but drops a custom text.
    let expected = format!("a `{name}` that follows its rule");
    E::invalid_value(Unexpected::Other("refused"), &expected.as_str())
}
