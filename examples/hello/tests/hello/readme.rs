//! Compares the README with the workspace. `cargo xtask book` compares its code.

use std::fs;
use std::path::Path;

/// Reads a file of the repository.
fn read(file: &str) -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    fs::read_to_string(root.join(file)).unwrap()
}

/// The version of a dependency in a `Cargo.toml`.
fn version<'a>(text: &'a str, name: &str) -> &'a str {
    let start = format!("\n{name} = {{ version = \"");
    let (_, rest) = text.split_once(&start).unwrap();
    rest.split('"').next().unwrap()
}

#[test]
fn the_readme_and_the_quick_start_name_the_required_versions() {
    let (readme, workspace) = (read("README.md"), read("Cargo.toml"));
    let rust = concat!("Rust ", env!("CARGO_PKG_RUST_VERSION"), " or newer");
    assert!(readme.contains(rust), "{rust} is missing");
    let page = read("book/src/quick-start.md");
    for name in ["sqlx", "tokio", "tracing-subscriber"] {
        let (shown, required) = (version(&page, name), version(&workspace, name));
        assert!(required.starts_with(shown), "{name} {required}");
    }
}

#[test]
fn the_pictures_differ_only_in_their_color() {
    let light = read("docs/flow-light.svg");
    assert_eq!(
        light.replace("#1f2328", "#f0f6fc"),
        read("docs/flow-dark.svg")
    );
}
