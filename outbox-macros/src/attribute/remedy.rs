//! What to write instead of an invalid value. The remedy keeps what the user has asked for.

use proc_macro2::TokenStream;
use quote::ToTokens;
use syn::parse::Parse;
use syn::{Ident, LitStr};

use crate::diagnostics::Diagnostics;

use super::{Argument, Value};

impl Argument {
    /// Reports a problem with the value, and its remedy.
    pub(super) fn report(&self, tokens: impl ToTokens, problem: &str, diagnostics: &Diagnostics) {
        self.error(tokens, format!("{problem}; {}", self.remedy()), diagnostics);
    }

    /// Reports an error, unless the key is misspelled: the message would name a key that the user did not write.
    pub(crate) fn error(&self, tokens: impl ToTokens, message: String, diagnostics: &Diagnostics) {
        if !self.is_misspelled {
            diagnostics.error(tokens, message);
        }
    }

    pub(super) fn remedy(&self) -> String {
        let (example, is_flag) = (self.example, self.is_flag());
        match self.remedy {
            _ if is_flag && self.is_off() => "remove it, because it is off by default".to_owned(),
            _ if is_flag && self.is_one_of(&["true"]) => format!("write `{example}` alone"),
            Some(remedy) => remedy.to_owned(),
            None if is_flag => format!("write `{example}` alone to turn it on, or remove it"),
            None if self.is_off() => "remove it to use the default".to_owned(),
            None => format!("write `{example}`"),
        }
    }

    /// The remedy with the user's own value, if only its quotes or parentheses keep it from being a `T`.
    pub(super) fn corrected<T: Parse>(&self) -> Option<String> {
        if self.remedy.is_some() || self.is_off() {
            return None;
        }
        let tokens = self.tokens();
        let text = tokens.to_string();
        if syn::parse2::<T>(tokens.clone()).is_ok() {
            return Some(format!("write `{} = {text}`", self.key));
        }
        // The name of a constant is not its value, and a template needs braces too.
        let is_name = syn::parse2::<Ident>(tokens.clone()).is_ok()
            && text.contains(char::is_lowercase)
            && !self.example.contains('{');
        let quoted = is_name.then(|| format!("{text:?}"));
        // rustc reports its own errors for a string whose content is not valid Rust.
        let is_word = |text: &String| text.chars().all(|c| c.is_ascii_digit()) || is_path(text);
        let unquoted = syn::parse2::<LitStr>(tokens)
            .ok()
            .map(|text| text.value())
            .filter(is_word);
        let mut values = unquoted.into_iter().chain(quoted);
        let value = values.find(|value| syn::parse_str::<T>(value).is_ok())?;
        Some(format!("write `{} = {value}`", self.key))
    }

    pub(super) fn is_flag(&self) -> bool {
        self.key == self.example
    }

    /// Whether the value is meant to turn the key off.
    pub(super) fn is_off(&self) -> bool {
        self.is_one_of(&["false", "no", "off", "none", "never", "disabled"])
    }

    /// Whether the value is one of these words, with or without quotes.
    pub(crate) fn is_one_of(&self, words: &[&str]) -> bool {
        words.contains(&self.tokens().to_string().to_lowercase().trim_matches('"'))
    }

    fn tokens(&self) -> TokenStream {
        match &self.value {
            Value::None => TokenStream::new(),
            Value::Assigned(tokens) => tokens.clone(),
            Value::List(group) => group.stream(),
        }
    }
}

fn is_path(text: &str) -> bool {
    text.split(['.', ':']).all(|name| {
        !name.starts_with(|c: char| c.is_ascii_digit())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    })
}
