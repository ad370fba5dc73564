//! Lists of names that rustdoc does not show. They are read from the source code.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use outbox_test_support::released::assert_listed;
use regex_lite::Regex;

/// The path below `folder` and the code of each Rust file: in one line, without comments and unit tests.
fn sources(folder: &str) -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .join(folder);
    let (mut open, mut sources) = (vec![root.clone()], Vec::new());
    while let Some(path) = open.pop() {
        let name = path.strip_prefix(&root).unwrap().display().to_string();
        if path.is_dir() {
            open.extend(path.read_dir().unwrap().map(|file| file.unwrap().path()));
        } else if name.ends_with(".rs") && !name.ends_with("tests.rs") {
            let text = fs::read_to_string(path).unwrap();
            let lines = text.lines().take_while(|line| *line != "mod tests {");
            let code = lines.map(str::trim).filter(|line| !line.starts_with("//"));
            sources.push((name, Vec::from_iter(code).join(" ")));
        }
    }
    sources
}

/// The groups of each match.
fn find<'a, const N: usize>(pattern: &str, code: &'a str) -> Vec<[&'a str; N]> {
    let pattern = Regex::new(pattern).unwrap();
    (pattern.captures_iter(code).map(|found| found.extract().1)).collect()
}

#[test]
fn the_arguments_of_attributes_are_listed() {
    let mut items = BTreeSet::new();
    for (_, code) in sources("outbox-macros/src") {
        let syntax = r#"(\w+): Syntax = Syntax \{ attribute: "(.*?)", keys: (.*?) misplaced:"#;
        for [place, attribute, keys] in find(syntax, &code) {
            let keys = find(r#""(\w+)(?:\\.|[^"])*""#, keys);
            items.extend(
                keys.iter()
                    .map(|[key]| format!("#[{attribute}] {place} {key}")),
            );
        }
        let values = find(r#"custom_keyword!\((\w+)\)|\("(\w+)", \S+\) =>"#, &code);
        items.extend(values.iter().map(|[value]| format!("value {value}")));
        for (kind, array) in [
            ("placeholder", r"const ENVELOPE_FIELDS: .*? = \[(.*?)\]"),
            (
                "on a saga's method",
                r"\[([^\[]*)\] ?\.map\(\|name\| take_one",
            ),
        ] {
            for [names] in find(array, &code) {
                let names = find(r#""(\w+)""#, names);
                items.extend(names.iter().map(|[name]| format!("{kind} {name}")));
            }
        }
    }
    assert_listed("attributes", &items);
}

#[test]
fn the_routes_are_listed() {
    let mut items = BTreeSet::new();
    let console = sources("outbox-console/src").into_iter();
    let console: String = console.map(|(_, code)| code).collect();
    for (file, code) in sources("outbox-console/src") {
        let paths = find(r#"\(Page::\w+, "(.*?)"\)|\("(\S+)", _\) => return"#, &code);
        items.extend(paths.iter().map(|[path]| format!("console /{path}")));
        let page = find(r"^pages/(\w+)|^(change)/", &file);
        let [page] = page.first().unwrap_or(&["*"]);
        let parameters = find(r#"(?:params|form|answer)\)? ?\.[\w:<>]+\( ?"(\w+)""#, &code);
        items.extend(
            parameters
                .iter()
                .map(|[name]| format!("console {page}?{name}")),
        );
        for [name, constant] in find(r#"\.choice\("(\w+)", ([A-Z_]+)\)"#, &code) {
            // The constant of this file comes first: another page may have one of the same name.
            let scope = format!("{code}{console}");
            let [choices] = find(&format!(r"const {constant}: .*? = (.*?);"), &scope)[0];
            let values = find(r#""(.*?)""#, choices);
            items.extend(
                values
                    .iter()
                    .map(|[value]| format!("console {page}?{name}={value}")),
            );
        }
        for [arms] in find(r#"match params\.require\("action"\)(.*?) _ =>"#, &code) {
            let actions = find(r#""(\w+)" (?:=>|\|)"#, arms);
            items.extend(
                actions
                    .iter()
                    .map(|[name]| format!("console change?action={name}")),
            );
        }
    }
    for (owner, folder) in [
        ("console", "outbox-console/src"),
        ("command", "outbox-cli/src"),
        ("runtime", "outbox-runtime/src/axum"),
    ] {
        for (_, code) in sources(folder) {
            let paths = find(r#"\.route\( ?"(.*?)""#, &code);
            items.extend(paths.iter().map(|[path]| format!("{owner} {path}")));
        }
    }
    assert_listed("routes", &items);
}

/// rustdoc would need a build of SeaORM. The lint `unreachable_pub` makes sure that each `pub` is API.
#[test]
fn the_api_of_outbox_sea_orm_is_listed() {
    let mut items = BTreeSet::new();
    for (_, code) in sources("drivers/outbox-sea-orm/src") {
        let heads = r"\b(pub struct [^({;]*|pub (?:async|const|enum|fn|mod|static|trait|type) [^{;]*|impl\b[^{]*|connection_trait!\(\w+\))";
        items.extend(
            find(heads, &code)
                .iter()
                .map(|[head]| head.trim().to_owned()),
        );
        for [owner, members] in find(
            r"(pub use) \w+::\{?(.*?)\}?;|(pub enum \w+) \{(.*?)\}",
            &code,
        ) {
            let members = members
                .split(',')
                .map(str::trim)
                .filter(|one| !one.is_empty());
            items.extend(members.map(|member| format!("{owner}: {member}")));
        }
    }
    let manifest = include_str!("../../../../drivers/outbox-sea-orm/Cargo.toml");
    let features = find(r"(?m)^(\S+) = \[", manifest);
    items.extend(features.iter().map(|[name]| format!("feature {name}")));
    let versions = find(r#"(?m)^sea-orm = .*?"(\d+)"#, manifest);
    items.extend(
        versions
            .iter()
            .map(|[major]| format!("dependency sea-orm {major}")),
    );
    assert_listed("outbox-sea-orm", &items);
}
