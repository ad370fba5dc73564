use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use serde::{Deserialize, Serialize, Serializer};

/// The name by which the check of stored values recognises a [`Skipped`].
pub(super) const SKIPPED: &str = "$outbox_runtime::Skipped";

/// Marks a field that serde skips on purpose, such as a cache.
///
/// A value that would load differently is refused with [`UnstorableValue`](crate::UnstorableValue). That check ignores
/// a field of this type, at any depth: all values of `Skipped` are equal. The JSON depends only on the field's
/// `#[serde(...)]`.
///
/// ```
/// use outbox_runtime::{Skipped, prelude::*};
///
/// #[domain_event(version = 1)]
/// pub struct InvoiceSent {
///     pub invoice_id: i64,
///     #[serde(skip)]
///     pub pdf: Skipped<Vec<u8>>,
/// }
///
/// let event = InvoiceSent { invoice_id: 7, pdf: Skipped(vec![1, 2]) };
/// assert_eq!(event.pdf.len(), 2);
/// assert_eq!(event.encode()?, r#"{"invoice_id":7}"#);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(transparent)]
pub struct Skipped<T>(pub T);

impl<T> From<T> for Skipped<T> {
    fn from(value: T) -> Self {
        Self(value)
    }
}

impl<T> Deref for Skipped<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Skipped<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

impl<T> PartialEq for Skipped<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Skipped<T> {}

impl<T> Hash for Skipped<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl<T: Serialize> Serialize for Skipped<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_newtype_struct(SKIPPED, &self.0)
    }
}
