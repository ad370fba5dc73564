//! Reads `key`, `key = value` and `key(...)` from an attribute, and reports keys that it does not
//! support.
//!
//! The arguments are split at their commas before they are parsed, so that an error in one of them
//! does not hide the errors in the others. After an error, the parser continues with what was probably
//! meant, so that the mistake causes no further errors.

mod commas;
pub(crate) mod hints;
mod remedy;
mod suggestion;
mod value;

use proc_macro2::{Delimiter, Group, Ident, TokenStream, TokenTree};
use quote::ToTokens;

use crate::diagnostics::Diagnostics;
use crate::item::snake_case;

pub(crate) use self::commas::split_at_commas;
pub(crate) use self::suggestion::closest;
pub(crate) use self::value::{parse_duration, paths};

use self::commas::split_arguments;
use self::hints::Hints;
use self::suggestion::{ends_with_types, negated};

/// The only key that an attribute can have several times.
const REPEATABLE: &str = "unique";

/// The name of an attribute and the keys that it supports.
pub(crate) struct Syntax {
    pub(crate) attribute: &'static str,
    /// An example of each key, such as `version = 1`. It begins with the key's name.
    pub(crate) keys: &'static [&'static str],
    /// Hints for unsupported keys. The first match applies.
    pub(crate) misplaced: &'static [Hints],
    /// Remedies for invalid values. A key needs one if its example can be the opposite of what the user wants.
    pub(crate) remedies: Hints,
}

/// The valid arguments of an attribute.
#[derive(Default)]
pub(crate) struct Arguments {
    arguments: Vec<Argument>,
    /// Keys with a syntax error, which is already reported.
    invalid: Vec<&'static str>,
    /// Whether an argument was reported whose key is unknown. It may stand for any key.
    has_unknown: bool,
}

/// One argument.
pub(crate) struct Argument {
    pub(crate) key: Ident,
    /// A valid example, for errors.
    example: &'static str,
    /// The key's entry in [`Syntax::remedies`].
    remedy: Option<&'static str>,
    /// Whether the user wrote another key, which is already reported.
    is_misspelled: bool,
    value: Value,
}

enum Value {
    None,
    Assigned(TokenStream),
    List(Group),
}

impl Arguments {
    /// Reads the tokens between the attribute's parentheses.
    pub(crate) fn parse(tokens: TokenStream, syntax: &Syntax, diagnostics: &Diagnostics) -> Self {
        let mut arguments = Self::default();
        arguments.extend(tokens, syntax, diagnostics);
        arguments
    }

    /// Adds the arguments of a further attribute of the same name.
    pub(crate) fn extend(
        &mut self,
        tokens: TokenStream,
        syntax: &Syntax,
        diagnostics: &Diagnostics,
    ) {
        for argument in split_arguments(tokens, syntax, diagnostics) {
            self.read(&argument, syntax, diagnostics);
        }
    }

    fn read(&mut self, tokens: &TokenStream, syntax: &Syntax, diagnostics: &Diagnostics) {
        let mut rest = tokens.clone().into_iter();
        let Some(TokenTree::Ident(key)) = rest.next() else {
            let hint = syntax
                .hint(hints::NO_KEY)
                .map_or_else(|| syntax.supported_keys(), str::to_owned);
            diagnostics.error(tokens, format!("expected a key; {hint}"));
            self.has_unknown = true;
            return;
        };
        let Some(example) = syntax
            .example(&key.to_string())
            .or_else(|| syntax.example(syntax.report_unknown(&key, tokens, diagnostics)?))
        else {
            diagnostics.note_unknown_key();
            self.has_unknown = true;
            return;
        };
        let is_misspelled = key != name_of(example);
        let key = Ident::new(name_of(example), key.span());
        if is_misspelled && self.get(name_of(example)).is_some() {
            return;
        }
        self.arguments
            .retain(|earlier| !earlier.is_misspelled || earlier.key != key);
        if self.get(name_of(example)).is_some() && key != REPEATABLE {
            diagnostics.error(&key, format!("duplicate key `{key}`; remove one of them"));
            return;
        }
        let mut is_malformed = false;
        let value = match rest.next() {
            None => Value::None,
            Some(TokenTree::Punct(punct)) if punct.as_char() == '=' => {
                Value::Assigned(rest.collect())
            }
            Some(TokenTree::Group(group))
                if group.delimiter() == Delimiter::Parenthesis && rest.next().is_none() =>
            {
                Value::List(group)
            }
            Some(_) => {
                is_malformed = true;
                Value::Assigned(rest.collect())
            }
        };
        let name = name_of(example);
        let argument = Argument {
            key,
            example,
            remedy: hints::find(syntax.remedies, name),
            is_misspelled,
            value,
        };
        if is_malformed {
            argument.report(tokens, &format!("invalid `{name}`"), diagnostics);
            self.invalid.push(name);
            return;
        }
        if argument.is_flag() && !matches!(argument.value, Value::None) {
            argument.report(&argument, &format!("`{name}` takes no value"), diagnostics);
            if argument.is_off() {
                self.invalid.push(name);
                return;
            }
        }
        self.arguments.push(argument);
    }

