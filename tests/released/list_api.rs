//! Prints the public API in a JSON file of rustdoc, one item in each line.
//!
//! The lines leave out what programs can't depend on, so that moving a type to another private module changes none.

use std::collections::{BTreeSet, HashSet};
use std::{env, fs};

use anyhow::{Context, Result};
use serde_json::Value;

/// Traits that programs can't name on stable Rust.
const UNSTABLE: [&str; 4] = [
    "Freeze",
    "StructuralPartialEq",
    "TrivialClone",
    "UnsafeUnpin",
];

fn main() -> Result<()> {
    let file = env::args_os().nth(1).context("usage: list_api FILE")?;
    fs::write(&file, without_private_module(&fs::read(&file)?)?)?;
    let api = public_api::Builder::from_rustdoc_json(file)
        .omit_blanket_impls(true)
        .sorted(false)
        .build()
        .context(
            "this version of `public-api` may not fit the compiler; change it in Cargo.toml",
        )?;
    let items = Vec::from_iter(api.items().map(|item| (item, item.to_string())));
    let modules: HashSet<_> = (items.iter())
        .filter_map(|(_, line)| line.strip_prefix("pub mod "))
        .collect();
    let trait_impls: HashSet<_> = (items.iter())
        .filter(|(_, line)| line.starts_with("impl") && line.contains(" for "))
        .map(|(item, _)| Some(item.id()))
        .collect();
    let lines: BTreeSet<_> = (items.iter())
        // The trait defines these signatures.
        .filter(|(item, line)| !(trait_impls.contains(&item.parent_id()) && line.contains(" fn ")))
        .filter(|(_, line)| is_promised(line))
        .map(|(_, line)| with_public_paths(without_private_supertraits(line), &modules))
        .collect();
    lines.iter().for_each(|line| println!("{line}"));
    Ok(())
}

/// Empties the module that only generated code uses. Other hidden items are API, such as deprecated names.
fn without_private_module(json: &[u8]) -> Result<Vec<u8>> {
    let mut json: Value = serde_json::from_slice(json)?;
    let index = json["index"].as_object_mut().context("no index")?;
    for module in index.values_mut().filter(|one| one["name"] == "__private") {
        module["inner"]["module"]["items"] = Value::Array(Vec::new());
    }
    Ok(serde_json::to_vec(&json)?)
}

fn is_promised(line: &str) -> bool {
    let is_unstable = (UNSTABLE.iter()).any(|name| line.contains(&format!("::{name} for ")));
    let name = line.split(['(', '=']).next().unwrap_or_default();
    let is_private =
        line.starts_with("pub ") && name.replace("::__private::", "::").contains("::__");
    !is_unstable && !is_private && !line.contains(" !core::")
}

/// Programs can't implement `Backend`, so its supertraits can change.
fn without_private_supertraits(line: &str) -> &str {
    match line.split_once(": ") {
        Some((name, _)) if name.starts_with("pub trait ") && name.ends_with("::Backend") => name,
        _ => line,
    }
}

/// Shortens each path to its crate and its name, unless it is in one of the public `modules` of this crate.
fn with_public_paths(line: &str, modules: &HashSet<&str>) -> String {
    let shorten = |word: &str| {
        // rustdoc names the crate that defines a type, and programs write `std::io::Error`.
        let word = &word.replace("core::io::", "std::io::");
        let parts = Vec::from_iter(word.split("::"));
        let is_module = |part: &&&str| part.starts_with(|c: char| c.is_lowercase() || c == '_');
        let depth = parts[..parts.len() - 1]
            .iter()
            .take_while(is_module)
            .count();
        match depth < 2 || modules.contains(&*parts[..depth].join("::")) {
            true => word.to_owned(),
            false => [&parts[..1], &parts[depth..]].concat().join("::"),
        }
    };
    let ends_path = |c: char| !c.is_alphanumeric() && c != '_' && c != ':';
    line.split_inclusive(ends_path).map(shorten).collect()
}
