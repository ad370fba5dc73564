//! The queries use only series, labels and values that the Prometheus exporter renders.

use std::collections::{BTreeMap, BTreeSet};

use metrics::Label;
use metrics_exporter_prometheus::PrometheusBuilder;
use outbox_runtime::telemetry::metrics::{Kind, METRICS, describe};

use super::alerts::finding_codes;
use super::{between, dashboard, panel_queries, rules};

/// Prometheus adds them to each series.
const TARGET_LABELS: [&str; 2] = ["job", "instance"];

/// The labels of each series, and the description of its metric.
struct Rendered(BTreeMap<String, (BTreeSet<String>, &'static str)>);

impl Rendered {
    fn by(exporter: PrometheusBuilder) -> Self {
        let recorder = exporter.build_recorder();
        metrics::with_local_recorder(&recorder, || {
            describe();
            for metric in METRICS {
                let labels = Vec::from_iter(metric.labels.iter().map(|it| Label::new(*it, "x")));
                match metric.kind {
                    Kind::Counter => metrics::counter!(metric.name, labels).increment(1),
                    Kind::Gauge => metrics::gauge!(metric.name, labels).set(1.0),
                    _ => metrics::histogram!(metric.name, labels).record(1.0),
                }
            }
        });
        let text = recorder.handle().render();
        let series = text.lines().filter(|line| line.starts_with("outbox_"));
        let series = series.map(|line| {
            let (name, labels) = line.split_once('{').unwrap();
            let labels = labels.split(',').map(|it| it.split('=').next().unwrap());
            let of_name = METRICS.iter().filter(|it| name.starts_with(it.name));
            let metric = of_name.max_by_key(|it| it.name.len()).unwrap();
            let labels = labels.map(str::to_owned).collect();
            (name.to_owned(), (labels, metric.meaning))
        });
        Self(series.collect())
    }

    /// `shown` are the labels that a summary or a legend takes from the result.
    fn check(&self, query: &str, shown: &[&str]) -> Result<(), String> {
        let is_word = |c: char| c.is_alphanumeric() || c == '_';
        let mut known = BTreeSet::from(TARGET_LABELS);
        for (start, _) in query.match_indices("outbox_") {
            let name = query[start..].split(|c| !is_word(c)).next().unwrap();
            let (labels, meaning) = self.0.get(name).ok_or(format!("no series {name}"))?;
            known.extend(labels.iter().map(String::as_str));
            let Some(matchers) = query[start + name.len()..].strip_prefix('{') else {
                continue;
            };
            for matcher in matchers.split('}').next().unwrap().split(", ") {
                let label = matcher.split(|c| !is_word(c)).next().unwrap();
                if !labels.contains(label) {
                    return Err(format!("{name} has no label {label}"));
                }
                let words = Vec::from_iter(meaning.split([' ', ',', ';', '.']));
                let exists = |value: &str| match label {
                    "service" => value == "$service",
                    "code" => finding_codes().contains(value),
                    _ => words.contains(&value),
                };
                let mut values = between(matcher, "\"", "\"")[0].split('|');
                if let Some(value) = values.find(|value| !exists(value)) {
                    return Err(format!("{name} has no {label} {value}"));
                }
            }
        }
        let lists = [between(query, " by (", ")"), between(query, " on (", ")")].concat();
        let grouped = Vec::from_iter(lists.iter().flat_map(|list| list.split(", ")));
        if let Some(label) = grouped.iter().find(|label| !known.contains(**label)) {
            return Err(format!("no series has the label {label}"));
        }
        match shown.iter().find(|label| !grouped.contains(label)) {
            Some(label) => Err(format!("the result has no label {label}")),
            None => Ok(()),
        }
    }
}

fn with_buckets() -> PrometheusBuilder {
    PrometheusBuilder::new().set_buckets(&[1.0]).unwrap()
}

#[test]
fn the_rules_work_with_and_without_buckets_and_unit_suffixes() {
    let recommended = with_buckets().with_recommended_naming(true);
    for rendered in [PrometheusBuilder::new(), with_buckets(), recommended].map(Rendered::by) {
        for (name, rule) in rules() {
            // Its series come from kube-state-metrics.
            if name == "OutboxReconcileFailed" {
                continue;
            }
            let query = between(&rule, "expr:", "labels:")[0];
            assert!(query.contains("outbox_"), "{name}");
            let shown = between(&rule, "$labels.", " ");
            assert_eq!(rendered.check(query, &shown), Ok(()), "{name}");
        }
    }
}

#[test]
fn the_dashboard_uses_rendered_series_and_its_variables() {
    let rendered = Rendered::by(with_buckets());
    for (query, legend) in panel_queries() {
        let shown = between(&legend, "{{", "}}");
        assert_eq!(rendered.check(&query, &shown), Ok(()), "{query}");
        let selectors = query.matches(r#"{service=~"$service""#).count();
        assert_eq!(selectors, query.matches("outbox_").count(), "{query}");
    }
    let dashboard = dashboard();
    let variables = &dashboard["templating"]["list"];
    assert_eq!(variables[0]["name"], "datasource");
    let services = variables[1]["query"].as_str().unwrap();
    assert_eq!(rendered.check(services, &[]), Ok(()));
    let panels = dashboard["panels"].as_array().unwrap();
    for panel in panels.iter().filter(|panel| panel["type"] != "row") {
        assert_eq!(panel["datasource"]["uid"], "${datasource}", "{panel}");
    }
    let ids = BTreeSet::from_iter(panels.iter().map(|panel| panel["id"].as_u64()));
    assert_eq!(ids.len(), panels.len());
}

#[test]
fn mistakes_in_queries_are_found() {
    let rendered = Rendered::by(with_buckets());
    for (query, error) in [
        ("outbox_relay_published", "no series outbox_relay_published"),
        (r#"outbox_relay_shards{state="dead"}"#, "no label state"),
        (r#"outbox_call_unsettled{state="lost"}"#, "no state lost"),
        (r#"outbox_status_findings{code="dead"}"#, "no code dead"),
        ("max by (saga) (outbox_relay_shards)", "has the label saga"),
        ("max(outbox_relay_shards)", "result has no label service"),
    ] {
        let found = rendered.check(query, &["service"]).unwrap_err();
        assert!(found.contains(error), "{query}: {found}");
    }
}
