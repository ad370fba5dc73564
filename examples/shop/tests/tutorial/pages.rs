//! The files and the commands on the pages.

use std::fs;
use std::path::Path;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

pub struct Page {
    pub name: String,
    pub text: String,
}

pub fn all() -> Vec<Page> {
    let read = |name: &str| fs::read_to_string(format!("{ROOT}/book/src/{name}.md")).unwrap();
    let summary = read("SUMMARY");
    let pages = between(&summary, "(tutorial/", ".md)").map(|name| Page {
        name: name.to_owned(),
        text: read(&format!("tutorial/{name}")),
    });
    pages.collect()
}

impl Page {
    /// Each command with its expected output. After a `\`, the command continues on the next line.
    pub fn commands(&self) -> impl Iterator<Item = (&str, &str)> {
        between(&self.text, "```console", "\n```")
            .flat_map(|block| block.split("\n$ ").skip(1))
            .map(|text| {
                let mut ends = text.match_indices('\n').map(|(at, _)| at);
                let end = ends.find(|&at| !text.split_at(at).0.ends_with('\\'));
                let (command, output) = text.split_at(end.unwrap_or(text.len()));
                (command, output.strip_prefix('\n').unwrap_or(output))
            })
    }

    pub fn write_files(&self, project: &Path) {
        for manifest in between(&self.text, "```toml\n", "```") {
            let mut manifest = manifest.to_owned();
            for name in ["outbox-contracts", "outbox-runtime"] {
                let git = format!(r#"{name} = {{ git = "<URL of this repository>""#);
                manifest = manifest.replace(&git, &format!("{name} = {{ path = '{ROOT}/{name}'"));
            }
            fs::write(project.join("Cargo.toml"), manifest).unwrap();
        }
        for listing in between(&self.text, "<!-- copied from ", "\n```\n") {
            let (source, block) = listing.split_once(" -->\n").unwrap();
            let step = format!("book/listings/tutorial/{}/", self.name);
            let name = source
                .strip_prefix(&step)
                .or(source.strip_prefix("examples/shop/"));
            let file = project.join(name.unwrap());
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, block.split_once('\n').unwrap().1).unwrap();
        }
    }
}

fn between<'a>(text: &'a str, start: &'a str, end: &'a str) -> impl Iterator<Item = &'a str> {
    text.split(start)
        .skip(1)
        .map(move |rest| rest.split_once(end).unwrap().0)
}

/// In `expected`, `…` stands for any text.
pub fn matches(expected: &str, output: &str) -> bool {
    let Some((start, rest)) = expected.split_once('…') else {
        return expected == output;
    };
    output.strip_prefix(start).is_some_and(|output| {
        (0..=output.len())
            .filter_map(|at| output.get(at..))
            .any(|end| matches(rest, end))
    })
}
