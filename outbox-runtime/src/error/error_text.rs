//! The text of errors for logs, health reasons and parked messages. It has a limited length and contains no
//! control characters, secrets or payloads.
//!
//! The texts of a payload are removed only from what the user's code, a database or a broker has said. Otherwise, a
//! payload such as `{"status":"rejected"}` would change the runtime's "the request was rejected". The type of an error
//! tells whose words it has.

use std::any::Any;
use std::error::Error;
use std::iter::successors;

use sqlx::error::{DatabaseError, UnexpectedNullError};
use time::error::ComponentRange;

use super::passwords::{replace, secrets_of_error};
use super::payload_texts::{self, one_line};
use crate::domain::{DecodeError, EncodeError, InvalidValue, KeyError};

/// Logs and health reasons keep this many characters of the start of a long error.
const MAX_CHARS: usize = 300;
/// They also keep its end, which has the root cause.
const END_CHARS: usize = 100;
/// Maximum length of the cause that is stored with a parked message.
const MAX_CAUSE_BYTES: usize = 2_000;

/// The problem and its solution if a connection pooler does not support prepared statements.
pub(crate) const NO_PREPARED_STATEMENTS: &str = "the connections go through a pooler that does not \
    keep prepared statements, such as PgBouncer in transaction mode; set its \
    `max_prepared_statements` (PgBouncer 1.21 or later), use session mode, or connect to PostgreSQL \
    directly";

/// An error in the runtime's own words. It contains no value.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct Reason(pub(crate) String);

/// A panic of the user's code.
#[derive(Debug, thiserror::Error)]
#[error("{code} panicked: {source}")]
pub(crate) struct Panicked {
    code: &'static str,
    source: Box<dyn Error + Send + Sync>,
}

impl Panicked {
    pub(crate) fn new(code: &'static str, panic: &(dyn Any + Send)) -> Self {
        let source = of_panic(panic).into();
        Self { code, source }
    }
}

