//! The verdict for each change between two releases.

use outbox_contracts::Mode;
use outbox_runtime::Tenants;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use sqlx::Sqlite;

use crate::releases::Sent;
use crate::{app, dangers, describe, pool};

/// The old release, the new one, and a part of each finding, with ` & ` between them.
pub const DANGEROUS: &[(&str, &str, &str)] = &[
    (
        "base",
        "key_text",
        "the key changes from `{event.id}:v1` to `{event.id}:v2`",
    ),
    ("base", "key_field", "to `{event.cents}:v1`"),
    ("base", "key_message", "to `{message_id}`"),
    ("base", "display", "gives `P-"),
    ("flag_a", "flag_b", "to `{event.b}`"),
    ("base", "other_consumer", "add `renamed_from = \"book\"`"),
    ("base", "event", "outbox consumers forget book"),
    ("base", "renamed_key", "the key changes"),
    ("two_handlers", "two_consumers", "moves to consumer `mail`"),
    ("two_handlers", "base", "the handler is removed"),
    ("two_consumers", "merged", "merges or splits"),
    ("base", "v2_other_value", "the key changes"),
    ("base", "v2_only", "version 1 is not handled"),
    ("base", "v2_unhandled", "version 2 is not handled"),
    (
        "key_version",
        "key_version_v2",
        "changes `{schema_version}`",
    ),
    ("event", "event_name", "name = \"paid\""),
    ("event", "no_upcast", "loses version 1"),
    ("event", "required", "required field `tip`"),
    ("required", "event", "`tip` is renamed or removed"),
    ("event", "float", "from `i64` to `f64`"),
    ("event", "narrow", "-> restore the type; or"),
    ("flatten", "flatten_field", "`cents` is renamed & `sum`"),
    ("tag", "tag_field", "`method.kind.Card.last4` is & digits"),
    ("tag", "tag_name", "`method.kind` is & `method.type`"),
    ("tag", "tag_variant", "variant `method.kind.Gift`"),
    ("tag", "tag_display", "gives `P-"),
    ("tag_grown", "tag", "from `i64` to `i32`"),
    ("tag_nested", "tag_nested_type", "banks.*.kind.B` changes"),
    ("content", "content_type", "`method.t.Card.c.last4`"),
    ("level", "level_a", "`x:v1` instead of `a:v1`"),
    ("level", "level_b", "`x:v1` instead of `b:v1`"),
    ("level", "level_c", "`x:v1` instead of `c:v1`"),
    ("text", "with_uuid", "from `string` to `uuid`"),
    ("lines", "variant", "variant `lines.*.kind.C` is added"),
    ("variant", "lines", "`lines.*.kind.C` is renamed or removed"),
    ("keyed", "other_key", "the business key changes"),
    ("keyed", "event", "the business key `{id}` is removed"),
    ("no_sample", "no_sample_key", "the business key changes"),
    ("stream", "stream_of", "to `{aggregate_id} #{sequence}`"),
    ("stream", "stream_gaps", "#{event.entry}`"),
    ("stream", "plain", "overwrite newer data"),
    ("plain", "stream_gaps", "`gap = wait` is added"),
    ("call", "call_name", "keep `name = \"send\"`"),
    ("call", "call_answer", "from `i64` to `string`"),
    ("call_once", "call", "changes to `repeat`"),
    ("plain", "call", "from none to `send`"),
    ("event", "call_history", "each past event"),
    ("order", "order_type", "type_name = \"Order\""),
    ("order", "order_table", "table `orders` is renamed"),
    ("order", "order_column", "`sum` instead of `cents`"),
    ("order", "order_id", "an id looks like & `id` changes"),
    ("order_text", "order", "from `TEXT` to `INTEGER`"),
    ("order_null", "order", "from `INTEGER or null`"),
    ("prefs", "prefs_field", "`prefs.lang` is & `prefs.language`"),
    ("order", "order_split", "moves to `Mail`"),
    (
        "labels",
        "labels_case",
        "`Status` loses the label `Open`, `Paid`",
    ),
    ("labels", "labels_renamed", "loses the label `Paid`"),
    ("numbers", "numbers_moved", "`Priority` loses `Urgent = 2`"),
    ("numbers", "numbers_fewer", "loses `Urgent = 2`"),
    ("order_archive", "order", "from `deleted_at` to none"),
    ("order", "order_archive", "from none to `deleted_at`"),
    ("order", "order_case", "instead of `id` & `id` changes"),
    ("order", "order_read_only", "`cents` becomes `read_only`"),
    ("order_read_only", "order", "is no longer `read_only`"),
    ("order", "order_skipped", "`cents` gets `skip`"),
    ("event", "percent", "the former sample"),
    ("order", "order_json", "`cents` changes"),
    ("order", "order_key", "from `id` to `cents`"),
    ("order", "order_version", "`lock` instead of `version`"),
    ("order_generated", "order_sequence", "`generated` to `ids`"),
    ("price", "price_prefix", "`net_cents` instead of"),
    ("cents_as_text", "cents_as_integer", "`TEXT` to `INTEGER`"),
    (
        "done",
        "done_sprint",
        "`Done` in `progress` requires `sprint`",
    ),
    ("done_optional", "done_sprint", "requires `sprint`"),
    ("done_without_data", "done", "`Committed` in & `Done` in"),
    (
        "unpriced",
        "priced",
        "`Done` in `step` requires `price_cents`\n",
    ),
    ("priced_optional", "priced", "requires `price_cents`\n"),
    ("address", "address_zip", "value object requires `to_zip`"),
    ("notes", "order", "table `notes` is renamed"),
    ("notes", "notes_one", "from `list` to `optional`"),
    ("notes_archive", "notes", "`archive` changes"),
    ("notes", "notes_parent", "`owner_id` instead & `parent`"),
    ("notes", "notes_references", "from `id` to `cents`"),
    ("notes_position", "notes", "from `line` to none"),
    ("notes_position", "notes_from_one", "from `0` to `1`"),
    ("stock", "stock_by_code", "`code` & from `sku` to `code`"),
    ("notes_sorted", "notes", "`order_by` changes"),
    ("shared", "shared_value", "to `kind = Public`"),
    ("shared", "shared_swapped", "discriminator & discriminator"),
    ("shared", "shared_fewer", "`kind = private` are removed"),
    ("vin", "vin_required", "required field `is_towed`"),
    ("vin_default", "vin_required", "isTowed & towed & is_towed"),
    ("vin_nested", "vin_nested_default", "may be required"),
    (
        "parts",
        "parts_v2_shared",
        "version 1 of the & `parts.*.sku`",
    ),
    ("flow", "flow_name", "saga `flow` is renamed"),
    ("flow", "flow_id", "from `{event.id}` to `{event.entry}`"),
    ("flow", "flow_field", "`count` is renamed or removed"),
    ("flow", "flow_no_upcast", "loses version 1"),
    ("step", "flow_late", "a method is removed"),
    ("timeout", "timeout_name", "renamed_from = \"late\""),
    ("timeout_pinned", "timeout_name", "timeout `late`"),
];

