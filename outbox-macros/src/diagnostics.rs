//! Collects the errors of an item, so that all of them are reported at once.

use std::cell::{Cell, RefCell};
use std::fmt::Display;

use proc_macro2::TokenStream;
use quote::ToTokens;

/// The errors of one item.
///
/// It is shared by reference, so that a parser can report an error and continue with the next part.
#[derive(Default)]
pub(crate) struct Diagnostics {
    errors: RefCell<Vec<syn::Error>>,
    has_unknown_key: Cell<bool>,
}

impl Diagnostics {
    pub(crate) fn new() -> Self {
        Self::default()
    }

    /// Reports an error on the user's `tokens`. The message says what to do.
    pub(crate) fn error(&self, tokens: impl ToTokens, message: impl Display) {
        let error = syn::Error::new_spanned(tokens, message);
        self.errors.borrow_mut().push(error);
    }

    pub(crate) fn note_unknown_key(&self) {
        self.has_unknown_key.set(true);
    }

    /// Reports an error that a key would fix, unless an unknown key of the item may be that attempt.
    pub(crate) fn missing_key(&self, tokens: impl ToTokens, message: impl Display) {
        if !self.has_unknown_key.get() {
            self.error(tokens, message);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.errors.borrow().is_empty()
    }

    /// The first error as an expression of any type, for stubs. rustc reports identical errors once.
    pub(crate) fn first_error(&self) -> Option<TokenStream> {
        self.errors
            .borrow()
            .first()
            .map(syn::Error::to_compile_error)
    }

    /// One `compile_error!` for each error.
    pub(crate) fn into_compile_errors(self) -> TokenStream {
        self.errors
            .into_inner()
            .iter()
            .map(syn::Error::to_compile_error)
            .collect()
    }
}

#[cfg(test)]
impl Diagnostics {
    /// The texts of the errors.
    pub(crate) fn messages(&self) -> Vec<String> {
        self.errors
            .borrow()
            .iter()
            .flat_map(|error| error.clone().into_iter().map(|part| part.to_string()))
            .collect()
    }
}