/// An error and its causes in one line, for logs and health reasons. Secrets are hidden.
pub(crate) fn of_error(error: &(dyn Error + 'static)) -> String {
    brief(&with_causes(error), &[], &[])
}

/// Like [`cause`], with the length for logs and health reasons.
pub(crate) fn brief(text: &str, own_words: &[String], payloads: &[&str]) -> String {
    let line = sanitize(text, own_words, payloads);
    let length = line.chars().count();
    if length <= MAX_CHARS + END_CHARS {
        return line;
    }
    let end = line.chars().skip(length - END_CHARS);
    line.chars()
        .take(MAX_CHARS)
        .chain(['…'])
        .chain(end)
        .collect()
}

/// The cause to store with a parked message, without the texts of the payloads. Its `own_words` stay.
pub(crate) fn cause(text: &str, own_words: &[String], payloads: &[&str]) -> String {
    let text = sanitize(text, own_words, payloads);
    if text.len() <= MAX_CAUSE_BYTES {
        return text;
    }
    let half = (MAX_CAUSE_BYTES - '…'.len_utf8()) / 2;
    let start = text.get(..text.floor_char_boundary(half));
    let end = text.get(text.ceil_char_boundary(text.len() - half)..);
    [start, Some("…"), end].into_iter().flatten().collect()
}

/// The parts of [`with_causes`] that the runtime has written. `is_own` knows its types of errors above this module.
pub(crate) fn own_words(
    error: &(dyn Error + 'static),
    is_own: fn(&(dyn Error + 'static)) -> bool,
) -> Vec<String> {
    let mut words = Vec::new();
    for error in successors(Some(error), |&error| error.source()) {
        let is_known = is_own(error)
            || has_no_value(error)
            || error.is::<Panicked>()
            || error.is::<DecodeError>()
            || error.is::<EncodeError>()
            || error.is::<KeyError>()
            || error.is::<sqlx::Error>();
        if !is_known {
            continue;
        }
        let text = describe(error);
        let quotes = error.source().into_iter();
        let mut quotes = quotes.flat_map(|source| [source.to_string(), describe(source)]);
        match quotes.find_map(|quote| text.split_once(&format!(": {quote}"))) {
            Some((before, after)) => words.extend([before, after].map(str::to_owned)),
            None => words.push(text),
        }
    }
    words
}

/// The message of a panic.
pub(crate) fn of_panic(panic: &(dyn Any + Send)) -> &str {
    panic
        .downcast_ref::<&str>()
        .copied()
        .or_else(|| panic.downcast_ref::<String>().map(String::as_str))
        .unwrap_or("no message")
}

/// The error and its causes, without repetitions.
///
/// Errors of serde_json, sqlx and databases contain the rejected value. This function removes it, even if
/// an outer error repeats the text.
pub(crate) fn with_causes(error: &(dyn Error + 'static)) -> String {
    let mut text = describe(error);
    let mut current = error;
    while let Some(cause) = current.source().filter(|_| !is_decoding(current)) {
        let full = cause.to_string();
        let described = describe(cause);
        if described != full && text.contains(&full) {
            text = text.replace(&full, &described);
        } else if !text.contains(&described) {
            text.push_str(": ");
            text.push_str(&described);
        }
        current = cause;
    }
    text
}

/// The text of one error, without the rejected value.
pub(crate) fn describe(error: &(dyn Error + 'static)) -> String {
    match error.downcast_ref::<sqlx::Error>() {
        Some(sqlx::Error::ColumnDecode { index, source }) => {
            return format!("column {index} can't be decoded{}", reason(&**source));
        }
        Some(sqlx::Error::Decode(source)) => {
            return format!("a value can't be decoded{}", reason(&**source));
        }
        Some(sqlx::Error::Database(error)) => {
            return format!("the database returned an error: {}", of_database(&**error));
        }
        _ => {}
    }
    if let Some(error) = error.downcast_ref::<Box<dyn DatabaseError>>() {
        return of_database(&**error);
    }
    match error.downcast_ref::<serde_json::Error>() {
        // Only data errors contain a value or a key.
        Some(error) if error.is_data() => match error.line() {
            0 => "the JSON does not match its type".to_owned(),
            line => format!(
                "the JSON does not match its type at line {line}, column {}",
                error.column()
            ),
        },
        _ => error.to_string(),
    }
}

/// Whether the causes of the error can contain a value.
fn is_decoding(error: &(dyn Error + 'static)) -> bool {
    matches!(
        error.downcast_ref(),
        Some(sqlx::Error::ColumnDecode { .. } | sqlx::Error::Decode(_))
    )
}

/// The reason why a value can't be decoded, if it is certain that the text does not contain the value.
pub(crate) fn reason(source: &(dyn Error + 'static)) -> String {
    // sqlx has no type for this error. The text contains only types.
    let is_mismatch = source.to_string().starts_with("mismatched types; ");
    match is_mismatch || has_no_value(source) {
        true => format!(": {}", describe(source)),
        false => String::new(),
    }
}

fn has_no_value(error: &(dyn Error + 'static)) -> bool {
    error.is::<Reason>()
        || error.is::<InvalidValue>()
        || error.is::<ComponentRange>()
        || error.is::<UnexpectedNullError>()
        || error.is::<serde_json::Error>()
}

/// Whether a prepared statement is missing or belongs to another connection. The reason is a connection
/// pooler.
pub(crate) fn is_statement_lost(error: &dyn DatabaseError) -> bool {
    matches!(error.code().as_deref(), Some("26000" | "42P05"))
}

/// The text of a database error. In SQLSTATE class 22 (invalid data), PostgreSQL's text contains the value.
fn of_database(error: &dyn DatabaseError) -> String {
    if let Some(text) = of_numbered(&error.to_string()) {
        return text;
    }
    match error.code() {
        _ if is_statement_lost(error) => format!("{error}: {NO_PREPARED_STATEMENTS}"),
        Some(code) if code.len() == 5 && code.starts_with("22") => {
            format!("invalid value (SQLSTATE {code})")
        }
        // `Display` adds a line of PostgreSQL's source code.
        Some(code) if code.len() == 5 => error.message().to_owned(),
        _ => error.to_string(),
    }
}

/// The text of an error of MySQL, which sqlx displays as `1062 (23000): message`. Errors of many classes quote values,
/// without escaping them. So a text ends at its first quote, unless it is known to have only names.
fn of_numbered(text: &str) -> Option<String> {
    let (number, rest) = text.split_once(" (")?;
    let (number, (code, message)) = (number.parse::<u16>().ok()?, rest.split_once("): ")?);
    let has_only_names = match number {
        // A syntax error quotes the statement.
        1064 => false,
        1048 | 1264 | 1265 | 1364 | 1406 | 1442 | 1451 | 1452 | 3819 | 4025 => true,
        _ => ["28", "42"].iter().any(|class| code.starts_with(class)),
    };
    let is_quote =
        |&(at, _): &(usize, &str)| !message.split_at(at).0.ends_with(char::is_alphabetic);
    let quote = message.match_indices(['\'', '"']).find(is_quote);
    Some(match (duplicate_key(message), quote) {
        _ if has_only_names => message.to_owned(),
        (Some(key), _) if number == 1062 => format!("duplicate entry for key '{key}'"),
        _ if code.starts_with("22") => format!("invalid value (SQLSTATE {code})"),
        (_, Some((at, _))) => format!("{}… (error {number})", message.split_at(at).0),
        _ => message.to_owned(),
    })
}

/// The index in MySQL's text for a duplicate.
pub(crate) fn duplicate_key(message: &str) -> Option<&str> {
    message.rsplit_once("' for key '")?.1.strip_suffix('\'')
}

/// Writes the text in one line, without secrets and payloads. Both are found before either is replaced, because a
/// payload can contain the word by which a secret is found.
fn sanitize(text: &str, own_words: &[String], payloads: &[&str]) -> String {
    let line = one_line(text);
    let mut parts = secrets_of_error(&line);
    let quotes = payload_texts::find(&line, own_words, payloads);
    parts.extend(quotes.into_iter().map(|part| (part, "(payload)")));
    replace(&line, parts).into_owned()
}

/// Replaces quoted text, and words with a digit or an `@`, by `?`. Stored cause ids depend on the result.
pub(crate) fn pattern(cause: &str) -> String {
    let mut pattern = String::new();
    let mut chars = cause.chars().peekable();
    while let Some(first) = chars.next() {
        if matches!(first, '"' | '\'' | '`') {
            while let Some(quoted) = chars.next().filter(|&c| c != first) {
                if quoted == '\\' {
                    chars.next();
                }
            }
            pattern.push('?');
        } else if first.is_alphanumeric() || first == '-' {
            // An apostrophe inside a word starts no quote.
            let mut word = String::from(first);
            while let Some(next) = chars.next_if(|&c| c.is_alphanumeric() || "-_.@'".contains(c)) {
                word.push(next);
            }
            let is_value = word.contains(|c: char| c.is_ascii_digit() || c == '@');
            pattern.push_str(if is_value { "?" } else { &word });
        } else {
            pattern.push(first);
        }
    }
    pattern
}

#[cfg(test)]
mod tests;
