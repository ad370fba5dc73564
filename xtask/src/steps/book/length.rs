//! Keeps the manual short enough to be read whole, and each page short enough to be read at once.
//!
//! Only prose counts. A limit that counted listings would reward an author who describes code instead of showing it.

use std::path::Path;

use anyhow::Result;

use super::read;
use crate::report::Outcome;

/// The beginning of the titles in `SUMMARY.md` whose pages are the manual.
const MANUAL: &str = "Manual";
const MANUAL_WORDS: usize = 25_000;
const PAGE_WORDS: usize = 1_500;
/// Coding assistants read all of their page for each task, so its listings count too.
const ASSISTANTS_WORDS: usize = 2_500;

/// Checks the pages in `folder`.
pub(super) fn check(folder: &Path) -> Result<Outcome> {
    let (mut errors, mut manual, mut book) = (Vec::new(), 0, 0);
    for (page, is_manual) in pages(&read(&folder.join("SUMMARY.md"))?) {
        let text = read(&folder.join(page))?;
        let prose = words_of_prose(&text);
        manual += if is_manual { prose } else { 0 };
        book += prose;
        let (words, limit) = match page {
            "assistants.md" => (text.split_whitespace().count(), ASSISTANTS_WORDS),
            // An alert links to one of its sections, and nobody reads all of them.
            "runbooks.md" => continue,
            _ => (prose, PAGE_WORDS),
        };
        if words > limit {
            errors.push(format!("{page} has {words} words; its limit is {limit}"));
        }
    }
    if manual > MANUAL_WORDS {
        errors.push(format!(
            "the manual has {manual} words; its limit is {MANUAL_WORDS}"
        ));
    }
    Ok(match errors.is_empty() {
        true => Outcome::Passed(format!(
            "{manual} of {MANUAL_WORDS} words in the manual, {book} in the book"
        )),
        false => Outcome::Failed(format!(
            "{}. Move a whole case to another page",
            errors.join(". ")
        )),
    })
}

/// Each page of the summary, and whether it belongs to the manual.
fn pages(summary: &str) -> Vec<(&str, bool)> {
    let mut all = Vec::new();
    for part in summary.split("\n# ") {
        let paths = part
            .split("](")
            .skip(1)
            .filter_map(|rest| rest.split_once(')'));
        all.extend(paths.map(|(path, _)| (path, part.starts_with(MANUAL))));
    }
    all
}

/// Counts the words outside of listings, tables, comments and the targets of links.
fn words_of_prose(page: &str) -> usize {
    let mut text = page.to_owned();
    for (start, end) in [("```", "```"), ("<!--", "-->"), ("](", ")")] {
        text = without(&text, start, end);
    }
    let lines = text
        .lines()
        .filter(|line| !line.trim_start().starts_with('|'));
    let words = lines.flat_map(str::split_whitespace);
    words
        .filter(|word| word.contains(char::is_alphanumeric))
        .count()
}

/// Removes each part from `start` to `end`. A part without an end stays.
fn without(mut text: &str, start: &str, end: &str) -> String {
    let mut kept = String::new();
    while let Some((before, rest)) = text.split_once(start) {
        let Some((_, after)) = rest.split_once(end) else {
            break;
        };
        kept.push_str(before);
        text = after;
    }
    kept + text
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn only_prose_counts() {
        let page = "# One\n\n- Two [three](a/b.md#c).\n\n<!-- no no -->\n```rust\nno();\n```\n\n| no |\n|---|\n\n`four` five";
        assert_eq!(words_of_prose(page), 5);
        assert_eq!(words_of_prose("one <!-- two"), 2);
    }

    #[test]
    fn the_manual_and_each_page_have_a_limit() {
        let folder = tempfile::tempdir().unwrap();
        let check = |part: &str, pages: &[(&str, usize)]| {
            let mut summary = format!("# Summary\n\n# {part}\n\n");
            for (page, words) in pages {
                summary += &format!("- [Page]({page})\n");
                fs::write(folder.path().join(page), "word ".repeat(*words)).unwrap();
            }
            fs::write(folder.path().join("SUMMARY.md"), summary).unwrap();
            matches!(check(folder.path()).unwrap(), Outcome::Passed(_))
        };
        assert!(check(
            "Reference",
            &[("a.md", 1_500), ("runbooks.md", 9_000)]
        ));
        assert!(!check("Reference", &[("a.md", 1_501)]));
        assert!(check("Reference", &[("assistants.md", 2_500)]));
        assert!(!check("Reference", &[("assistants.md", 2_501)]));
        assert!(check("Reference", &[("a.md", 1_001); 25]));
        assert!(check("Manual: Jobs", &[("a.md", 1_000); 25]));
        assert!(!check("Manual: Jobs", &[("a.md", 1_001); 25]));
    }
}
