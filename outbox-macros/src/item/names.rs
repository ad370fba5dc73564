//! Names of columns, tables, events and consumers.

use syn::ext::IdentExt;
use syn::{Ident, LitStr};

use crate::diagnostics::Diagnostics;

/// Maximum length of an event, aggregate or consumer name, so that every database can index it.
const MAX_NAME_BYTES: usize = 200;

/// Maximum length of an SQL identifier. PostgreSQL truncates longer ones.
const MAX_IDENTIFIER_BYTES: usize = 63;

/// An identifier's text without `r#`.
pub(crate) fn unraw(ident: &Ident) -> String {
    ident.unraw().to_string()
}

/// `OrderLine` as `order_line`, `HTTPOrder` as `http_order`.
pub(crate) fn snake_case(name: &str) -> String {
    let characters: Vec<char> = name.chars().collect();
    let mut snake = String::new();
    for (index, character) in characters.iter().enumerate() {
        let before = index.checked_sub(1).and_then(|index| characters.get(index));
        let after = characters.get(index + 1);
        let starts_word = character.is_uppercase()
            && before.is_some_and(|before| {
                before.is_lowercase()
                    || before.is_ascii_digit()
                    || (before.is_uppercase() && after.is_some_and(|after| after.is_lowercase()))
            });
        if starts_word {
            snake.push('_');
        }
        snake.extend(character.to_lowercase());
    }
    snake
}

/// Reports an invalid event, aggregate or consumer name. `what` is the kind of name, such as "event
/// name".
pub(crate) fn check_name(literal: &LitStr, what: &str, diagnostics: &Diagnostics) {
    let name = literal.value();
    if name.trim().is_empty() {
        diagnostics.error(literal, empty(what));
    } else if name.chars().any(char::is_control) {
        diagnostics.error(
            literal,
            format!("the {what} contains a control character; remove it"),
        );
    } else if name.len() > MAX_NAME_BYTES {
        diagnostics.error(literal, too_long(what, &name, MAX_NAME_BYTES));
    }
}

/// Reports an invalid consumer name.
pub(crate) fn check_consumer(consumer: &LitStr, diagnostics: &Diagnostics) {
    check_name(consumer, "consumer name", diagnostics);
    // The relay's parked messages belong to `@relay`.
    if consumer.value().starts_with('@') {
        diagnostics.error(
            consumer,
            "the consumer name starts with `@`; remove the `@`",
        );
    }
}

/// Checks that a name is a valid SQL identifier on every database.
pub(crate) fn check_identifier(text: &str, what: &str) -> Result<(), String> {
    if text.is_empty() {
        return Err(empty(what));
    }
    let mut characters = text.chars();
    let starts_well = characters
        .next()
        .is_some_and(|first| first.is_ascii_alphabetic() || first == '_');
    if !starts_well || !characters.all(|other| other.is_ascii_alphanumeric() || other == '_') {
        return Err(format!(
            "invalid {what} `{text}`; use ASCII letters, digits and `_`, and start with a letter or `_`"
        ));
    }
    if text.len() > MAX_IDENTIFIER_BYTES {
        return Err(too_long(what, text, MAX_IDENTIFIER_BYTES));
    }
    Ok(())
}

/// Reports an invalid name of a table or a sequence, with or without a schema. `what` is "table" or "sequence".
pub(crate) fn check_qualified(name: &LitStr, what: &str, diagnostics: &Diagnostics) {
    let text = name.value();
    let parts: Vec<&str> = text.split('.').collect();
    if parts.len() > 2 {
        diagnostics.error(
            name,
            format!("invalid {what} name `{text}`; write `orders`, or `shop.orders` with a schema"),
        );
        return;
    }
    for part in parts {
        if let Err(message) = check_identifier(part, &format!("{what} name")) {
            diagnostics.error(name, message);
        }
    }
}

/// A number for the name of a field (FNV-1a), because a string can't be the argument of a trait.
pub(crate) fn name_hash(field: &Ident) -> u64 {
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    unraw(field).bytes().fold(0xcbf2_9ce4_8422_2325, step)
}

fn empty(what: &str) -> String {
    format!("the {what} is empty; write a name, or remove the key to use the default")
}

fn too_long(what: &str, name: &str, max: usize) -> String {
    format!(
        "the {what} must have at most {max} bytes, got {}",
        name.len()
    )
}

#[cfg(test)]
mod tests {
    use syn::parse_quote;

    use super::*;

    #[test]
    fn snake_case_of_type_names() {
        for (name, snake) in [
            ("Order", "order"),
            ("OrderLine", "order_line"),
            ("HTTPOrder", "http_order"),
            ("Order2Go", "order2_go"),
            ("A", "a"),
            ("already_snake", "already_snake"),
        ] {
            assert_eq!(snake_case(name), snake);
        }
    }

    #[test]
    fn invalid_names_are_reported() {
        for (literal, errors) in [
            (parse_quote!("order.placed"), 0),
            (parse_quote!(""), 1),
            (parse_quote!("  "), 1),
            (parse_quote!("a\nb"), 1),
        ] {
            let diagnostics = Diagnostics::new();
            check_name(&literal, "name", &diagnostics);
            assert_eq!(diagnostics.messages().len(), errors, "{}", literal.value());
        }
        let diagnostics = Diagnostics::new();
        let long = LitStr::new(&"x".repeat(201), proc_macro2::Span::call_site());
        check_name(&long, "name", &diagnostics);
        assert_eq!(diagnostics.messages().len(), 1);
    }

    #[test]
    fn invalid_identifiers_are_errors() {
        assert!(check_identifier("total_cents", "column").is_ok());
        assert!(check_identifier("_x1", "column").is_ok());
        for invalid in ["", "1st", "a b", "a-b", "naïve", "a;drop"] {
            assert!(check_identifier(invalid, "column").is_err(), "{invalid}");
        }
        assert!(check_identifier(&"x".repeat(64), "column").is_err());
    }
}
