//! The checks with Prometheus' own tool.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use serde_json::json;

use super::{RULE_TESTS, RULES, panel_queries, path, rules};

/// Returns the output. The run must succeed.
fn promtool(command: [&str; 2], file: &Path) -> String {
    let program = env::var_os("OUTBOX_TEST_PROMTOOL").unwrap_or_else(|| "promtool".into());
    let output = Command::new(program)
        .args(command)
        .arg(file)
        .output()
        .unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success(), "{text}");
    text
}

#[test]
#[ignore = "needs promtool"]
fn the_rules_pass_their_unit_tests() {
    let checked = promtool(["check", "rules"], &path(RULES));
    assert!(
        checked.contains(&format!(" {} rules found", rules().len())),
        "{checked}"
    );
    promtool(["test", "rules"], &path(RULE_TESTS));
}

#[test]
#[ignore = "needs promtool"]
fn the_queries_of_the_dashboard_are_valid() {
    let queries = panel_queries();
    let rules = queries.iter().enumerate().map(|(n, (query, _))| {
        let query = query
            .replace("$__rate_interval", "1m")
            .replace("$service", ".+");
        json!({ "record": format!("panel:{n}"), "expr": query })
    });
    // JSON is valid YAML.
    let groups = json!({ "groups": [{ "name": "dashboard", "rules": Vec::from_iter(rules) }] });
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, groups.to_string()).unwrap();
    let checked = promtool(["check", "rules"], file.path());
    assert!(
        checked.contains(&format!(" {} rules found", queries.len())),
        "{checked}"
    );
}
