//! Copies the documentation of the attributes, so that its examples run as tests of this package.

use std::error::Error;
use std::{env, fs};

const SOURCE: &str = "../../outbox-macros/src/lib.rs";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={SOURCE}");
    let source = fs::read_to_string(SOURCE)?;
    // Code becomes empty lines, so a test has the line number of its example.
    let lines = source.lines().map(|line| {
        let comment = line.strip_prefix("///").or(line.strip_prefix("//!"));
        comment.unwrap_or_default()
    });
    let page = Vec::from_iter(lines).join("\n");
    Ok(fs::write(env::var("OUT_DIR")? + "/attributes.md", page)?)
}
