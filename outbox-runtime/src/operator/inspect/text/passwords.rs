//! Finds passwords by their place in a text. If the end of one is ambiguous, more is hidden.

use std::borrow::Cow;
use std::ops::Range;

const HIDDEN: &str = "***";
/// The ends of the names of secret parameters.
const PARAMETERS: [&str; 9] = [
    "password", "passwd", "pwd", "?pass", "&pass", "?token", "&token", "?secret", "&secret",
];
/// In these URLs, a user without a password is a token.
const TOKEN_SCHEMES: [&str; 2] = ["nats", "tls"];

/// Replaces the passwords of URLs and of `password=..` by `***`.
///
/// People don't percent-encode passwords, so one can contain any character. In a URL, it ends at the last `@` of the
/// text. A parameter ends at a space or, if it is quoted, at the last quote.
pub fn hide_passwords(text: &str) -> Cow<'_, str> {
    if !text.contains(['@', '=']) {
        return Cow::Borrowed(text);
    }
    // It has the same offsets.
    let lower = text.to_ascii_lowercase();
    let mut secrets = Vec::from_iter(in_urls(&lower).chain(in_parameters(&lower)));
    secrets.retain(|secret| !secret.is_empty());
    if secrets.is_empty() {
        return Cow::Borrowed(text);
    }
    secrets.sort_by_key(|secret| secret.start);
    let (mut shown, mut done) = (String::new(), 0);
    for secret in secrets {
        if let Some(before) = text.get(done..secret.start) {
            shown.push_str(before);
            shown.push_str(HIDDEN);
        }
        done = done.max(secret.end);
    }
    shown.push_str(text.get(done..).unwrap_or_default());
    Cow::Owned(shown)
}

fn in_urls(text: &str) -> impl Iterator<Item = Range<usize>> {
    let last_at = text.rfind('@');
    text.match_indices(":/").filter_map(move |(colon, _)| {
        let (scheme, rest) = text.split_at_checked(colon)?;
        let rest = rest.get(1..)?.trim_start_matches('/');
        let (start, end) = (text.len() - rest.len(), last_at?);
        let authority = rest.split(['/', ' ']).next()?;
        if let Some(token) = authority.rfind('@')
            && TOKEN_SCHEMES.iter().any(|name| scheme.ends_with(name))
            && !authority.get(..token)?.contains(':')
        {
            return Some(start..end);
        }
        let (user, after) = authority.split_once(':')?;
        // Ids and errors have URLs such as `http://host:8080/users/ada@example.org`.
        let is_web = scheme.ends_with("http") || scheme.ends_with("https");
        let is_port = after.starts_with(|c: char| c.is_ascii_digit())
            && !after.contains(|c: char| c == '@' || c.is_alphabetic());
        (!is_web || !is_port).then(|| start + user.len() + 1..end)
    })
}

fn in_parameters(text: &str) -> impl Iterator<Item = Range<usize>> {
    text.match_indices('=').filter_map(move |(equals, _)| {
        let (name, rest) = text.split_at_checked(equals)?;
        let name = name.trim_end();
        PARAMETERS.iter().find(|end| name.ends_with(**end))?;
        let value = rest.get(1..)?.trim_start();
        let start = text.len() - value.len();
        let closing = match value.chars().next()? {
            quote @ ('\'' | '"') => value.rfind(quote).filter(|&at| at > 1),
            // Shells and `Debug` escape a quote in several ways.
            '\\' => None,
            _ => Some(0),
        };
        let closing = closing.unwrap_or(value.len());
        let mut is_escaped = false;
        let is_end = |c: char| !std::mem::replace(&mut is_escaped, c == '\\') && c == ' ';
        let length = value.get(closing..)?.find(is_end);
        Some(start..length.map_or(text.len(), |length| start + closing + length))
    })
}
