//! Reads a JSON answer from an argument, a file or the standard input. Errors don't quote it.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use anyhow::{Context, Result, anyhow, ensure};
use serde_json::value::RawValue;

const MAX_BYTES: u64 = 16 << 20;

pub(crate) fn is_standard_input(argument: &str) -> bool {
    matches!(argument, "-" | "@-")
}

/// Reads `JSON`, `@FILE` or `-`. The last two are not valid JSON.
pub(crate) fn read_answer(argument: &str) -> Result<Box<RawValue>> {
    let text = match argument.strip_prefix('@') {
        _ if is_standard_input(argument) => {
            read(io::stdin()).context("can't read the answer from the standard input")?
        }
        Some(path) => (File::open(path).map_err(Into::into).and_then(read))
            .with_context(|| format!("can't read the answer from the file `{path}`"))?,
        None => argument.to_owned(),
    };
    // The lines of an error are those of the file.
    let json = text.trim_start_matches('\u{feff}').trim_end();
    serde_json::from_str(json).map_err(|error| {
        anyhow!(
            "`--happened` must be JSON: {error}; {}",
            remedy(json.trim_start(), &error)
        )
    })
}

fn read(source: impl Read) -> Result<String> {
    let mut bytes = Vec::new();
    source.take(MAX_BYTES + 1).read_to_end(&mut bytes)?;
    ensure!(bytes.len() as u64 <= MAX_BYTES, "it is larger than 16 MiB");
    decode(bytes).context("it is neither UTF-8 nor UTF-16; save it as UTF-8")
}

/// PowerShell writes UTF-16. JSON begins with an ASCII character, so a zero shows it even without a byte order mark.
fn decode(bytes: Vec<u8>) -> Option<String> {
    let unit = match bytes.as_slice() {
        [0xff, 0xfe, ..] | [_, 0, ..] => u16::from_le_bytes,
        [0xfe, 0xff, ..] | [0, _, ..] => u16::from_be_bytes,
        _ => return String::from_utf8(bytes).ok(),
    };
    let (pairs, []) = bytes.as_chunks::<2>() else {
        return None;
    };
    let text = String::from_utf16(&Vec::from_iter(pairs.iter().copied().map(unit)));
    text.ok().filter(|text| !text.contains('\0'))
}

fn remedy(json: &str, error: &serde_json::Error) -> &'static str {
    let has = |parts: &[&str]| parts.iter().any(|part| json.contains(part));
    let without_spaces = json.replace(char::is_whitespace, "");
    let has_word = |word| has(&[&format!(": {word}"), &format!(":{word}")]) || json == word;
    match json {
        "" => "the answer is empty; write null if the call returns nothing",
        _ if json.starts_with("```") => "remove the Markdown fence around it",
        _ if has(&["“", "”", "„", "‘", "’"]) => {
            "replace the typographic quotes by straight double quotes"
        }
        _ if has(&["\u{a0}", "\u{200b}"]) => "remove the no-break or zero-width spaces",
        _ if without_spaces.contains(",}") || without_spaces.contains(",]") => {
            "remove the trailing comma"
        }
        _ if has(&["// ", "/*"]) || json.starts_with(['#', '/']) && !Path::new(json).is_file() => {
            "remove the comments"
        }
        _ if ["NaN", "Infinity", "-Infinity"].into_iter().any(has_word) => {
            "JSON has neither NaN nor Infinity"
        }
        _ if ["True", "False", "None"].into_iter().any(has_word) => {
            "write true, false and null in lower case"
        }
        _ if Path::new(json).is_file() => "to read a file, write @FILE",
        _ if json.starts_with('\'') || has(&["{'", "['", ": '"]) => {
            "JSON needs double quotes, not single ones"
        }
        _ if error.is_eof() => "the answer is incomplete",
        _ if !json.contains('"') => {
            r#"text needs double quotes, which a shell removes; write '"receipt-17"', or use @FILE"#
        }
        _ => "correct it at that place",
    }
}
