//! The files in `deploy/` agree with the metrics, the findings of `status`, the runbooks and the command.

mod alerts;
#[cfg(feature = "monitoring")]
mod container;
mod queries;
mod reconcile;
mod slow;

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

const RULES: &str = "deploy/prometheus/alerts.yml";
const RULE_TESTS: &str = "deploy/prometheus/alerts.test.yml";

fn path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(file)
}

fn read(file: &str) -> String {
    fs::read_to_string(path(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

/// Each part of `text` that follows `start`, up to the next `end`.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Vec<&'a str> {
    let parts = text.split(start).skip(1);
    parts.map(|part| part.split(end).next().unwrap()).collect()
}

/// The name of each alert, and the text of its rule.
fn rules() -> Vec<(String, String)> {
    let file = read(RULES);
    let rules = between(&file, "- alert: ", "\n\n").into_iter();
    let rules = rules.map(|rule| rule.split_once('\n').unwrap());
    rules
        .map(|(name, rule)| (name.into(), rule.into()))
        .collect()
}

fn dashboard() -> Value {
    serde_json::from_str(&read("deploy/grafana/dashboard.json")).unwrap()
}

/// Each query of the dashboard, and its legend.
fn panel_queries() -> Vec<(String, String)> {
    let dashboard = dashboard();
    let panels = dashboard["panels"].as_array().unwrap().iter();
    let targets = panels.filter_map(|panel| panel["targets"].as_array());
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let query = |target: &Value| (text(&target["expr"]), text(&target["legendFormat"]));
    targets.flatten().map(query).collect()
}
