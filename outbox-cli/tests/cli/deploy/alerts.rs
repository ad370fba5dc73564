//! Each finding has an alert, and each alert has a runbook and a test.

use std::collections::BTreeSet;

use super::{RULE_TESTS, between, read, rules};

/// The codes of the findings of `outbox status`. No type lists them, so they come from the source code.
pub fn finding_codes() -> BTreeSet<String> {
    let is_code =
        |text: &&str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_lowercase() || b == b'_');
    // `status` adds it through a function that it shares with other commands.
    let mut codes = BTreeSet::from(["broker_failed".to_owned()]);
    // Some codes reach their finding through a variable, so each literal of one word counts.
    let rules = read("outbox-runtime/src/operator/inspect/status_findings.rs");
    let rules = rules.split("#[cfg(test)]").next().unwrap();
    codes.extend(rules.split('"').filter(is_code).map(str::to_owned));
    let incidents = read("outbox-runtime/src/coordination/incidents/mod.rs");
    let names = between(&incidents, "fn as_str", "\n    }")[0];
    codes.extend(names.split('"').filter(is_code).map(str::to_owned));
    // An instance reports these with its health.
    for file in ["relay/restore_check.rs", "inbox/external_calls/health.rs"] {
        let source = read(&format!("outbox-runtime/src/{file}"));
        let (_, code) = source.split_once("_code: ").unwrap();
        codes.insert(between(code, "\"", "\"")[0].to_owned());
    }
    let others = read("outbox-cli/src/commands/status.rs")
        + &read("outbox-runtime/src/operator/inspect/finding.rs");
    for start in [
        "Finding::warning(",
        "Finding::critical(",
        "=> Self::warning(",
        "=> Self::critical(",
    ] {
        let findings = others.split(start).skip(1);
        codes.extend(findings.map(|rest| between(rest, "\"", "\"")[0].to_owned()));
    }
    codes
}

#[test]
fn each_finding_of_status_has_an_alert() {
    let rules = rules();
    let covered = rules
        .iter()
        .flat_map(|(_, rule)| between(rule, "finding: ", "\n"));
    assert_eq!(
        BTreeSet::from_iter(covered.map(str::to_owned)),
        finding_codes(),
        "each code needs a rule with the label `finding` in deploy/prometheus/alerts.yml"
    );
}

#[test]
fn each_alert_has_a_runbook_a_test_and_a_row_in_the_book() {
    let runbooks = read("book/src/runbooks.md");
    let headings = between(&runbooks, "\n## ", "\n").into_iter();
    let anchors = Vec::from_iter(headings.map(|it| it.to_lowercase().replace(' ', "-")));
    let (tests, page) = (read(RULE_TESTS), read("book/src/alerts.md"));
    let link = r#"runbook_url: '{{ or $externalLabels.outbox_runbooks "book/src/runbooks.md" }}#"#;
    for (name, rule) in rules() {
        let [anchor] = between(&rule, link, "'")[..] else {
            panic!("{name} needs one link to a runbook");
        };
        assert!(
            anchors.iter().any(|it| it == anchor),
            "{name}: no runbook {anchor}"
        );
        assert!(
            tests.contains(&format!("alertname=\"{name}\"")),
            "{name} has no test"
        );
        let [row] = between(&page, &format!("| `{name}` |"), "\n")[..] else {
            panic!("{name} needs one row in book/src/alerts.md");
        };
        let severity = between(&rule, "severity: ", "\n")[0];
        let duration = between(&rule, "  for: ", "\n").pop().unwrap_or("-");
        assert!(
            row.starts_with(&format!(" {severity} | {duration} |")),
            "{name}:{row}"
        );
        assert!(
            row.contains(&format!("(runbooks.md#{anchor})")),
            "{name}:{row}"
        );
    }
    assert_eq!(page.matches("\n| `Outbox").count(), rules().len());
}
