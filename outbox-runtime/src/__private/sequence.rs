//! The arguments `sequence` and `expires_after`. Generated code can't see the features of this crate.

#[cfg(feature = "sequences")]
pub use self::numbers::{SequenceNumber, number_of};
pub use crate::__if_sequences as if_sequences;
#[cfg(feature = "sequences")]
pub use crate::handler::{MessageCheck, SequenceRule, StreamNumber, StreamPosition};

#[cfg(feature = "sequences")]
#[doc(hidden)]
#[macro_export]
macro_rules! __if_sequences {
    ($with:block else $without:block) => {
        $with
    };
}

#[cfg(not(feature = "sequences"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __if_sequences {
    ($with:block else $without:block) => {
        $without
    };
}

#[cfg(feature = "sequences")]
mod numbers {
    use crate::handler::StreamNumber;

    /// An integer type.
    #[diagnostic::on_unimplemented(
        message = "`number` must be an integer, got `{Self}`",
        label = "not an integer",
        note = "use a field with a type such as `i64` or `u32`; for a newtype, write `number = event.entry.0`"
    )]
    pub trait SequenceNumber {
        /// The value, if it is in the range of `i64`.
        fn to_i64(&self) -> Option<i64>;
    }

    macro_rules! integers {
        ($($type:ty)*) => {$(
            #[diagnostic::do_not_recommend]
            impl SequenceNumber for $type {
                fn to_i64(&self) -> Option<i64> {
                    convert(*self)
                }
            }
        )*};
    }

    integers!(i8 i16 i32 i64 i128 isize u8 u16 u32 u64 u128 usize);

    fn convert(number: impl TryInto<i64>) -> Option<i64> {
        number.try_into().ok()
    }

    /// The number in a field of an event.
    pub fn number_of<T: SequenceNumber>(field: &T) -> StreamNumber {
        StreamNumber::OfEvent(field.to_i64())
    }
}
