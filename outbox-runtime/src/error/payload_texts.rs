//! Finds the texts of payloads in an error, such as the address in "no mailbox ada@example.org".

use std::collections::BTreeSet;
use std::ops::Range;

use serde_json::{Deserializer, Value};

/// Shorter texts stay in an error, because it can contain them by chance.
const MIN_BYTES: usize = 8;
/// A longer text is searched in pieces of this size. That finds a shortened quote too, and limits each comparison.
const PIECE_BYTES: usize = 32;

/// Writes a text in one line, without control characters.
pub(super) fn one_line(text: &str) -> String {
    let mut line = Vec::from_iter(text.split_whitespace()).join(" ");
    line.retain(|c| !c.is_control());
    line
}

/// The parts of `line` that quote a payload. Inside of `own_words`, only a whole payload counts.
pub(super) fn find(line: &str, own_words: &[String], payloads: &[&str]) -> Vec<Range<usize>> {
    let mut is_own = vec![false; line.len()];
    for part in own_words.iter().flat_map(|words| places(line, words)) {
        is_own.get_mut(part).unwrap_or_default().fill(true);
    }
    let texts = payloads.iter().flat_map(|payload| texts(payload));
    let texts = Vec::from_iter(texts.map(|text| one_line(&text)));
    let pieces = texts.iter().flat_map(|text| pieces(text)).collect();
    let mut parts: Vec<Range<usize>> = Vec::new();
    let mut rest = line.as_bytes();
    for is_own in is_own.chunk_by(bool::eq) {
        let start = line.len() - rest.len();
        let words = rest.split_off(..is_own.len()).unwrap_or_default();
        if is_own.contains(&true) {
            continue;
        }
        for offset in 0..words.len() {
            let Some(length) = longest_piece(&pieces, words.split_at(offset).1) else {
                continue;
            };
            let at = start + offset;
            let part = line.floor_char_boundary(at)..line.ceil_char_boundary(at + length);
            match parts.last_mut() {
                Some(last) if part.start <= last.end => last.end = last.end.max(part.end),
                _ => parts.push(part),
            }
        }
    }
    parts.extend(payloads.iter().flat_map(|payload| places(line, payload)));
    parts
}

fn places(line: &str, text: &str) -> Vec<Range<usize>> {
    let text = one_line(text);
    if text.len() < MIN_BYTES {
        return Vec::new();
    }
    let starts = line.match_indices(&text).map(|(start, _)| start);
    starts.map(|start| start..start + text.len()).collect()
}

/// The strings of a payload at any depth, each in the spellings that an error can have. Names of fields are left out.
fn texts(payload: &str) -> Vec<String> {
    let mut texts = Vec::new();
    let mut rest = payload;
    while let Some(quote) = rest.find('"') {
        rest = rest.split_at(quote).1;
        let mut strings = Deserializer::from_str(rest).into_iter::<String>();
        let Some(Ok(text)) = strings.next() else {
            break;
        };
        let (written, after) = rest.split_at(strings.byte_offset());
        rest = after;
        // The key of a map can be an address.
        let is_name = after.trim_start().starts_with(':')
            && text.chars().all(|c| c.is_alphanumeric() || c == '_');
        if text.len() >= MIN_BYTES && !is_name {
            texts.extend(escaped(&text, written));
            texts.push(text);
        }
    }
    texts
}

/// How the payload, JSON and `Debug` escape a text, and how `Debug` escapes each result again.
fn escaped(text: &str, written: &str) -> Vec<String> {
    if text.is_ascii() && !written.contains('\\') {
        return Vec::new();
    }
    let json = Value::from(text).to_string();
    // Many servers answer with JSON in ASCII.
    let ascii = json.encode_utf16().map(|unit| match u8::try_from(unit) {
        Ok(byte) if byte.is_ascii() => char::from(byte).to_string(),
        _ => format!("\\u{unit:04x}"),
    });
    let unquoted = |text: &str| text.get(1..text.len() - 1).unwrap_or_default().to_owned();
    let quoted = [
        written,
        &json,
        &String::from_iter(ascii),
        &format!("{text:?}"),
    ];
    let once = BTreeSet::from(quoted.map(unquoted));
    let twice = Vec::from_iter(once.iter().map(|text| unquoted(&format!("{text:?}"))));
    once.into_iter().chain(twice).collect()
}

/// The last piece overlaps the one before it, so that it is as long as the others.
fn pieces(text: &str) -> impl Iterator<Item = &[u8]> {
    let bytes = text.as_bytes();
    let last = bytes.rchunks(PIECE_BYTES).next();
    let whole = bytes.as_chunks::<PIECE_BYTES>().0.iter();
    whole.map(|piece| piece.as_slice()).chain(last)
}

/// The length of the longest piece with which `text` begins.
fn longest_piece(pieces: &BTreeSet<&[u8]>, mut text: &[u8]) -> Option<usize> {
    while text.len() >= MIN_BYTES {
        let nearest = pieces.range::<&[u8], _>(..=text).next_back()?;
        let common = nearest.iter().zip(text).take_while(|(a, b)| a == b).count();
        if common == nearest.len() {
            return (common >= MIN_BYTES).then_some(common);
        }
        // A piece that matches sorts before the nearest one, so it is a part of their common start.
        text = text.get(..common)?;
    }
    None
}