const HARMLESS: &[(&str, &str)] = &[
    ("base", "rust_names"),
    ("base", "field_pinned"),
    ("base", "newtype"),
    ("base", "fewer_fields"),
    ("base", "options"),
    ("base", "unique"),
    ("base", "renamed"),
    ("renamed", "other_consumer"),
    ("base", "two_handlers"),
    ("base", "two_consumers"),
    ("base", "v2"),
    ("key_version", "v2"),
    ("event", "base"),
    ("event", "optional"),
    ("event", "alias"),
    ("event", "flatten"),
    ("flatten", "event"),
    ("optional", "flatten_optional"),
    ("narrow", "event"),
    ("tag", "tag_grown"),
    ("tag", "tag_open"),
    ("event", "keyed"),
    ("keyed", "keyed_v2"),
    ("plain", "stream"),
    ("call", "call_once"),
    ("order", "order_pinned"),
    ("order", "order_grown"),
    ("order_narrow", "order"),
    ("order", "order_null"),
    ("prefs", "prefs_grown"),
    ("labels", "labels_grown"),
    ("numbers", "numbers_grown"),
    ("order", "order_computed"),
    ("order", "order_cached"),
    ("order_computed", "order"),
    ("order", "order_generated"),
    ("order", "cents_as_integer"),
    ("done", "done_optional"),
    ("done_sprint", "done_optional"),
    ("done", "done_own_column"),
    ("done", "done_sibling"),
    ("unpriced", "priced_optional"),
    ("priced", "priced_optional"),
    ("address_zip", "address"),
    ("address", "address_grown"),
    ("order", "notes"),
    ("notes_one", "notes"),
    ("tasks", "tasks_by_id"),
    ("tasks_by_id", "tasks"),
    ("notes", "notes_position"),
    ("notes", "notes_sorted"),
    ("shared", "shared_renamed"),
    ("shared_fewer", "shared"),
    ("vin", "vin_default"),
    ("flow_vin", "flow_vin_default"),
    ("parts", "parts_v2"),
    ("flow", "flow_options"),
    ("flow", "flow_v2"),
    ("flow", "step"),
    ("flow", "timeout"),
    ("step", "step_renamed"),
    ("timeout", "timeout_pinned"),
];

