//! Finds a time with an offset in a key, at compile time. `docs/decisions/field-checks.md` has the reasons.
//!
//! A time is a type that converts to `SystemTime`. It has an offset if its method `offset` returns data: that of
//! chrono's `DateTime<Utc>` returns a type without a size.

use std::marker::PhantomData;
use std::sync::Arc;
use std::time::SystemTime;

/// A constant that is true if `$value`, a reference into an `$owner`, is or contains a time with an offset.
#[doc(hidden)]
#[macro_export]
macro_rules! __has_offset {
    ($owner:ty, $pattern:pat => $value:expr) => {
        $crate::__private::is_with_offset(|owner: &$owner| {
            #[allow(unused_imports)]
            use $crate::__private::{KeyTypeDefaults as _, WithoutOffset as _};
            match owner {
                $pattern => {
                    let ty = $crate::__private::KeyType::of($value).__inner().__inner();
                    let offset = ty
                        .__time()
                        .map(|time| $crate::__private::KeyType::of(&time.offset()).__inner());
                    ::core::option::Option::Some((offset, ty.__parts()))
                }
                #[allow(unreachable_patterns)]
                _ => ::core::option::Option::None,
            }
        })
    };
}

/// The types of an offset and of an id.
type Found<Offset, Id> = Option<(Option<KeyType<Offset>>, KeyType<Id>)>;

/// Reads the result from the types of a function that is never called.
pub const fn is_with_offset<Owner: ?Sized, Offset, Id: IdParts>(
    _: fn(&Owner) -> Found<Offset, Id>,
) -> bool {
    size_of::<Offset>() > 0 || Id::HAS_OFFSET
}

/// An id whose `Display` is generated from its parts.
pub trait IdParts {
    /// Whether a part is a time with an offset.
    const HAS_OFFSET: bool;
}

impl IdParts for () {
    const HAS_OFFSET: bool = false;
}

/// The type of a value in a key. An inherent method is preferred to that of [`KeyTypeDefaults`] if it applies.
pub struct KeyType<T: ?Sized>(PhantomData<T>);

impl<T: ?Sized> KeyType<T> {
    /// The type of `value`.
    pub fn of(_: &T) -> Self {
        Self(PhantomData)
    }
}

/// A type that has the text of the value inside.
pub trait Wrapper {
    /// The type inside.
    type Inner: ?Sized;
}

impl<T> Wrapper for Option<T> {
    type Inner = T;
}

impl<T: ?Sized> Wrapper for Box<T> {
    type Inner = T;
}

impl<T: ?Sized> Wrapper for Arc<T> {
    type Inner = T;
}

impl<T: ?Sized> Wrapper for &T {
    type Inner = T;
}

// With a method for each wrapper, rustc would report all of them for a type that has an error.
impl<T: Wrapper> KeyType<T> {
    /// The type inside.
    pub fn __inner(&self) -> KeyType<T::Inner> {
        KeyType(PhantomData)
    }
}

impl<T: TryInto<SystemTime>> KeyType<T> {
    /// The type, because it is a time.
    pub fn __time(&self) -> Option<T> {
        None
    }
}

impl<T: IdParts> KeyType<T> {
    /// The type, because it is an id with parts.
    pub fn __parts(&self) -> Self {
        Self(PhantomData)
    }
}

/// The methods of a [`KeyType`] whose type lacks the property.
#[allow(missing_docs)]
pub trait KeyTypeDefaults<T: ?Sized> {
    fn __inner(&self) -> KeyType<T> {
        KeyType(PhantomData)
    }

    fn __time(&self) -> Option<()> {
        None
    }

    fn __parts(&self) -> KeyType<()> {
        KeyType(PhantomData)
    }
}

impl<T: ?Sized> KeyTypeDefaults<T> for KeyType<T> {}

/// Applies to each type that has no method `offset` of its own.
pub trait WithoutOffset {
    /// Returns no data.
    fn offset(&self) {}
}

impl<T> WithoutOffset for T {}
