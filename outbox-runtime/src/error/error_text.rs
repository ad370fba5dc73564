//! The text of errors for logs, health reasons and parked messages. It has a limited length and contains no
//! control characters, secrets or payloads.

use std::any::Any;
use std::error::Error;

use sqlx::error::{DatabaseError, UnexpectedNullError};
use time::error::ComponentRange;

use super::passwords::hide_passwords;
use crate::domain::InvalidValue;

/// Logs and health reasons keep this many characters of the start of a long error.
const MAX_CHARS: usize = 300;
/// They also keep its end, which has the root cause.
const END_CHARS: usize = 100;
/// Maximum length of the cause that is stored with a parked message.
const MAX_CAUSE_BYTES: usize = 2_000;
/// Shorter payloads, such as `{}`, are not removed from texts, because other texts can contain them by chance.
const MIN_PAYLOAD_BYTES: usize = 8;

/// The problem and its solution if a connection pooler does not support prepared statements.
pub(crate) const NO_PREPARED_STATEMENTS: &str = "the connections go through a pooler that does not \
    keep prepared statements, such as PgBouncer in transaction mode; set its \
    `max_prepared_statements` (PgBouncer 1.21 or later), use session mode, or connect to PostgreSQL \
    directly";

/// The reason why a row of the outbox tables can't be read. It contains no value.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct Reason(pub(crate) String);

