//! Quotes around the values of options and variables.

/// Removes what files and editors add around a value: spaces, a byte order mark, and a pair of quotes.
pub(crate) fn unquote(text: &str) -> &str {
    let text = text.trim_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
    let pairs = [('"', '"'), ('\'', '\''), ('“', '”'), ('‘', '’')];
    let inner = pairs.into_iter().find_map(|(opening, closing)| {
        let inner = text.strip_prefix(opening)?.strip_suffix(closing)?;
        (!inner.contains(closing)).then(|| inner.trim())
    });
    inner.unwrap_or(text)
}
