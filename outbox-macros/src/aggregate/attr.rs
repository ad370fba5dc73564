//! `#[aggregate(table = "...", events(...))]` on the struct, and `#[aggregate(id)]` and others on its
//! fields.

use proc_macro2::TokenStream;
use syn::{Ident, LitStr, Type};

use crate::attribute::{Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::item::{read_rule, reject_keys};
use crate::runtime_path::RuntimePath;

const SYNTAX: Syntax = Syntax {
    attribute: "aggregate",
    keys: &[
        "table = \"orders\"",
        "type_name = \"Order\"",
        "events(OrderPlaced, OrderPaid)",
        "unique(email)",
        "archive = \"deleted_at\"",
        "rename_all = \"camelCase\"",
        "persistence = custom",
        "require_event",
        "stored_copy",
        "offset_in_key",
        "unordered",
        "without_tenant",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[hints::AGGREGATE, hints::TABLE],
    remedies: &[
        (
            "persistence",
            "write `persistence = custom` for your own SQL, or remove it for generated SQL",
        ),
        (
            "require_event",
            "write `require_event` alone, which accepts each event in `events(...)`",
        ),
        (
            "archive",
            "write a timestamp column, such as `archive = \"deleted_at\"`, or remove `archive` to delete rows",
        ),
    ],
};

pub(super) const FIELD_SYNTAX: Syntax = Syntax {
    attribute: "aggregate",
    keys: &[
        "id",
        "root",
        "json",
        "embed",
        "skip",
        "column = \"total_cents\"",
        "prefix = \"price_\"",
        "read_only",
        "generated",
        "sequence = \"order_ids\"",
        "children = \"order_lines\"",
        "parent = \"order_id\"",
        "references = \"id\"",
        "discriminator(owner_type = \"Order\")",
        "position = \"position\"",
        "first_position = 1",
        "order_by = \"created_at\"",
        "unordered",
        "key_column = \"sku\"",
        "archive = \"deleted_at\"",
    ],
    misplaced: &[
        hints::AGGREGATE_FIELD,
        hints::FIELD,
        hints::COLUMN,
        hints::TABLE,
    ],
    remedies: hints::FIELD_REMEDIES,
};

/// The arguments of the attribute on the struct.
pub(super) struct AggregateAttribute {
    pub(super) table: Option<LitStr>,
    pub(super) type_name: Option<LitStr>,
    pub(super) events: Vec<Type>,
    pub(super) archive: Option<LitStr>,
    /// The fields of each `unique(...)`.
    pub(super) unique: Vec<Vec<Vec<Ident>>>,
    pub(super) rename_all: String,
    pub(super) custom: bool,
    pub(super) requires_event: bool,
    pub(super) has_stored_copy: bool,
    pub(super) is_unordered: bool,
    pub(super) is_without_tenant: bool,
    /// Whether the attribute has `offset_in_key`.
    pub(super) allows_offset: bool,
    pub(super) runtime: RuntimePath,
}

impl AggregateAttribute {
    pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
        let string = |key: &str| arguments.get(key)?.string(diagnostics);
        let custom = arguments
            .get("persistence")
            .is_some_and(|argument| argument.is_custom(diagnostics));
        let table = string("table");
        if let (true, Some(table)) = (custom, &table) {
            diagnostics.error(
                table,
                "`table` has no effect with `persistence = custom`; remove it",
            );
        }
        if custom {
            let reason = "has no effect with `persistence = custom`; remove it";
            reject_keys(
                &arguments,
                &["archive", "unique", "rename_all"],
                reason,
                diagnostics,
            );
        }
        let requires_event = arguments.flag("require_event");
        let events = arguments
            .get("events")
            .map(|argument| argument.events(diagnostics))
            .unwrap_or_default();
        // After an error, the list can be incomplete.
        if events.is_empty() && diagnostics.is_empty() {
            let reason = "needs an event to raise; list it in `events(...)`";
            reject_keys(&arguments, &["require_event"], reason, diagnostics);
        }
        let unique = arguments.all("unique");
        Self {
            table,
            archive: string("archive"),
            unique: unique
                .filter_map(|argument| argument.fields(diagnostics))
                .collect(),
            type_name: string("type_name"),
            events,
            rename_all: read_rule(&arguments, diagnostics),
            custom,
            requires_event: requires_event.is_some(),
            has_stored_copy: arguments.flag("stored_copy").is_some(),
            is_unordered: arguments.flag("unordered").is_some(),
            is_without_tenant: arguments.flag("without_tenant").is_some(),
            allows_offset: arguments.flag("offset_in_key").is_some(),
            runtime: RuntimePath::resolve(string("crate").as_ref(), diagnostics),
        }
    }
}
