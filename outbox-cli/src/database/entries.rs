//! Splits a value of `--database` into names and URLs. Nothing here fails, because an error could show a password.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::quotes::unquote;

/// `outbox_schema` and `outbox_prefix` are not decoded, so `_` stays.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'_');
const QUOTES: [char; 4] = ['"', '\'', '“', '‘'];
/// The keywords with which a connection string of libpq can begin.
const KEYWORDS: &str = "host hostaddr port dbname user password sslmode sslrootcert sslcert sslkey options \
                        application_name connect_timeout";

/// Returns the name and the URL of each database.
///
/// Line breaks separate them. A space, a comma or a semicolon only does before another URL, so a path or a password
/// can contain them.
pub(super) fn split(text: &str) -> Vec<(Option<&str>, String)> {
    let lines = unquote(text).split(['\n', '\r']);
    let lines = lines.map(|line| unquote(line.trim_end().trim_end_matches(" \\")));
    let entries = lines
        .filter(|line| !line.starts_with('#'))
        .flat_map(split_line);
    let entries = entries.map(unquote).filter(|entry| !entry.is_empty());
    let parse = |entry| {
        let (name, value) = split_name(entry);
        (name, url_of(unquote(value)))
    };
    entries.map(parse).collect()
}

fn split_line(line: &str) -> Vec<&str> {
    let is_separator = |c: char| c.is_whitespace() || c == ',' || c == ';';
    let (mut entries, mut start) = (Vec::new(), 0);
    for (at, separator) in line.match_indices(is_separator) {
        let (before, rest) = line.split_at(at + separator.len());
        let current = before.split_at(start).1.trim_end_matches(is_separator);
        let (name, value) = split_name(rest.trim_start_matches(QUOTES));
        let value = value.trim_start_matches(QUOTES);
        let is_entry = match name {
            Some(_) => has_scheme(value) || has_keyword(value),
            None => has_scheme(value) && !current.ends_with('='),
        };
        if is_entry {
            entries.push(current);
            start = before.len();
        }
    }
    entries.push(line.split_at(start).1);
    entries
}

fn split_name(entry: &str) -> (Option<&str>, &str) {
    let is_of_name = |c: char| c.is_alphanumeric() || "-_.".contains(c);
    let Some((name, value)) = entry.split_once('=') else {
        return (None, entry);
    };
    let (name, value) = (name.trim_end(), value.trim_start());
    let bare = value.trim_start_matches(QUOTES);
    // A service can have the name `user`.
    let is_keyword = has_keyword(entry) && !has_scheme(bare) && !has_keyword(bare);
    match !name.is_empty() && name.chars().all(is_of_name) && !is_keyword {
        true => (Some(name), value),
        false => (None, entry),
    }
}

fn has_scheme(text: &str) -> bool {
    let is_of_scheme = |c: char| c.is_ascii_alphanumeric() || "+:".contains(c);
    let scheme = text.split_once("://").map(|(scheme, _)| scheme);
    text.starts_with("sqlite:") || scheme.is_some_and(|scheme| scheme.chars().all(is_of_scheme))
}

fn has_keyword(text: &str) -> bool {
    let key = text.split_once('=').map(|(key, _)| key.trim_end());
    KEYWORDS.split(' ').any(|keyword| Some(keyword) == key)
}

fn url_of(value: &str) -> String {
    if let Some(url) = Some(value)
        .filter(|value| has_keyword(value))
        .and_then(url_of_keywords)
    {
        return url;
    }
    match value.split_once(':') {
        Some((scheme, rest)) => format!("{}:{rest}", scheme.to_ascii_lowercase()),
        None => value.to_owned(),
    }
}

/// Converts `host=db password='a b'`. Returns `None` if it is malformed.
fn url_of_keywords(mut text: &str) -> Option<String> {
    let mut parameters = Vec::new();
    while !text.is_empty() {
        let (key, rest) = text.split_once('=')?;
        let (key, rest) = (key.trim_end(), rest.trim_start());
        if !key.chars().all(|c| c.is_ascii_lowercase() || c == '_') {
            return None;
        }
        let quoted = rest.strip_prefix('\'');
        let (mut characters, mut value) = (quoted.unwrap_or(rest).chars(), String::new());
        loop {
            match (characters.next(), quoted) {
                (None, Some(_)) => return None,
                (None, None) | (Some('\''), Some(_)) => break,
                (Some(c), None) if c.is_whitespace() => break,
                (Some('\\'), _) => value.extend(characters.next()),
                (Some(c), _) => value.push(c),
            }
        }
        let encoded = utf8_percent_encode(&value, ENCODED);
        parameters.push(format!("{key}={encoded}"));
        text = characters.as_str().trim_start();
    }
    Some(format!("postgres:///?{}", parameters.join("&")))
}
