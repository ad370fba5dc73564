//! Each argument of an attribute is described, or listed as harmless.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use crate::changes::DANGEROUS;

/// An attribute, its argument, and a release of a pair in `DANGEROUS` that differs in it. An entity's fields have the
/// arguments of an aggregate's.
const DESCRIBED: &[(&str, &str, &str)] = &[
    ("aggregate", "archive", "order_archive"),
    ("aggregate", "children", "notes_one"),
    ("aggregate", "column", "order_version"),
    ("aggregate", "discriminator", "shared_value"),
    ("aggregate", "embed", "price_prefix"),
    ("aggregate", "events", "order_split"),
    ("aggregate", "first_position", "notes_from_one"),
    ("aggregate", "generated", "order_generated"),
    ("aggregate", "id", "order_key"),
    ("aggregate", "json", "order_json"),
    ("aggregate", "key_column", "stock_by_code"),
    ("aggregate", "order_by", "notes_sorted"),
    ("aggregate", "parent", "notes_parent"),
    ("aggregate", "position", "notes_position"),
    ("aggregate", "prefix", "price_prefix"),
    ("aggregate", "read_only", "order_read_only"),
    ("aggregate", "references", "notes_references"),
    ("aggregate", "rename_all", "order_case"),
    ("aggregate", "root", "order_version"),
    ("aggregate", "sequence", "order_sequence"),
    ("aggregate", "skip", "order_skipped"),
    ("aggregate", "table", "order_table"),
    ("aggregate", "type_name", "order_type"),
    ("domain_event", "key", "other_key"),
    ("domain_event", "name", "event_name"),
    ("domain_event", "upcast_from", "no_upcast"),
    ("domain_event", "version", "no_upcast"),
    ("external_call", "name", "call_name"),
    ("external_call", "on_unknown", "call_once"),
    ("idempotent_handler", "after", "call"),
    ("idempotent_handler", "consumer", "other_consumer"),
    ("idempotent_handler", "gap", "stream_gaps"),
    ("idempotent_handler", "key", "key_text"),
    ("idempotent_handler", "number", "stream_gaps"),
    ("idempotent_handler", "of", "stream_of"),
    ("idempotent_handler", "renamed_from", "merged"),
    ("idempotent_handler", "sequence", "stream"),
    ("idempotent_handler", "start", "call_history"),
    ("idempotent_handler", "versions", "v2_only"),
    ("saga", "after_end", "flow_late"),
    ("saga", "consumer", "flow_name"),
    ("saga", "correlate", "flow_id"),
    ("saga", "upcast_from", "parts_v2_shared"),
    ("saga", "version", "flow_no_upcast"),
    ("timeout", "renamed_from", "timeout_pinned"),
    ("value_object", "rename", "labels_renamed"),
    ("value_object", "rename_all", "labels_case"),
    ("value_object", "stored_as", "numbers_moved"),
    ("value_object", "stored_as", "cents_as_text"),
];

const STARTUP: &str = "they turn off a startup check";
const SAME_KEYS: &str = "it changes no stored key";

/// An attribute, its other arguments, and why they need no rule of their own.
const OTHERS: &[(&str, &str, &str)] = &[
    (
        "aggregate",
        "crate require_event stored_copy unique without_tenant",
        "they change only the code",
    ),
    ("aggregate", "unordered", "it turns off a check"),
    ("aggregate", "offset_in_key", SAME_KEYS),
    ("domain_event", "offset_in_key", SAME_KEYS),
    ("idempotent_handler", "offset_in_key", SAME_KEYS),
    ("saga", "offset_in_key", SAME_KEYS),
    ("domain_event", "standalone", STARTUP),
    ("external_call", "without_handler", STARTUP),
    ("saga", "unordered without_methods", STARTUP),
    ("aggregate", "persistence", "the user's SQL is unknown"),
    (
        "domain_event",
        "crate serde",
        "the fields come from each `Deserialize`",
    ),
    (
        "domain_event",
        "transparent",
        "the events that the enum wraps are described",
    ),
    (
        "domain_event",
        "unique_across_tenants",
        "`changes_of_the_app_are_judged` has its rule",
    ),
    (
        "external_call",
        "attempts backoff concurrency crate each max_age per priority queue rate_limit timeout total",
        "they decide only when a request runs",
    ),
    (
        "external_call",
        "unique",
        "its key is stored only in the lanes of waiting jobs",
    ),
    ("external_call", "handler", "it is described as a handler"),
    (
        "job",
        "attempts backoff concurrency crate final_failure handler max_age name own_handler queue rate_limit timeout unique without_tenant",
        "it is described as a call and its handler",
    ),
    (
        "idempotent_handler",
        "crate grouped shared_key timeout",
        "they change no stored key",
    ),
    (
        "idempotent_handler",
        "attempts backoff expires_after final_failure first late max_age",
        "they decide only about future messages",
    ),
    (
        "idempotent_handler",
        "unique_across_tenants without_tenant",
        "`changes_of_the_app_are_judged` has their rules",
    ),
    (
        "saga",
        "crate events overdue_after restartable wait_for_start without_start",
        "they decide only about future messages",
    ),
    (
        "saga",
        "id",
        "the id of a sample is described, with `correlate`",
    ),
    (
        "saga",
        "unique_across_tenants without_tenant",
        "they have the rules of a handler",
    ),
    ("value_object", "check", "the user's function is unknown"),
    (
        "value_object",
        "serde",
        "the fields come from each `Deserialize`",
    ),
    (
        "value_object",
        "children column crate embed id json prefix",
        "they are described in the tables of the aggregate",
    ),
];

/// The source code of all files below `path`.
fn sources(path: &Path) -> String {
    match path.read_dir() {
        Ok(files) => files.map(|file| sources(&file.unwrap().path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap(),
    }
}

/// Each attribute with each of its arguments, from the `Syntax` constants of the macros.
fn arguments(code: &str) -> BTreeSet<(&str, &str)> {
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    let mut found = BTreeSet::new();
    for syntax in code.split("= Syntax {\n    attribute: ").skip(1) {
        let (head, _) = syntax.split_once("misplaced:").unwrap();
        let texts = head.split('"').skip(1).step_by(2);
        let mut names = texts.filter_map(|text| text.split(is_separator).next());
        let attribute = match names.next().unwrap() {
            "entity" => "aggregate",
            other => other,
        };
        found.extend(names.map(|name| (attribute, name)));
    }
    found
}

#[test]
fn each_argument_is_described_or_listed_as_harmless() {
    let macros = Path::new(env!("CARGO_MANIFEST_DIR")).join("../outbox-macros/src");
    let code = sources(&macros).replace("\\\"", "");
    let mut listed = BTreeSet::new();
    for &(attribute, argument, release) in DESCRIBED {
        let is_refused = DANGEROUS
            .iter()
            .any(|pair| [pair.0, pair.1].contains(&release));
        assert!(is_refused, "no dangerous change has `{release}`");
        listed.insert((attribute, argument));
    }
    for &(attribute, arguments, _) in OTHERS {
        listed.extend(arguments.split(' ').map(|one| (attribute, one)));
    }
    assert_eq!(
        Vec::from_iter(arguments(&code).symmetric_difference(&listed)),
        [&("", ""); 0]
    );
}
