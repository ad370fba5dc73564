//! Commands that an operator copies into a shell.

use std::fmt::Write as _;

use super::is_invisible;

/// Quotes a value as one word for a shell.
///
/// A value with [invisible](is_invisible) characters has the form `$'..'`, which bash, zsh and ksh read. For a value
/// that can begin with `-`, use [`option`] or [`command`].
pub fn quote(value: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.:/%@+,".contains(c);
    if !value.is_empty() && value.chars().all(is_plain) {
        return value.to_owned();
    }
    if !value.contains(is_invisible) {
        return format!("'{}'", value.replace('\'', r"'\''"));
    }
    let mut quoted = "$'".to_owned();
    for c in value.chars() {
        if !is_invisible(c) && !matches!(c, '\'' | '\\' | '!') {
            quoted.push(c);
            continue;
        }
        // Unlike `\u`, bytes don't depend on the locale.
        for byte in c.encode_utf8(&mut [0; 4]).bytes() {
            // Writing to a `String` never fails.
            let _ = write!(quoted, "\\{byte:03o}");
        }
    }
    quoted + "'"
}

/// Formats an option with any value: `--service shop`, or `--service=-shop`.
pub fn option(name: &str, value: &str) -> String {
    let separator = if value.starts_with('-') { '=' } else { ' ' };
    format!("{name}{separator}{}", quote(value))
}

/// Formats `outbox NAME VALUES OPTIONS` for any values. If one begins with `-`, they come last, after `--`.
///
/// `options` is not quoted; build it with [`option`].
pub fn command(name: &str, values: &[&str], options: &str) -> String {
    let quoted = Vec::from_iter(values.iter().map(|value| quote(value))).join(" ");
    let mut parts = match values.iter().any(|value| value.starts_with('-')) {
        true => vec!["outbox", name, options, "--", &quoted],
        false => vec!["outbox", name, &quoted, options],
    };
    parts.retain(|part| !part.is_empty());
    parts.join(" ")
}
