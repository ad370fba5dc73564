//! Runs the program and compares its output with the README.

mod database;

use std::process::Command;

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_output_matches_the_readme() {
    let url = database::create().await;
    let mut program = Command::new(env!("CARGO_BIN_EXE_tenants"));
    let output = program.env("DATABASE_URL", url.as_str()).output().unwrap();
    let log = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{log}");
    let printed = String::from_utf8_lossy(&output.stdout);
    let mut lines = Vec::from_iter(printed.lines());
    lines.sort_unstable();
    let expected = format!("```text\n{}\n```", lines.join("\n"));
    assert!(
        include_str!("../README.md").contains(&expected),
        "{printed}"
    );
}
