//! Runs the program and compares its output with the README.

use std::process::Command;

#[test]
fn the_output_matches_the_readme() {
    let output = Command::new(env!("CARGO_BIN_EXE_ordering"))
        .output()
        .unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{errors}");
    let (_, rest) = include_str!("../README.md")
        .split_once("```text\n")
        .unwrap();
    let (expected, _) = rest.split_once("```").unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stdout), expected);
}