    /// The argument with this key.
    pub(crate) fn get(&self, name: &str) -> Option<&Argument> {
        self.arguments.iter().find(|argument| argument.key == name)
    }

    /// All arguments with this key.
    pub(crate) fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Argument> {
        let arguments = self.arguments.iter();
        arguments.filter(move |argument| argument.key == name)
    }

    /// Whether a required key is missing. None is missing beside an unknown key, so that one
    /// mistake is reported once.
    pub(crate) fn is_missing(&self, name: &str) -> bool {
        self.get(name).is_none() && !self.invalid.contains(&name) && !self.has_unknown
    }

    /// The key, if it is there.
    pub(crate) fn flag(&self, name: &str) -> Option<&Ident> {
        self.get(name).map(|argument| &argument.key)
    }
}

impl ToTokens for Argument {
    fn to_tokens(&self, tokens: &mut TokenStream) {
        self.key.to_tokens(tokens);
        match &self.value {
            Value::None => {}
            Value::Assigned(value) => value.to_tokens(tokens),
            Value::List(group) => group.to_tokens(tokens),
        }
    }
}

impl Syntax {
    /// The example of the key with this name.
    fn example(&self, name: &str) -> Option<&'static str> {
        self.keys.iter().copied().find(|key| name_of(key) == name)
    }

    fn hint(&self, key: &str) -> Option<&'static str> {
        self.misplaced
            .iter()
            .find_map(|list| hints::find(list, key))
    }

    /// Reports the unknown key of an argument, and returns the key that was probably meant.
    fn report_unknown(
        &self,
        key: &Ident,
        argument: &TokenStream,
        diagnostics: &Diagnostics,
    ) -> Option<&'static str> {
        let typed = key.to_string();
        if let Some(hint) = self.hint(&snake_case(&typed)) {
            diagnostics.error(key, format!("`{key}` is not allowed here; {hint}"));
            return None;
        }
        if let Some(flag) = negated(&typed).find(|name| self.keys.contains(name)) {
            diagnostics.error(
                key,
                format!("unknown key `{key}`; remove it, because `{flag}` is off by default"),
            );
            return None;
        }
        let names = self.keys.iter().copied().map(name_of);
        let suggestion = closest(&typed, names).or_else(|| {
            let events = self.example("events").map(name_of);
            events.filter(|_| ends_with_types(argument))
        });
        let hint = match suggestion {
            Some(name) => format!("did you mean `{name}`?"),
            None => self.supported_keys(),
        };
        diagnostics.error(key, format!("unknown key `{key}`; {hint}"));
        suggestion
    }

    /// A sentence that lists all keys.
    pub(crate) fn supported_keys(&self) -> String {
        let examples: Vec<_> = self.keys.iter().map(|key| format!("`{key}`")).collect();
        format!("`#[{}]` supports {}", self.attribute, examples.join(", "))
    }
}

