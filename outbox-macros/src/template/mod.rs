//! Key templates: text with `{placeholders}`, such as `"{order_id}:paid:v1"`.
//!
//! Different values must give different keys. The runtime escapes each value, so that it contains
//! only `A-Z a-z 0-9 - . _ ~ %`. Between two placeholders the template must have another character:
//! then it is clear where one value ends and the next one begins.

mod expand;
mod message;
mod offset;

use std::str::Chars;

use syn::LitStr;

use crate::diagnostics::Diagnostics;

pub(crate) use expand::{access, fill, member};
pub(crate) use message::{
    fill_from_message, message_function, open_event, read_for_message, read_for_queue, reads_event,
    reads_fields,
};
pub(crate) use offset::{refuse_offset_in_id, refuse_offsets};

/// A parsed template.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Template {
    pub(crate) parts: Vec<Part>,
}

/// A part of a template.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Part {
    Literal(String),
    /// The segments of a path such as `event.address.city`.
    Placeholder(Vec<String>),
}

impl Template {
    /// Parses a template. It reports errors on the literal and returns the valid parts, so that these
    /// can be checked too. `example` is a valid placeholder.
    pub(crate) fn read(literal: &LitStr, example: &str, diagnostics: &Diagnostics) -> Self {
        let (template, errors) = Self::parse(&literal.value(), example);
        for error in errors {
            diagnostics.error(literal, error);
        }
        template
    }

    fn parse(text: &str, example: &str) -> (Self, Vec<String>) {
        let mut parser = Parser {
            rest: text.chars(),
            literal: String::new(),
            parts: Vec::new(),
            errors: Vec::new(),
        };
        parser.run();
        let Parser {
            parts, mut errors, ..
        } = parser;
        if text.trim().is_empty() {
            errors.push(format!(
                "the key is empty; write a template such as `{example}`"
            ));
        } else if errors.is_empty() {
            // After a syntax error, further errors would be misleading.
            errors.extend(check_parts(&parts, example));
        }
        (Self { parts }, errors)
    }

    /// The texts before, between and after the placeholders. They can be empty.
    pub(crate) fn literals(&self) -> Vec<&str> {
        let between = self
            .parts
            .split(|part| matches!(part, Part::Placeholder(_)));
        between
            .map(|parts| match parts {
                [Part::Literal(text)] => text.as_str(),
                _ => "",
            })
            .collect()
    }

    /// The key if no placeholder has a value. The runtime's `KeyWriter` writes a missing value as `%-`.
    pub(crate) fn without_values(&self) -> String {
        self.literals().join("%-")
    }

    pub(crate) fn placeholders(&self) -> impl Iterator<Item = &[String]> {
        self.parts.iter().filter_map(|part| match part {
            Part::Placeholder(path) => Some(path.as_slice()),
            Part::Literal(_) => None,
        })
    }
}

struct Parser<'a> {
    rest: Chars<'a>,
    literal: String,
    parts: Vec<Part>,
    errors: Vec<String>,
}

impl Parser<'_> {
    fn run(&mut self) {
        while let Some(character) = self.rest.next() {
            match character {
                '{' if self.skip('{') => self.literal.push('{'),
                '}' if self.skip('}') => self.literal.push('}'),
                '{' => self.placeholder(),
                '}' => self.errors.push(
                    "unmatched `}` in the key; add the missing `{`, or write `}}` for a literal brace"
                        .to_owned(),
                ),
                other => self.literal.push(other),
            }
        }
        self.end_literal();
    }

    fn placeholder(&mut self) {
        self.end_literal();
        let mut name = String::new();
        loop {
            match self.rest.next() {
                Some('}') => break,
                end @ (Some('{') | None) => {
                    self.errors.push(format!(
                        "unclosed `{{` before `{name}` in the key; add the missing `}}`, or write `{{{{` for a literal brace"
                    ));
                    if end.is_none() {
                        return;
                    }
                    // The second `{` may start a valid placeholder.
                    name.clear();
                }
                Some(other) => name.push(other),
            }
        }
        let path: Vec<String> = name.split('.').map(str::to_owned).collect();
        if name.is_empty() {
            self.errors.push(
                "empty placeholder `{}` in the key; write a field name in it, or `{{}}` for literal braces"
                    .to_owned(),
            );
        } else if path.iter().all(|segment| is_segment(segment)) || method_of_event(&path).is_some()
        {
            self.parts.push(Part::Placeholder(path));
        } else {
            self.errors.push(format!(
                "invalid placeholder `{{{name}}}`; write a field name or a path such as `{{address.city}}`, without spaces or formatting"
            ));
        }
    }

    fn end_literal(&mut self) {
        if !self.literal.is_empty() {
            self.parts
                .push(Part::Literal(std::mem::take(&mut self.literal)));
        }
    }

    fn skip(&mut self, expected: char) -> bool {
        let mut ahead = self.rest.clone();
        let found = ahead.next() == Some(expected);
        if found {
            self.rest = ahead;
        }
        found
    }
}

fn check_parts(parts: &[Part], example: &str) -> Vec<String> {
    let mut errors = Vec::new();
    let mut before: Option<(&[String], bool)> = None;
    for part in parts {
        match part {
            Part::Literal(text) => {
                if let Some((_, separated)) = &mut before {
                    *separated |= text.chars().any(separates);
                }
            }
            Part::Placeholder(path) => {
                if let Some((previous, false)) = before {
                    errors.push(format!(
                        "`{{{}}}` and `{{{}}}` are not separated, so different values could give the same key; \
                         write `:` between them",
                        previous.join("."),
                        path.join("."),
                    ));
                }
                before = Some((path, false));
            }
        }
    }
    if before.is_none() {
        errors.push(format!(
            "the key has no placeholder, so all events would have the same key; add one, such as `{example}`"
        ));
    }
    if parts
        .iter()
        .any(|part| matches!(part, Part::Literal(text) if text.chars().any(char::is_control)))
    {
        errors.push("the key contains a control character; remove it".to_owned());
    }
    errors
}

/// Whether the character never occurs in an escaped value.
fn separates(character: char) -> bool {
    !(character.is_ascii_alphanumeric() || "-._~%".contains(character))
}

/// The name of the method in a placeholder such as `event.customer()`.
fn method_of_event(path: &[String]) -> Option<&str> {
    match path {
        [first, call] if first == "event" => call.strip_suffix("()").filter(|name| is_ident(name)),
        _ => None,
    }
}

/// Whether the text is a field name, or the index of a tuple field.
fn is_segment(text: &str) -> bool {
    if text.chars().all(|character| character.is_ascii_digit()) {
        return !text.is_empty() && text.len() < 5;
    }
    let is_word = text
        .chars()
        .all(|character| character.is_alphanumeric() || character == '_');
    is_word && is_ident(text)
}

/// Whether the text is an identifier, or a keyword that can be written as `r#keyword`.
fn is_ident(text: &str) -> bool {
    syn::parse_str::<syn::Ident>(text).is_ok()
        || syn::parse_str::<syn::Ident>(&format!("r#{text}")).is_ok()
}

#[cfg(test)]
mod tests;
