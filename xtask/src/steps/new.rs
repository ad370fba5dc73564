//! `cargo xtask new`: copies `examples/shop` out of the repository, as the start of a user's service.

use std::fs;
use std::path::{self, Path};

use anyhow::{Context, Result, ensure};

use crate::tidy::list_files;
use crate::workspace::Workspace;

/// The source of our crates in the manifests of the book.
pub(super) const SOURCE: &str = r#"git = "<URL of this repository>""#;

/// The files of a package that work only in this repository.
const LEFT_OUT: [&str; 3] = ["Cargo.toml", "README.md", "tests/tutorial/"];

/// A package of the workspace, and the page that shows its manifest for users.
pub(super) struct Template {
    package: &'static str,
    page: &'static str,
}

pub(super) const SHOP: Template = Template {
    package: "examples/shop/",
    page: "book/src/tutorial/index.md",
};

pub(super) const FOR_ASSISTANTS: Template = Template {
    package: "book/listings/crates/assistants/",
    page: "book/src/assistants.md",
};

/// Runs the task.
pub(crate) fn run(workspace: &Workspace, folder: &Path) -> Result<bool> {
    SHOP.copy(&workspace.root, folder)?;
    let (folder, root) = (folder.display(), workspace.root.display());
    println!("Created {folder}; run `cargo build` there. It uses the crates in {root}.");
    Ok(true)
}

impl Template {
    /// Creates a project in `folder` that depends on the repository in `root`.
    pub(super) fn copy(&self, root: &Path, folder: &Path) -> Result<()> {
        let (root, name) = (&root.canonicalize()?, folder.display());
        ensure!(!folder.exists(), "{name} exists; name a new folder");
        let parent = path::absolute(folder)?.with_file_name("").canonicalize();
        let parent = parent.with_context(|| format!("cannot open the parent folder of {name}"))?;
        ensure!(
            !parent.starts_with(root),
            "{name} is inside the repository; name a folder outside, such as ../my-shop"
        );
        let manifest = manifest(root, &fs::read_to_string(root.join(self.page))?)
            .with_context(|| format!("{} lacks a manifest with {SOURCE}", self.page))?;
        let files = list_files(root)?;
        fs::create_dir(folder).with_context(|| format!("cannot create {name}"))?;
        fs::write(folder.join("Cargo.toml"), manifest)?;
        fs::write(folder.join(".gitignore"), "/mail\n/target\n")?;
        for file in files
            .iter()
            .filter_map(|file| file.strip_prefix(self.package))
        {
            if LEFT_OUT.iter().any(|start| file.starts_with(start)) {
                continue;
            }
            let text = fs::read_to_string(root.join(self.package).join(file))
                .with_context(|| format!("cannot read {}{file}", self.package))?;
            // The book hides the same lines.
            let lines = text.split_inclusive('\n');
            let text = String::from_iter(lines.filter(|line| !line.contains("ANCHOR")));
            let copy = folder.join(file);
            fs::create_dir_all(copy.parent().unwrap_or(folder))?;
            fs::write(copy, text)?;
        }
        Ok(())
    }
}

/// The first manifest of a page, with the paths of our crates.
fn manifest(root: &Path, page: &str) -> Option<String> {
    let (listing, _) = page.split_once("```toml\n")?.1.split_once("```")?;
    let (dependencies, end) = listing.rsplit_once(SOURCE)?;
    let mut manifest = String::new();
    for part in dependencies.split(SOURCE) {
        let name = part.rsplit_once("outbox-")?.1.split([' ', ']']).next()?;
        // A JSON string is also a TOML string.
        let path = serde_json::to_string(&root.join(format!("outbox-{name}"))).ok()?;
        manifest.push_str(&format!("{part}path = {path}"));
    }
    Some(manifest + end)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{process, workspace};

    const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

    #[test]
    fn cargo_reads_each_copy() {
        for template in [SHOP, FOR_ASSISTANTS] {
            let home = tempfile::tempdir().unwrap();
            let folder = home.path().join("my shop");
            template.copy(ROOT.as_ref(), &folder).unwrap();
            let mut cargo = workspace::cargo();
            cargo.args(["metadata", "--no-deps", "--format-version", "1"]);
            let metadata = process::capture(cargo.current_dir(&folder)).unwrap();
            assert!(metadata.contains("/outbox-runtime\""), "{metadata}");
            assert!(!folder.join("tests/tutorial").exists());
        }
    }

    #[test]
    fn only_a_new_folder_outside_of_the_repository_is_accepted() {
        let (root, home) = (Path::new(ROOT), tempfile::tempdir().unwrap());
        let error = |folder: &Path| SHOP.copy(root, folder).unwrap_err().to_string();
        assert!(error(home.path()).ends_with("exists; name a new folder"));
        assert!(error(&home.path().join("a/b")).contains("the parent folder"));
        assert!(error(&root.join("my-shop")).contains("is inside the repository"));
    }
}
