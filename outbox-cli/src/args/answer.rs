//! Reads a JSON answer from an argument, a file or the standard input. Errors don't quote it.

use std::fs::File;
use std::io::{self, Read};

use anyhow::{Context, Result, ensure};
use serde_json::value::RawValue;

const MAX_BYTES: u64 = 16 << 20;

pub(crate) fn is_standard_input(argument: &str) -> bool {
    matches!(argument, "-" | "@-")
}

/// Reads `JSON`, `@FILE` or `-`. The last two are not valid JSON.
pub(crate) fn read_answer(argument: &str) -> Result<Box<RawValue>> {
    match argument.strip_prefix('@') {
        _ if is_standard_input(argument) => {
            read(io::stdin()).context("can't read the answer from the standard input")
        }
        Some(path) => (File::open(path).map_err(Into::into).and_then(read))
            .with_context(|| format!("can't read the answer from the file `{path}`")),
        None => serde_json::from_str(argument)
            .context(r#"`--happened` must be JSON, such as '"receipt-17"' or null, or @FILE"#),
    }
}

fn read(source: impl Read) -> Result<Box<RawValue>> {
    let mut source = source.take(MAX_BYTES + 1);
    let text = io::read_to_string(&mut source);
    // The limit can cut a character in half, so it is checked first.
    ensure!(source.limit() > 0, "it is larger than 16 MiB");
    let text = text?;
    // Editors don't show the mark, so the parser's error would point at valid JSON.
    ensure!(
        !text.starts_with('\u{feff}'),
        "it begins with a byte order mark; save it as UTF-8 without one"
    );
    serde_json::from_str(&text).context("it must be JSON in UTF-8")
}
