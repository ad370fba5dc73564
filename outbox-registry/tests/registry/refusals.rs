//! What the command reports and advises, also for the subjects of version 0.1.23.
#![allow(dead_code, reason = "only the schemas of the types are used")]

use schemars::JsonSchema;
use serde_json::{Value, json};

use crate::mock::Mock;
use crate::{contract, revision, run};

#[derive(JsonSchema)]
struct First {
    order: i64,
    note: Option<String>,
}

#[derive(JsonSchema)]
struct Grown {
    order: i64,
    note: Option<String>,
    coupon: Option<String>,
}

fn done(text: &str) -> (i32, String) {
    (0, format!("paid.v1: {text}\n"))
}

/// The values of `--compatibility` in a text.
fn advised(text: &str) -> Vec<&str> {
    let parts = text.split("`--compatibility ").skip(1);
    parts.map(|part| part.split('`').next().unwrap()).collect()
}

/// Version 0.1.23 has published what each type writes.
fn filled_by_0_1_23(revisions: &[Value], rule: Option<&str>) -> Mock {
    let registry = Mock::start();
    registry.state().versions = Vec::from_iter(revisions.iter().map(|one| one["encode"].clone()));
    registry.state().rule = rule.map(str::to_owned);
    registry
}

#[test]
fn a_refusal_has_the_reason_and_its_advice_works() {
    let (registry, revisions) = (Mock::start(), [revision::<First>(), revision::<Grown>()]);
    assert_eq!(
        registry.publish(contract(&revisions[..1]), ""),
        done("published")
    );
    let grown = contract(&revisions);
    for arguments in ["--dry-run", ""] {
        let (code, text) = registry.publish(&grown, arguments);
        assert!(code == 1 && text.contains("(coupon was added)"), "{text}");
        assert!(
            text.contains("`--compatibility FORWARD` for an added field"),
            "{text}"
        );
    }
    assert_eq!(
        registry.publish(&grown, "--compatibility FORWARD"),
        done("published")
    );
}

#[test]
fn the_given_rule_is_never_advised() {
    let (registry, folder) = (Mock::start(), contract(&[revision::<First>()]));
    registry.state().refusal = Some((409, json!({ "message": "narrowed at /properties/method" })));
    for (rule, others) in [
        ("forward", &["BACKWARD", "NONE"][..]),
        ("FORWARD_TRANSITIVE", &["BACKWARD", "NONE"]),
        ("BACKWARD", &["FORWARD", "NONE"]),
        ("FULL", &["FORWARD", "BACKWARD", "NONE"]),
        ("NONE", &[]),
    ] {
        let (code, text) = registry.publish(&folder, &format!("--compatibility {rule}"));
        assert!(code == 1 && text.contains("/properties/method"), "{text}");
        assert_eq!(advised(&text), others, "{text}");
    }
}

#[test]
fn only_an_invalid_schema_is_blamed() {
    let (registry, folder) = (Mock::start(), contract(&[revision::<First>()]));
    for (error_code, is_blamed) in [(42201, true), (42205, false), (42208, false)] {
        registry.state().refusal = Some((
            422,
            json!({ "error_code": error_code, "message": "the cause" }),
        ));
        let (code, text) = registry.publish(&folder, "");
        assert!(code == 1 && text.contains("the cause"), "{text}");
        assert_eq!(text.contains("`JsonSchema`"), is_blamed, "{text}");
    }
}

#[test]
fn a_schema_of_0_1_23_is_replaced_under_the_usual_rule() {
    let first = [revision::<First>()];
    for arguments in ["", "--compatibility FORWARD"] {
        let (registry, folder) = (filled_by_0_1_23(&first, None), contract(&first));
        assert_eq!(
            registry.publish(&folder, "--dry-run"),
            done("would be published")
        );
        assert_eq!(registry.state().versions.len(), 1);
        assert_eq!(registry.publish(&folder, arguments), done("published"));
        assert_eq!(registry.publish(&folder, arguments), done("unchanged"));
        let state = registry.state();
        assert_eq!(state.versions[1]["required"], json!(["order"]));
        assert_eq!(state.rule, None);
    }
}

#[test]
fn an_unchanged_event_passes_if_the_schema_of_0_1_23_stays() {
    let revisions = [revision::<First>(), revision::<Grown>()];
    let (registry, folder) = (
        filled_by_0_1_23(&revisions, Some("FORWARD")),
        contract(&revisions),
    );
    assert_eq!(
        registry.publish(contract(&revisions[..1]), ""),
        done("unchanged")
    );
    for arguments in ["--dry-run", "", "--compatibility FORWARD"] {
        let (code, text) = registry.publish(&folder, arguments);
        assert!(
            code == 0 && text.starts_with("paid.v1: unchanged, but"),
            "{text}"
        );
        assert!(text.contains("is optional"), "{text}");
        assert_eq!(advised(&text), ["BACKWARD"]);
    }
    registry.state().refusal = Some((500, json!({ "message": "the comparison has failed" })));
    let (code, text) = registry.publish(&folder, "--compatibility BACKWARD");
    assert!(
        code == 0 && text.contains("the comparison has failed"),
        "{text}"
    );
    assert_eq!(advised(&text), ["NONE"]);
    assert_eq!(registry.state().versions.len(), 2);

    let registry = filled_by_0_1_23(&revisions, Some("FORWARD"));
    assert_eq!(
        registry.publish(&folder, "--compatibility BACKWARD"),
        done("published")
    );
    assert_eq!(
        registry.publish(&folder, "--compatibility FORWARD"),
        done("unchanged")
    );
}

#[test]
fn a_change_after_a_schema_of_0_1_23_names_the_rule_that_accepts_it() {
    let revisions = [revision::<First>(), revision::<Grown>()];
    let (registry, folder) = (
        filled_by_0_1_23(&revisions[..1], None),
        contract(&revisions),
    );
    for arguments in ["", "--compatibility FORWARD"] {
        let (code, text) = registry.publish(&folder, arguments);
        assert!(code == 1 && text.contains("0.1.23"), "{text}");
        assert_eq!(advised(&text), ["NONE"]);
    }
    assert_eq!(
        registry.publish(&folder, "--compatibility NONE"),
        done("published")
    );
}

#[test]
fn an_http_registry_uses_only_the_proxy_for_http() {
    let folder = contract(&[revision::<First>()]);
    for (names, no_proxy, is_used) in [
        (&["HTTPS_PROXY"][..], "", false),
        (&["HTTPS_PROXY", "http_proxy"], "", true),
        (&["ALL_PROXY"], "", true),
        (&["HTTP_PROXY"], "example.com,127.0.0.1", false),
    ] {
        let (registry, proxy) = (Mock::start(), Mock::start());
        let variables = names.iter().map(|name| (*name, &*proxy.url));
        let variables = Vec::from_iter(variables.chain([("NO_PROXY", no_proxy)]));
        assert_eq!(
            run(&folder, &["--url", &registry.url], &variables),
            done("published")
        );
        assert_eq!(proxy.state().proxied > 0, is_used, "{names:?}");
        assert_eq!(registry.state().versions.len(), usize::from(!is_used));
    }
}
