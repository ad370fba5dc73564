//! Checks the links into the book from code, messages and alert rules.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::Result;

use crate::tidy::list_files;

/// The beginnings of the paths of what users install.
const PRODUCT: [&str; 3] = ["outbox-", "drivers/", "deploy/"];

/// Reports each link to a page or heading that is not in `targets`.
pub(super) fn check(root: &Path, targets: &BTreeSet<String>) -> Result<Vec<String>> {
    let mut errors = Vec::new();
    for file in list_files(root)? {
        // `lychee` checks the links of Markdown files.
        let is_skipped = file.ends_with(".md") || file.contains("/tests/");
        if is_skipped || !PRODUCT.iter().any(|start| file.starts_with(start)) {
            continue;
        }
        // Pictures and deleted files have no text.
        let text = fs::read_to_string(root.join(&file)).unwrap_or_default();
        for (page, heading) in links(&text) {
            let target = format!("{page}.html{heading}");
            // A redirect does not help a link to the Markdown file.
            if !targets.contains(&target) || !root.join(format!("book/src/{page}.md")).is_file() {
                errors.push(format!("{file}: the book has no {page}.md{heading}"));
            }
        }
    }
    Ok(errors)
}

/// Finds `book/src/page.md` and `page.md#heading`. Returns each page without `.md`, and its `#heading` or nothing.
fn links(text: &str) -> Vec<(String, String)> {
    // In an alert rule, a template ends between the page and the heading.
    let text = text.replace("\" }}#", "#");
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"/-_.#".contains(c));
    let links = words.filter_map(|word| {
        let (path, heading) = word.trim_end_matches('.').split_once(".md")?;
        let is_elsewhere = path.starts_with(['/', '.'])
            || path.starts_with("docs/")
            || path.contains(char::is_uppercase);
        let page = match path.split_once("book/src/") {
            Some((_, page)) => page,
            None if heading.len() > 1 && heading.starts_with('#') && !is_elsewhere => path,
            None => return None,
        };
        (!page.is_empty()).then(|| (page.to_owned(), heading.to_owned()))
    });
    links.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_of_alerts_messages_and_comments_are_found() {
        for (text, page, heading) in [
            (r#"'{{ or $url "book/src/a.md" }}#b-c'"#, "a", "#b-c"),
            ("see `sub/a.md#b` in the book", "sub/a", "#b"),
            ("// See ../book/src/a.md.", "a", ""),
        ] {
            assert_eq!(links(text), [(page.to_owned(), heading.to_owned())]);
        }
    }

    #[test]
    fn other_documents_are_ignored() {
        let text = "https://example.org/a.md#b docs/decisions/a.md#b README.md#b metrics.md";
        assert_eq!(links(text), []);
    }
}
