//! Checks that the source files exist that the pages for contributors name in backticks.

use std::path::Path;

use anyhow::Result;

use super::{outcome, read};
use crate::report::Outcome;
use crate::tidy::list_files;

/// The beginnings of the paths of these pages.
const PAGES: [&str; 3] = ["ARCHITECTURE.md", "CONTRIBUTING.md", "docs/decisions/"];

pub(super) fn check(root: &Path) -> Result<Outcome> {
    let mut files = list_files(root)?;
    // Git also lists a file whose deletion is not staged.
    files.retain(|file| root.join(file).is_file());
    let (mut pages, mut errors) = (Vec::new(), Vec::new());
    for file in &files {
        if PAGES.iter().any(|start| file.starts_with(start)) {
            let page = root.join(file);
            for path in missing_paths(&read(&page)?, &files) {
                errors.push(format!("{file}: no file `{path}`; correct the path"));
            }
            pages.push(page);
        }
    }
    Ok(outcome(&errors, &pages))
}

/// A page can leave out the first folders of a path, so it only has to match the end of a file's path.
fn missing_paths<'a>(page: &'a str, files: &[String]) -> Vec<&'a str> {
    // Every second part is between backticks.
    (page.split('`').skip(1).step_by(2))
        .filter(|code| code.ends_with(".rs") || code.ends_with(".sql"))
        // These are commands and patterns, such as `store/<database>/dialect.rs`.
        .filter(|code| !code.contains([' ', '<', '*']))
        .filter(|path| !files.iter().any(|file| Path::new(file).ends_with(path)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::missing_paths;

    #[test]
    fn a_moved_file_is_found() {
        let files = ["runtime/src/service/kept.rs".to_owned()];
        let page =
            "`service/kept.rs`, `kept.rs`, `reader/kept.rs`, `ept.rs`, `<database>/a.rs`, a.rs";
        assert_eq!(missing_paths(page, &files), ["reader/kept.rs", "ept.rs"]);
    }
}
