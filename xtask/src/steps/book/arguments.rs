//! Generates the reference of the attributes' arguments from their doc comments.

use std::path::Path;

use anyhow::{Context, Result, ensure};

/// The beginning of a comment that names the file with the attributes.
const MARKER: &str = "<!-- the rest is generated from ";

/// Returns the page with the current arguments, if it has the marker.
pub(super) fn copy(root: &Path, page: &str) -> Result<String> {
    let Some((above, below)) = page.split_once(MARKER) else {
        return Ok(page.to_owned());
    };
    let (file, _) = below
        .split_once(" -->")
        .with_context(|| format!("`{MARKER}` has no `-->`"))?;
    let sections = sections(&super::read(&root.join(file))?)?;
    ensure!(!sections.is_empty(), "{file} has no attributes");
    Ok(format!("{above}{MARKER}{file} -->\n{sections}"))
}

/// A section for each attribute.
fn sections(source: &str) -> Result<String> {
    let mut sections = String::new();
    for item in source.split("\n\n") {
        let Some((comment, function)) = item.split_once("#[proc_macro_attribute]\npub fn ") else {
            continue;
        };
        let name = function.split('(').next().unwrap_or_default();
        let text = arguments(comment)
            .with_context(|| format!("the doc comment of `{name}` has no example"))?;
        sections.push_str(&format!("\n## `#[{name}]`\n\n{text}\n"));
    }
    Ok(sections)
}

/// The part of a doc comment after its first example. If it has tables, it ends with the last one.
fn arguments(comment: &str) -> Option<String> {
    let lines = comment.split("/// ```").nth(2)?.lines();
    let mut lines = Vec::from_iter(lines.map(|line| line.trim_start_matches('/').trim()));
    if let Some(last) = lines.iter().rposition(|line| line.starts_with('|')) {
        lines.truncate(last + 1);
    }
    // All attributes have this row, so the page's introduction explains it.
    lines.retain(|line| !line.starts_with("| `crate = "));
    let text = lines.join("\n").replace("\n# ", "\n### ");
    Some(text.trim().replace("](macro@", "](#"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn attribute(comment: &str) -> Result<String> {
        let comment = comment.replace('\n', "\n/// ");
        sections(&format!(
            "use a;\n\n/// {comment}\n#[proc_macro_attribute]\npub fn saga() {{}}\n"
        ))
    }

    #[test]
    fn a_section_has_the_tables_without_the_example() {
        let comment =
            "A.\n```\n# code\n```\n\n# Keys\n\n| [b](macro@b) |\n| `crate = c` |\n\nMore.";
        let section = "\n## `#[saga]`\n\n### Keys\n\n| [b](#b) |\n";
        assert_eq!(attribute(comment).unwrap(), section);
    }

    #[test]
    fn a_section_without_tables_has_the_text_after_the_example() {
        let section = attribute("A.\n```\ncode\n```\n\nMore.").unwrap();
        assert_eq!(section, "\n## `#[saga]`\n\nMore.\n");
        assert!(attribute("A.").is_err());
    }
}
