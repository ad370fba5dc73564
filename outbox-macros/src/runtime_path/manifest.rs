//! Finds the name of the runtime in the user's `Cargo.toml`.
//!
//! It reads only the names of dependencies. A complete parser of TOML would lengthen every cold build.

use std::path::PathBuf;
use std::{env, fs};

const PACKAGE: &str = "outbox-runtime";

/// The name under which the crate that is being compiled depends on the runtime.
pub(super) fn runtime_name() -> Option<String> {
    let folder = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR")?);
    let mut manifests = folder
        .ancestors()
        .filter_map(|folder| fs::read_to_string(folder.join("Cargo.toml")).ok())
        .peekable();
    let package = manifests.peek()?.clone();
    name_in(&package, || {
        manifests.find(|text| text.contains("[workspace"))
    })
}

/// `workspace` reads the manifest of the workspace.
fn name_in(package: &str, workspace: impl FnOnce() -> Option<String>) -> Option<String> {
    let own = dependencies(package, |table| {
        !table.ends_with("build-")
            && (["", "dev-"].contains(&table) || table.starts_with("target."))
    });
    let has = |name: &str| own.iter().any(|(own, _)| own == name);
    let renamed = |(name, settings): &(String, String)| {
        let mut settings = settings.split(['{', ',', '}']);
        let is_runtime = settings.any(|setting| setting.strip_prefix("package=") == Some(PACKAGE));
        (is_runtime && has(name)).then(|| name.replace('-', "_"))
    };
    if has(PACKAGE) || has("outbox_runtime") {
        return None;
    }
    let workspace = workspace().unwrap_or_default();
    let inherited = dependencies(&workspace, |table| table == "workspace.");
    let mut names = own.iter().chain(&inherited).filter_map(renamed);
    // With several versions, `crate = ".."` or `extern crate .. as outbox_runtime` selects one.
    let first = names.next()?;
    names.all(|name| name == first).then_some(first)
}

/// The name and the settings of each entry in the tables `<prefix>dependencies` whose prefix is wanted.
fn dependencies(manifest: &str, is_wanted: impl Fn(&str) -> bool) -> Vec<(String, String)> {
    let dependency = |entry: &String| {
        let (prefix, rest) = entry.split_once("dependencies.")?;
        let (name, settings) = rest.split_once(['.', '='])?;
        is_wanted(prefix).then(|| (name.to_owned(), settings.to_owned()))
    };
    entries(manifest).iter().filter_map(dependency).collect()
}

/// Each entry as `table.key=value`, without comments, spaces and quotes.
fn entries(manifest: &str) -> Vec<String> {
    let mut entries = Vec::new();
    let (mut table, mut entry) = (String::new(), String::new());
    // Inside of a string of several lines, brackets have no meaning.
    let lines = manifest.split("\"\"\"").step_by(2).flat_map(str::lines);
    for line in lines {
        let (mut quote, mut is_escaped) = (None, false);
        for character in line.chars() {
            match (character, quote) {
                _ if std::mem::take(&mut is_escaped) => {}
                ('\\', Some('"')) => is_escaped = true,
                ('#', None) => break,
                ('"' | '\'', None) => quote = Some(character),
                _ if Some(character) == quote => quote = None,
                ('[' | ']' | '{' | '}', Some(_)) | (' ' | '\t', _) => {}
                _ => entry.push(character),
            }
        }
        if entry.matches(['[', '{']).count() > entry.matches([']', '}']).count() {
            continue;
        }
        if entry.starts_with('[') {
            table = format!("{}.", entry.trim_matches(['[', ']']));
        } else if !entry.is_empty() {
            entries.push(format!("{table}{entry}"));
        }
        entry.clear();
    }
    entries
}

#[cfg(test)]
mod tests {
    use super::*;

    const WORKSPACE: &str = "[workspace.dependencies]\nshared = { package = 'outbox-runtime' }";

    fn name(package: &str) -> Option<String> {
        name_in(package, || Some(WORKSPACE.to_owned()))
    }

    #[test]
    fn each_form_of_a_renamed_dependency_is_found() {
        for package in [
            "[dependencies]\nmy-outbox = { version = \"1\", package = \"outbox-runtime\" } # [",
            "[dependencies]\r\nmy-outbox.package = 'outbox-runtime'\r\n",
            "[dev-dependencies.my-outbox]\nversion = '1'\npackage = 'outbox-runtime'",
            "[target.'cfg(unix)'.dependencies]\nmy_outbox = { package = 'outbox-runtime' }",
            "[dependencies]\nmy-outbox = { git = 'a#b', features = [\n'nats',\n], package = 'outbox-runtime' }",
            "[package]\ndescription = \"\"\"\n[\n\"\"\"\nreadme = \"\\\"[\"\n[dependencies]\nmy-outbox.package = 'outbox-runtime'",
        ] {
            assert_eq!(name(package).as_deref(), Some("my_outbox"), "{package}");
        }
        let inherited = name("[dependencies]\nshared.workspace = true");
        assert_eq!(inherited.as_deref(), Some("shared"));
    }

    #[test]
    fn other_entries_keep_the_default() {
        for package in [
            WORKSPACE,
            "[dependencies]\nold = { package = 'outbox-runtime' }\noutbox-runtime = '1'",
            "[dependencies]\nold.package = 'outbox-runtime'\nnew.package = 'outbox-runtime'",
            "[dependencies]\nold.package = 'outbox-runtime'\nshared.workspace = true",
            "[dependencies]\n# old = { package = 'outbox-runtime' }",
            "[dependencies]\nother = { package = 'outbox-runtime-extras' }",
            "[build-dependencies]\nold = { package = 'outbox-runtime' }",
            "[patch.crates-io]\nold = { package = 'outbox-runtime' }",
        ] {
            assert_eq!(name(package), None, "{package}");
        }
    }
}
