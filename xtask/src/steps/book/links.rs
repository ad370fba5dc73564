//! Checks links between the pages of the built book.
//!
//! `cargo xtask ci` checks the links between all Markdown files with `lychee`. But a link to a file outside of the book,
//! or to a page that `SUMMARY.md` lacks, is broken only here.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};

use anyhow::Result;

/// Pages that mdBook generates from the others.
const GENERATED: [&str; 3] = ["404.html", "print.html", "toc.html"];

/// Finds links to missing pages and headings.
pub(super) fn check(pages: &[PathBuf]) -> Result<Vec<String>> {
    let mut texts = BTreeMap::new();
    for page in pages.iter().filter(|page| is_written(page)) {
        texts.insert(page.clone(), super::read(page)?);
    }
    let mut errors = Vec::new();
    for (page, text) in &texts {
        for link in attributes(content(text), "href") {
            if let Some(reason) = broken(page, link, &texts) {
                errors.push(format!("{}: link to {link}: {reason}", page.display()));
            }
        }
    }
    Ok(errors)
}

/// All places below `folder` to which others can link, as `page` and `page#heading`. A redirect is a page too.
pub(super) fn targets(folder: &Path, pages: &[PathBuf]) -> Result<BTreeSet<String>> {
    let mut targets = BTreeSet::new();
    for page in pages.iter().filter(|page| is_written(page)) {
        let (name, text) = (page.strip_prefix(folder)?.display(), super::read(page)?);
        targets.insert(name.to_string());
        targets.extend(
            attributes(content(&text), "id")
                .iter()
                .map(|id| format!("{name}#{id}")),
        );
    }
    Ok(targets)
}

fn is_written(page: &Path) -> bool {
    !GENERATED.iter().any(|name| page.ends_with(name))
}

fn broken(page: &Path, link: &str, texts: &BTreeMap<PathBuf, String>) -> Option<&'static str> {
    let elsewhere = ["http:", "https:", "mailto:", "//"];
    if elsewhere.iter().any(|start| link.starts_with(start)) {
        return None;
    }
    let (file, heading) = link.split_once('#').unwrap_or((link, ""));
    let target = if file.is_empty() {
        page.to_owned()
    } else {
        flatten(&page.parent().unwrap_or(page).join(file))
    };
    match texts.get(&target) {
        None if target.is_file() => None,
        None => Some("no such page"),
        Some(_) if heading.is_empty() => None,
        Some(text) => {
            let found = attributes(text, "id").contains(&heading);
            (!found).then_some("that page has no such heading")
        }
    }
}

/// The chapter without mdBook's menus.
fn content(page: &str) -> &str {
    let after = page.split_once("<main>").map_or(page, |(_, after)| after);
    after
        .split_once("</main>")
        .map_or(after, |(before, _)| before)
}

/// The values of an attribute. mdBook writes them in double quotes.
fn attributes<'a>(html: &'a str, name: &str) -> Vec<&'a str> {
    let start = format!(" {name}=\"");
    html.match_indices(&start)
        .filter_map(|(at, found)| html.get(at + found.len()..)?.split('"').next())
        .collect()
}

/// Resolves `.` and `..`.
fn flatten(path: &Path) -> PathBuf {
    let mut flat = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir => {
                flat.pop();
            }
            part => flat.push(part),
        }
    }
    flat
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn errors(link: &str) -> Vec<String> {
        let folder = tempfile::tempdir().unwrap();
        let (first, second) = (
            folder.path().join("a.html"),
            folder.path().join("sub/b.html"),
        );
        fs::create_dir(folder.path().join("sub")).unwrap();
        fs::write(&first, "<main><h1 id=\"top\">A</h1></main>").unwrap();
        let page = format!("<a href=\"menu.html\"></a><main><a href=\"{link}\">x</a></main>");
        fs::write(&second, page).unwrap();
        check(&[first, second]).unwrap()
    }

    #[test]
    fn links_to_existing_pages_and_headings_are_accepted() {
        for link in [
            "../a.html",
            "../a.html#top",
            "../sub/b.html",
            "https://example.org/x#y",
        ] {
            assert_eq!(errors(link), [""; 0], "{link}");
        }
    }

    #[test]
    fn a_missing_page_or_heading_is_an_error() {
        assert!(errors("a.html")[0].ends_with("link to a.html: no such page"));
        assert!(errors("../a.html#bottom")[0].ends_with("that page has no such heading"));
        assert!(errors("#nowhere")[0].ends_with("that page has no such heading"));
    }
}