type Release<'a> = (&'a App<Sqlite>, &'a str);

#[track_caller]
fn assert_verdict(old: Release<'_>, new: Release<'_>, expected: Option<&str>) {
    let folder = tempfile::tempdir().unwrap();
    let run = |(app, release): Release<'_>, mode| describe(app, release, &folder).run(mode);
    run(old, Mode::Write).unwrap();
    let found = dangers(run(new, Mode::Write));
    let parts = Vec::from_iter(expected.iter().flat_map(|parts| parts.split(" & ")));
    let is_right = found.len() == parts.len()
        && found
            .iter()
            .zip(parts)
            .all(|(one, part)| one.to_string().contains(part));
    assert!(is_right, "{} to {}, {expected:?}: {found:#?}", old.1, new.1);
    run(if found.is_empty() { new } else { old }, Mode::Check).unwrap();
}

#[tokio::test]
async fn each_dangerous_change_has_its_findings_and_writes_nothing() {
    let app = app("shop");
    for (old, new, part) in DANGEROUS {
        assert_verdict((&app, old), (&app, new), Some(part));
    }
}

#[tokio::test]
async fn each_harmless_change_is_written() {
    let app = app("shop");
    for (old, new) in HARMLESS {
        assert_verdict((&app, old), (&app, new), None);
    }
}

#[tokio::test]
async fn changes_of_the_app_are_judged() {
    let shop = || app("shop");
    let group = |name| app("store").consumer_options(ConsumerOptions::new().group(name));
    let job = |name, cron| {
        shop().recurring(
            name,
            Cron::new(cron, "UTC").unwrap(),
            Sent { id: 1, entry: 1 },
        )
    };
    let outbox = || Outbox::builder("shop", pool());
    let with = |tenants| App::new(outbox().tenants(tenants).build().unwrap());
    let tenants = || Tenants::header("tenant");
    let separate = || with(tenants().separate_keys());
    let except = || with(tenants().separate_keys_except(["blue"]));
    let prefixed = App::new(outbox().prefix("x_").build().unwrap());
    for (old, new, expected) in [
        (shop(), app("store"), Some("group(\"shop\")")),
        (shop(), group("shop"), None),
        (shop(), prefixed, Some("to `x_*`")),
        (shop(), shop().select_consumers(|_| false), Some("`book`")),
        (shop(), job("a", "@daily"), None),
        (job("a", "@daily"), job("a", "@hourly"), None),
        (job("a", "@daily"), job("b", "@daily"), Some("schedule `a`")),
        (shop(), separate(), Some("separate_keys_except")),
        (shop(), except(), None),
        (except(), separate(), Some("from `blue` to none")),
        (separate(), with(tenants()), None),
        (
            separate(),
            with(tenants().keep_shared_keys()),
            Some("from none to all"),
        ),
        (with(tenants()), with(Tenants::header("x")), Some("header")),
    ] {
        assert_verdict((&old, "base"), (&new, "base"), expected);
    }
    let app = &separate();
    assert_verdict((app, "base"), (app, "unique"), Some("unique_across"));
    assert_verdict((app, "no_tenant"), (app, "base"), Some("without_tenant"));
}
