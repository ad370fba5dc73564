//! `sequence(of = "..", number = .., first = .., late = .., gap = ..)` and `expires_after = ".."`.

mod expand;

use std::time::Duration;

use quote::ToTokens;
use syn::parse::{Parse, ParseStream};
use syn::{Expr, Ident, LitInt, LitStr, Member};

use crate::attribute::{Argument, Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::item::unraw;
use crate::template::{Template, read_for_message};

const SYNTAX: Syntax = Syntax {
    attribute: "idempotent_handler(sequence(..))",
    keys: &[
        "of = \"{aggregate_id}\"",
        "late = skip",
        "number = event.entry",
        "gap = wait",
        "first = 1",
    ],
    misplaced: &[hints::SEQUENCE],
    remedies: &[
        (
            "late",
            "write `late = skip` to drop a late message, or `late = dead_letter` to keep it for an operator; remove `sequence(..)` to handle it",
        ),
        (
            "gap",
            "remove it to allow gaps, or write `gap = wait` to park a message until its predecessor has committed",
        ),
    ],
};

mod keyword {
    syn::custom_keyword!(dead_letter);
    syn::custom_keyword!(skip);
    syn::custom_keyword!(wait);
}

/// What a message must pass before the handler is called.
#[derive(Clone)]
pub(super) struct Check {
    /// The key of one of the arguments, for errors.
    pub(super) key: Ident,
    sequence: Option<Sequence>,
    expires_after: Option<Duration>,
}

#[derive(Clone)]
struct Sequence {
    literal: LitStr,
    stream: Template,
    number: Option<EventField>,
    first: Option<i64>,
    skips_late: bool,
    waits_for_gaps: bool,
}

/// `event.a.b`, with at least one field.
#[derive(Clone)]
struct EventField(Vec<Member>);

/// The value of `late`.
struct Late {
    skips: bool,
}

impl Check {
    /// Returns `None` if the attribute has neither argument.
    pub(super) fn read(arguments: &Arguments, diagnostics: &Diagnostics) -> Option<Self> {
        let (sequence, expires_after) = (arguments.get("sequence"), arguments.get("expires_after"));
        let key = sequence.or(expires_after)?.key.clone();
        if arguments.get("after").is_some() {
            diagnostics.error(
                &key,
                format!(
                    "`{key}` can't be combined with `after`, because the external call is made before a message is \
                     skipped; let this handler raise an event, and make the call in a handler of that event"
                ),
            );
        }
        Some(Self {
            key,
            sequence: sequence.and_then(|argument| Sequence::read(argument, diagnostics)),
            expires_after: expires_after.and_then(|argument| {
                argument.duration_in(&argument.string(diagnostics)?, diagnostics)
            }),
        })
    }

    pub(super) fn waits_for_gaps(&self) -> bool {
        self.sequence.as_ref().is_some_and(|one| one.waits_for_gaps)
    }

    /// Reports an idempotency key that two numbers can have. The second one would be a duplicate, and leave a gap.
    pub(super) fn validate_key(&self, literal: &LitStr, key: &Template, diagnostics: &Diagnostics) {
        let waiting = self.sequence.as_ref().filter(|one| one.waits_for_gaps);
        let Some(number) = waiting.and_then(|sequence| sequence.number.as_ref()) else {
            return;
        };
        let number = number.path();
        let is_unique = key
            .placeholders()
            .any(|path| path == number || path == ["message_id"]);
        // An invalid key may have been meant to contain one of them.
        if !is_unique && diagnostics.is_empty() {
            diagnostics.error(
                literal,
                format!(
                    "with `gap = wait`, the key must contain `{{{}}}` or `{{message_id}}`; otherwise, a duplicate key \
                     leaves a gap that is never filled",
                    number.join(".")
                ),
            );
        }
    }
}

impl Sequence {
    fn read(argument: &Argument, diagnostics: &Diagnostics) -> Option<Self> {
        let arguments = Arguments::parse(argument.list(diagnostics)?, &SYNTAX, diagnostics);
        report_missing(&argument.key, &arguments, diagnostics);
        let number = arguments
            .get("number")
            .and_then(|number| number.assigned::<EventField>(diagnostics, "a field of the event"));
        let late = arguments
            .get("late")
            .and_then(|late| late.assigned::<Late>(diagnostics, "`skip` or `dead_letter`"));
        let gap = arguments
            .get("gap")
            .and_then(|gap| gap.assigned::<keyword::wait>(diagnostics, "only `wait`"));
        let first = arguments
            .get("first")
            .and_then(|first| read_first(first, diagnostics));
        let literal = arguments.get("of")?.string(diagnostics)?;
        let stream = read_for_message(&literal, "{aggregate_id}", diagnostics);
        let counter = number
            .as_ref()
            .map_or(vec!["sequence".to_owned()], EventField::path);
        let changes = |path: &&[String]| **path == *counter || **path == ["message_id"];
        if let Some(path) = stream.placeholders().find(changes) {
            diagnostics.error(
                &literal,
                format!(
                    "`{{{}}}` gives each message a stream of its own, so nothing is checked; write what the messages \
                     share, such as `{{aggregate_id}}`",
                    path.join(".")
                ),
            );
        }
        Some(Self {
            literal,
            stream,
            number,
            first,
            skips_late: late?.skips,
            waits_for_gaps: gap.is_some(),
        })
    }
}

fn report_missing(sequence: &Ident, arguments: &Arguments, diagnostics: &Diagnostics) {
    let missing = match (arguments.is_missing("of"), arguments.is_missing("late")) {
        (true, true) => {
            Some("missing `of` and `late`; write `sequence(of = \"{aggregate_id}\", late = skip)`")
        }
        (true, false) => {
            Some("missing `of`; name the stream of a message, such as `of = \"{aggregate_id}\"`")
        }
        (false, true) => Some(
            "missing `late`; write `late = skip` if the latest state wins, or `late = dead_letter`",
        ),
        (false, false) => None,
    };
    if let Some(missing) = missing {
        diagnostics.error(sequence, missing);
    }
    for (key, needed, message) in [
        (
            "gap",
            "number",
            "`gap` needs `number`, because the sequence of an aggregate has gaps; add a counter to the event, and write \
             `number = event.entry`",
        ),
        (
            "first",
            "gap",
            "`first` has no effect without `gap`; add `gap = wait`, or remove `first`",
        ),
    ] {
        if let Some(argument) = arguments.get(key).filter(|_| arguments.is_missing(needed))
            // Another value has its own error.
            && (key != "gap" || argument.is_one_of(&["wait"]))
        {
            argument.error(argument, message.to_owned(), diagnostics);
        }
    }
}

fn read_first(argument: &Argument, diagnostics: &Diagnostics) -> Option<i64> {
    let literal: LitInt = argument.assigned(diagnostics, "an integer")?;
    let first = literal
        .base10_parse()
        .ok()
        .filter(|&first: &i64| first >= 0);
    if first.is_none() {
        let message = format!("`first` must be between 0 and {}, got {literal}", i64::MAX);
        diagnostics.error(&literal, message);
    }
    first
}

impl EventField {
    /// The segments of its placeholder.
    fn path(&self) -> Vec<String> {
        let names = self.0.iter().map(|member| match member {
            Member::Named(name) => unraw(name),
            Member::Unnamed(index) => index.to_token_stream().to_string(),
        });
        std::iter::once("event".to_owned()).chain(names).collect()
    }
}

impl Parse for EventField {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let (mut expression, mut members) = (input.parse()?, Vec::new());
        loop {
            match expression {
                Expr::Field(field) => {
                    members.insert(0, field.member);
                    expression = *field.base;
                }
                Expr::Group(group) => expression = *group.expr,
                Expr::Path(base) if base.path.is_ident("event") && !members.is_empty() => {
                    return Ok(Self(members));
                }
                _ => return Err(input.error("not a field of the event")),
            }
        }
    }
}

impl Parse for Late {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let skips = input.parse::<Option<keyword::skip>>()?.is_some();
        if !skips {
            input.parse::<keyword::dead_letter>()?;
        }
        Ok(Self { skips })
    }
}
