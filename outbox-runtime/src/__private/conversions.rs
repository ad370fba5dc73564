//! Explains `?` on an error that does not convert.
//!
//! Each `From` here has a bound that never holds, so rustc shows the bound's label. A real conversion to `CallError`
//! would hide the choice whether the request was sent.

use crate::handler::{CallError, HandlerError};
use crate::store::Error;

macro_rules! explain {
    ($error:ty, $bound:ident, $label:tt) => {
        /// No type implements it.
        #[diagnostic::on_unimplemented(label = $label)]
        pub trait $bound<E> {
            /// Converts the error.
            fn convert(source: E) -> Self;
        }

        #[doc(hidden)]
        impl<E> From<E> for $error
        where
            Self: $bound<E>,
        {
            fn from(source: E) -> Self {
                Self::convert(source)
            }
        }
    };
}

explain!(
    Error,
    ErrorFrom,
    "return your own error type that converts from both errors, or `Result<_, Box<dyn std::error::Error + Send + Sync>>`"
);
explain!(
    HandlerError,
    HandlerErrorFrom,
    "write `.map_err(HandlerError::transient)?`, or `HandlerError::permanent` if a retry can't succeed"
);
#[cfg(feature = "reqwest")]
explain!(
    CallError,
    CallErrorFrom,
    "replace reqwest's `request.send().await?` by `client.send(request).await?` of an `outbox_runtime::CallClient`, which knows whether the request was sent; for other errors, write `.map_err(CallError::unknown)?`, or `CallError::not_sent` if the request certainly had no effect"
);
#[cfg(not(feature = "reqwest"))]
explain!(
    CallError,
    CallErrorFrom,
    "write `.map_err(CallError::unknown)?`, or `CallError::not_sent` if the request certainly had no effect"
);