/// An error and its causes in one line, for logs and health reasons. Secrets are hidden.
pub(crate) fn of_error(error: &(dyn Error + 'static)) -> String {
    sanitize(&with_causes(error), MAX_CHARS)
}

/// Like [`of_error`], and removes the message's payload.
pub(crate) fn of_failure(error: &(dyn Error + 'static), payload: Option<&str>) -> String {
    sanitize(&remove_payload(payload, with_causes(error)), MAX_CHARS)
}

/// The cause to store with a parked message, without the message's payload.
pub(crate) fn cause(text: &str, payload: Option<&str>) -> String {
    let text = sanitize(&remove_payload(payload, text.to_owned()), usize::MAX);
    if text.len() <= MAX_CAUSE_BYTES {
        return text;
    }
    let half = (MAX_CAUSE_BYTES - '…'.len_utf8()) / 2;
    let start = text.get(..text.floor_char_boundary(half));
    let end = text.get(text.ceil_char_boundary(text.len() - half)..);
    [start, Some("…"), end].into_iter().flatten().collect()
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
        let (full, described) = (cause.to_string(), describe(cause));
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
    let is_known = is_mismatch
        || source.is::<Reason>()
        || source.is::<InvalidValue>()
        || source.is::<ComponentRange>()
        || source.is::<UnexpectedNullError>()
        || source.is::<serde_json::Error>();
    match is_known {
        true => format!(": {}", describe(source)),
        false => String::new(),
    }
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

/// Replaces a message's payload in a text. Call it before the text is shortened.
pub(crate) fn remove_payload(payload: Option<&str>, text: String) -> String {
    match payload.filter(|payload| payload.len() >= MIN_PAYLOAD_BYTES) {
        Some(payload) => text.replace(payload, "(payload)"),
        None => text,
    }
}

/// Writes the text in one line, without control characters and credentials. Of a long one, it keeps the first
/// `max_chars` and the end.
fn sanitize(text: &str, max_chars: usize) -> String {
    let mut line = Vec::from_iter(text.split_whitespace()).join(" ");
    line.retain(|c| !c.is_control());
    let line = hide_passwords(&line).into_owned();
    let length = line.chars().count();
    if length <= max_chars.saturating_add(END_CHARS) {
        return line;
    }
    let end = line.chars().skip(length - END_CHARS);
    line.chars()
        .take(max_chars)
        .chain(['…'])
        .chain(end)
        .collect()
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
mod tests {
    use super::*;

    #[test]
    fn credentials_and_control_characters_are_removed() {
        assert_eq!(
            sanitize(
                "can't reach\n amqp://me:s3cret@broker:5672/x?y=a@b \u{1b}[31m",
                MAX_CHARS
            ),
            "can't reach amqp://me:***@broker:5672/x?y=a@b [31m"
        );
        assert_eq!(sanitize("http://host/a@b", MAX_CHARS), "http://host/a@b");
    }

    #[test]
    fn long_texts_are_truncated_between_characters() {
        let text = sanitize(&"é".repeat(1000), MAX_CHARS);
        assert_eq!(text.chars().count(), MAX_CHARS + 1 + END_CHARS);
    }

    #[test]
    fn payloads_are_removed() {
        let error = std::io::Error::other("can't send {\"card\":\"4711\"} to the broker");
        let text = with_causes(&error);
        assert_eq!(
            cause(&text, Some("{\"card\":\"4711\"}")),
            "can't send (payload) to the broker"
        );
        assert_eq!(cause(&text, Some("s")), cause(&text, None));
        assert_eq!(
            of_failure(&error, Some("{\"card\":\"4711\"}")),
            "can't send (payload) to the broker"
        );
    }

    #[test]
    fn a_cause_has_a_limited_length_and_one_line() {
        assert_eq!(cause("a\nb\u{0}c \u{7f}", None), "a bc ");
        let long = cause(&format!("{}: disk full", "é".repeat(3_000)), None);
        assert!(long.len() <= MAX_CAUSE_BYTES && long.ends_with("é: disk full"));
    }

    #[derive(Debug, thiserror::Error)]
    #[error(transparent)]
    struct Wrapped(sqlx::Error);

    #[test]
    fn rejected_values_are_removed() {
        let rejected = || serde_json::from_str::<i64>("\"MARKER\"").unwrap_err();
        let in_column = |source| sqlx::Error::ColumnDecode {
            index: "contact".to_owned(),
            source,
        };
        let of_type = in_column("invalid value \"MARKER\" for enum Status".into());
        assert_eq!(with_causes(&of_type), "column contact can't be decoded");
        let store = crate::store::Error::Database {
            operation: "loading",
            source: in_column(rejected().into()),
        };
        let wrapped = Wrapped(in_column(rejected().into()));
        let decoded = sqlx::Error::Decode(rejected().into());
        for error in [
            &rejected() as &(dyn Error + 'static),
            &store,
            &wrapped,
            &decoded,
        ] {
            let text = with_causes(error);
            assert!(!text.contains("MARKER"), "{text}");
            assert!(text.contains("at line 1, column 8"), "{text}");
        }
        assert!(!format!("{store:?}").contains("MARKER"));
        let mismatch = "mismatched types; Rust type `i64` is not compatible with `TEXT`";
        assert!(with_causes(&in_column(mismatch.into())).ends_with(mismatch));
    }

    #[test]
    fn values_are_removed_from_numbered_errors() {
        for (text, kept) in [
            (
                "1062 (23000): Duplicate entry 'a' for key 'MARKER' for key 'email'",
                "'email'",
            ),
            (
                "1366 (HY000): Incorrect integer value: 'it's MARKER' for column 'n'",
                "Incorrect integer",
            ),
            (
                "1292 (22007): Truncated incorrect DOUBLE value: 'MARKER'",
                "22007",
            ),
            (
                "1064 (42000): You have an error near 'MARKER' at line 1",
                "1064",
            ),
            (
                "1146 (42S02): Table 'shop.orders' doesn't exist",
                "'shop.orders'",
            ),
            (
                "1461 (HY000): Can't create more statements",
                "more statements",
            ),
        ] {
            let text = of_numbered(text).unwrap();
            assert!(text.contains(kept) && !text.contains("MARKER"), "{text}");
        }
        assert_eq!(of_numbered("(code: 5) database is locked"), None);
    }

    #[test]
    fn causes_are_not_repeated() {
        let error = crate::store::Error::Database {
            operation: "reading",
            source: sqlx::Error::PoolClosed,
        };
        let text = of_error(&error);
        assert!(
            text.starts_with("the database failed while reading: "),
            "{text}"
        );
    }
}
