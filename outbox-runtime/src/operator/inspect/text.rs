//! Pure functions that make stored and typed values safe to show, for the `outbox` command and other tools.

mod shell;
mod values;

use std::borrow::Cow;
use std::fmt::Write as _;

pub use self::shell::{command, option, quote};
pub use self::values::{count, duration, time};
pub use crate::error::passwords::hide_passwords;

/// Whether a character has no glyph, or changes how other characters are shown.
///
/// These are controls, line and paragraph separators, and Unicode's default ignorable code points, such as bidi
/// controls and zero-width characters.
pub fn is_invisible(c: char) -> bool {
    c.is_control()
        || matches!(c,
            '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}'
            | '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}'
            | '\u{3164}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{ffa0}' | '\u{fff0}'..='\u{fffb}'
            | '\u{1bca0}'..='\u{1bca3}' | '\u{1d173}'..='\u{1d17a}' | '\u{e0000}'..='\u{e0fff}')
}

/// Replaces [invisible](is_invisible) characters by their JSON escapes, such as `\u200b`.
///
/// A line of JSON keeps its value.
pub fn visible(text: &str) -> Cow<'_, str> {
    if !text.contains(is_invisible) {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        if !is_invisible(c) {
            escaped.push(c);
            continue;
        }
        for unit in c.encode_utf16(&mut [0; 2]) {
            // Writing to a `String` never fails.
            let _ = write!(escaped, "\\u{unit:04x}");
        }
    }
    Cow::Owned(escaped)
}

/// Shortens a text to `max_chars` characters. It cuts the middle, because an error ends with its root cause.
///
/// The part after the last `": "` stays whole if it fits. Passwords are [hidden](hide_passwords) first, because they
/// can't be recognised in a cut URL.
pub fn shorten(text: &str, max_chars: usize) -> String {
    let text = &*hide_passwords(text);
    let length = text.chars().count();
    if length <= max_chars {
        return text.to_owned();
    }
    let Some(room) = max_chars.checked_sub(1) else {
        return String::new();
    };
    let root = text.rsplit(": ").next().map(|root| root.chars().count());
    let root = root.filter(|&root| root <= room).unwrap_or_default();
    let end = root.max(room - room / 3);
    let (start, end) = (
        text.chars().take(room - end),
        text.chars().skip(length - end),
    );
    start.chain(['…']).chain(end).collect()
}

/// An error with its causes, without passwords and without the values that a database or a decoder has rejected.
pub fn of_error(error: &(dyn std::error::Error + 'static)) -> String {
    hide_passwords(&crate::error::error_text::with_causes(error)).into_owned()
}

/// Returns the known names that differ least from `name`: at most three, and only plausible misspellings.
pub fn nearest<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let wanted = letters(name);
    let score = |other: &'a str| {
        let letters = letters(other);
        let (short, long) = match wanted.len() < letters.len() {
            true => (&wanted, &letters),
            false => (&letters, &wanted),
        };
        let is_part = short.len() >= 3 && long.windows(short.len()).any(|part| part == &short[..]);
        let distance = strsim::generic_levenshtein(short, long);
        (!long.is_empty() && (is_part || distance <= long.len().div_ceil(3)))
            .then_some((distance, other))
    };
    let mut near: Vec<_> = known.into_iter().filter_map(score).collect();
    near.sort_unstable();
    near.dedup();
    let limit = near.first().map_or(0, |(best, _)| best + 1);
    let near = near.into_iter().filter(|&(distance, _)| distance <= limit);
    near.map(|(_, name)| name).take(3).collect()
}

/// Case and separators don't count. The limit bounds the time of a comparison.
fn letters(name: &str) -> Vec<char> {
    let letters = name.chars().filter(|c| c.is_alphanumeric());
    letters.flat_map(char::to_lowercase).take(100).collect()
}