/// The name at the beginning of an example such as `version = 1` or `events(A, B)`.
fn name_of(example: &str) -> &str {
    example.split([' ', '(']).next().unwrap_or(example)
}

#[cfg(test)]
mod tests {
    use quote::quote;

    use super::*;

    const SYNTAX: Syntax = Syntax {
        attribute: "thing",
        keys: &["version = 1", "name = \"...\"", "json", "events(A, B)"],
        misplaced: &[&[("pk id", "write `#[thing(id)]` on a field")]],
        remedies: &[],
    };

    fn errors(tokens: TokenStream) -> Vec<String> {
        let diagnostics = Diagnostics::new();
        Arguments::parse(tokens, &SYNTAX, &diagnostics);
        diagnostics.messages()
    }

    #[test]
    fn no_arguments_and_trailing_commas_are_valid() {
        assert!(errors(quote!()).is_empty());
        assert!(errors(quote!(json,)).is_empty());
    }

    #[test]
    fn an_unknown_key_gets_a_suggestion_or_the_list_of_keys() {
        assert_eq!(
            errors(quote!(verison = 1, id, elephants)),
            [
                "unknown key `verison`; did you mean `version`?",
                "`id` is not allowed here; write `#[thing(id)]` on a field",
                "unknown key `elephants`; `#[thing]` supports `version = 1`, `name = \"...\"`, \
                 `json`, `events(A, B)`",
            ]
        );
    }

    #[test]
    fn each_invalid_argument_is_reported() {
        let errors = errors(quote!(1, json 1, version = 1, version = 2, name::x = "a"));
        assert_eq!(errors.len(), 4);
        assert!(errors[0].starts_with("expected a key"));
        assert_eq!(
            errors[1],
            "invalid `json`; write `json` alone to turn it on, or remove it"
        );
        assert_eq!(errors[2], "duplicate key `version`; remove one of them");
        assert_eq!(errors[3], "invalid `name`; write `name = \"...\"`");
    }

    #[test]
    fn a_misspelled_or_malformed_key_is_not_missing() {
        let diagnostics = Diagnostics::new();
        let tokens = quote!(verison = 1, name: "a");
        let arguments = Arguments::parse(tokens, &SYNTAX, &diagnostics);
        assert!(!arguments.is_missing("version") && !arguments.is_missing("name"));
        assert!(arguments.is_missing("json"));
    }

    #[test]
    fn a_misspelled_key_has_the_effect_of_the_right_one() {
        for tokens in [
            quote!(event(A, B)),
            quote!(emits(A, B)),
            quote!(event = [A, B]),
            quote!(events = [A, B]),
            quote!(events(A B)),
            quote!(event(C), events(A, B)),
            quote!(events(A, B), event(C)),
        ] {
            let diagnostics = Diagnostics::new();
            let arguments = Arguments::parse(tokens.clone(), &SYNTAX, &diagnostics);
            let events = arguments.get("events").unwrap().events(&diagnostics);
            assert_eq!(quote!(#(#events)*).to_string(), "A B", "{tokens}");
            assert_eq!(diagnostics.messages().len(), 1, "{tokens}");
        }
    }

    #[test]
    fn a_missing_comma_is_one_error() {
        for (tokens, key) in [
            (quote!(name = "a" version = 1), "version"),
            (quote!(version = 1 events(A)), "events"),
            (quote!(events(A) json), "json"),
            (quote!(json name = "a"), "name"),
        ] {
            assert_eq!(
                errors(tokens),
                [format!("missing comma before `{key}`; add `,`")]
            );
        }
        assert!(errors(quote!(name = json, version = a::name)).is_empty());
        assert!(errors(quote!(version = <A as name::B>::C)).is_empty());
    }

    #[test]
    fn a_flag_takes_no_value() {
        let diagnostics = Diagnostics::new();
        let arguments = Arguments::parse(quote!(json = true), &SYNTAX, &diagnostics);
        assert!(arguments.flag("json").is_some());
        assert_eq!(
            diagnostics.messages(),
            ["`json` takes no value; write `json` alone"]
        );
    }
}
