//! Copies code from the files that cargo compiles into the listings of the pages, so that they can be read on GitHub.

use std::path::Path;

use anyhow::{Context, Result};

/// The beginning of a comment directly above a listing or a table. It names the source, and the anchor if only a part
/// is copied: `<!-- copied from examples/shop/src/main.rs#both -->`.
const MARKER: &str = "<!-- copied from ";

/// Returns the page with the current text of all sources.
///
/// # Errors
/// If a source or its anchor is missing, or if a listing has no end.
pub(super) fn copy(root: &Path, page: &str) -> Result<String> {
    let mut parts = page.split(MARKER);
    let mut copy = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (source, below) = part
            .split_once(" -->")
            .with_context(|| format!("`{MARKER}` has no `-->`"))?;
        // A listing ends at its fence, a table at an empty line.
        let (start, end) = match below.strip_prefix("\n```") {
            Some(listing) => (4 + listing.find('\n').unwrap_or(listing.len()), "\n```"),
            None => (0, "\n\n"),
        };
        let (fence, old) = below.split_at(start);
        let (_, rest) = old
            .split_once(end)
            .with_context(|| format!("the copy of {source} has no end"))?;
        let text = read_source(root, source)?;
        copy.push_str(&format!("{MARKER}{source} -->{fence}\n{text}{end}{rest}"));
    }
    Ok(copy)
}

/// The text of a file, or of the lines between its comments `ANCHOR: name` and `ANCHOR_END: name`, without their common
/// indentation.
fn read_source(root: &Path, source: &str) -> Result<String> {
    let (file, anchor) = source.split_once('#').unwrap_or((source, ""));
    let text = super::read(&root.join(file))?;
    let part = match anchor {
        "" => text.as_str(),
        _ => find_part(&text, anchor).with_context(|| {
            format!("{file} has no lines that end in `ANCHOR: {anchor}` and `ANCHOR_END: {anchor}`")
        })?,
    };
    let lines = part.trim_matches('\n').lines();
    // Parts can contain each other.
    let lines: Vec<&str> = lines.filter(|line| !line.contains("ANCHOR")).collect();
    let indents = lines.iter().filter(|line| !line.trim().is_empty());
    let indents = indents.map(|line| line.len() - line.trim_start().len());
    let indent = indents.min().unwrap_or(0);
    let lines = lines
        .iter()
        .map(|line| line.get(indent..).unwrap_or_default());
    Ok(lines.collect::<Vec<_>>().join("\n"))
}

fn find_part<'a>(text: &'a str, anchor: &str) -> Option<&'a str> {
    let (_, part) = text.split_once(&format!("ANCHOR: {anchor}\n"))?;
    let (part, _) = part.split_once(&format!("ANCHOR_END: {anchor}\n"))?;
    // Without the beginning of the last comment.
    Some(part.rsplit_once('\n')?.0)
}

/// Finds listings that are neither copied nor marked as not compiled. Returns the line and the error.
pub(super) fn check(page: &str) -> Vec<String> {
    let (mut is_open, mut above) = (false, "");
    let mut errors = Vec::new();
    for (index, line) in page.lines().enumerate() {
        let mut report = |error: &str| errors.push(format!("{}: {error}", index + 1));
        if line.contains("{{#include") {
            report(
                "GitHub does not include files; write `<!-- copied from FILE#ANCHOR -->` above the listing",
            );
        }
        if let Some(info) = line.strip_prefix("```") {
            is_open = !is_open;
            let mut words = info.split([',', ' ']);
            let is_rust = words.next() == Some("rust") && !words.any(|word| word == "ignore");
            if is_open && is_rust && !above.starts_with(MARKER) {
                report(
                    "this Rust listing is not compiled; copy it from an example, or mark it `rust,ignore`",
                );
            }
        }
        above = line;
    }
    errors
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    const CODE: &str = "use a;\n\n    // ANCHOR: part\n    fn part() {\n        // ANCHOR: inner\n        work();\n        \
                        // ANCHOR_END: inner\n\n    }\n    // ANCHOR_END: part\n// ANCHOR: open\n";

    fn copy_page(page: &str) -> Result<String> {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("code.rs"), CODE).unwrap();
        fs::write(folder.path().join("table.md"), "| a |\n|---|\n").unwrap();
        copy(folder.path(), page)
    }

    #[test]
    fn code_is_copied_without_its_indentation() {
        let page = |code: &str| {
            format!(
                "# A\n\n<!-- copied from code.rs#part -->\n```rust\n{code}```\n\n```text\nb\n```\n"
            )
        };
        let copied = page("fn part() {\n    work();\n\n}\n");
        assert_eq!(copy_page(&page("")).unwrap(), copied);
        assert_eq!(copy_page(&page("old\n\ncode\n")).unwrap(), copied);
        assert_eq!(copy_page(&copied).unwrap(), copied);
    }

    #[test]
    fn a_table_ends_at_an_empty_line() {
        let page = |table: &str| format!("<!-- copied from table.md -->\n{table}\nText.\n");
        let copied = page("| a |\n|---|\n");
        assert_eq!(copy_page(&page("")).unwrap(), copied);
        assert_eq!(copy_page(&page("| old |\n")).unwrap(), copied);
        assert_eq!(copy_page(&copied).unwrap(), copied);
    }

    #[test]
    fn a_missing_source_is_an_error() {
        let error = |source: &str| {
            let page = format!("<!-- copied from {source} -->\n```rust\n```\n");
            format!("{:#}", copy_page(&page).unwrap_err())
        };
        assert!(error("none.rs").contains("cannot read"));
        assert!(error("code.rs#other").contains("`ANCHOR: other`"));
        assert!(error("code.rs#open").contains("`ANCHOR_END: open`"));
        let endless = copy_page("<!-- copied from code.rs -->\n```rust\n").unwrap_err();
        assert_eq!(endless.to_string(), "the copy of code.rs has no end");
    }

    #[test]
    fn a_listing_without_a_source_is_an_error() {
        let page = "```rust\nfn main() {}\n```\n<!-- copied from code.rs -->\n```rust\n```\n\
                    ```rust,ignore\nno!\n```\n```sql\n{{#include a.sql}}\n```";
        let errors = check(page);
        assert_eq!(errors.len(), 2, "{errors:?}");
        assert!(errors[0].starts_with("1: this Rust listing is not compiled"));
        assert!(errors[1].starts_with("11: GitHub does not include files"));
    }
}
