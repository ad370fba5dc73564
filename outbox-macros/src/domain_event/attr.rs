//! `#[domain_event(version = 1, name = "...", key = "...", upcast_from = Old)]`.

use proc_macro2::TokenStream;
use syn::{Item, LitStr, Type};

use crate::attribute::{Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::item::SerdeDerives;
use crate::runtime_path::RuntimePath;

const SYNTAX: Syntax = Syntax {
    attribute: "domain_event",
    keys: &[
        "version = 1",
        "name = \"order.placed\"",
        "key = \"{order_id}:paid\"",
        "offset_in_key",
        "unique_across_tenants",
        "upcast_from = OrderPlacedV1",
        "serde = custom",
        "standalone",
        "transparent",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[hints::EVENT, hints::MESSAGE],
    remedies: &[(
        "serde",
        "write `serde = custom` if you implement serde's traits, or remove it to derive them",
    )],
};

/// The keys that describe what is stored.
const OF_ONE_EVENT: [&str; 8] = [
    "version",
    "name",
    "key",
    "offset_in_key",
    "unique_across_tenants",
    "upcast_from",
    "serde",
    "standalone",
];

/// The arguments of the attribute.
pub(super) struct EventAttribute {
    pub(super) version: Option<u32>,
    pub(super) is_version_missing: bool,
    pub(super) name: Option<LitStr>,
    pub(super) key: Option<LitStr>,
    /// Whether the attribute has `offset_in_key`.
    pub(super) allows_offset: bool,
    pub(super) is_unique_across_tenants: bool,
    pub(super) upcast_from: Option<Type>,
    pub(super) custom_serde: bool,
    pub(super) is_standalone: bool,
    /// Whether the item is an enum whose variants wrap events.
    pub(super) is_transparent: bool,
    pub(super) runtime: RuntimePath,
}

impl EventAttribute {
    pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
        let string = |key: &str| arguments.get(key)?.string(diagnostics);
        let unique = arguments.flag("unique_across_tenants");
        let offset = arguments.flag("offset_in_key");
        let is_transparent = arguments.flag("transparent").is_some();
        if is_transparent {
            if let Some(key) = OF_ONE_EVENT.iter().find_map(|key| arguments.flag(key)) {
                diagnostics.error(key, format!("a transparent enum is not stored itself; write only `#[domain_event(transparent)]` here, and `{key}` on the events that it wraps"));
            }
        } else if let Some(flag) = unique.or(offset).filter(|_| arguments.is_missing("key")) {
            diagnostics.error(
                flag,
                format!("`{flag}` describes a business key; add `key = \"..\"`, or remove it"),
            );
        }
        Self {
            is_transparent,
            is_standalone: arguments.flag("standalone").is_some(),
            is_unique_across_tenants: unique.is_some(),
            version: arguments
                .get("version")
                .and_then(|argument| argument.version(diagnostics)),
            is_version_missing: arguments.is_missing("version"),
            name: string("name"),
            key: string("key"),
            allows_offset: offset.is_some(),
            upcast_from: arguments
                .get("upcast_from")
                .and_then(|argument| argument.ty(diagnostics)),
            custom_serde: arguments.get("serde").is_some_and(|argument| {
                // With these invalid values, a derive would conflict with the user's implementations.
                argument.is_custom(diagnostics)
                    || argument.is_one_of(&["custom", "manual", "false", "none"])
            }),
            runtime: RuntimePath::resolve(string("crate").as_ref(), diagnostics),
        }
    }

    /// The serde derives to add to the item.
    pub(super) fn derives(&self, item: &Item) -> SerdeDerives {
        match item {
            _ if self.custom_serde => SerdeDerives::none(),
            Item::Struct(item) => SerdeDerives::missing(&item.attrs),
            Item::Enum(item) => SerdeDerives::missing(&item.attrs),
            _ => SerdeDerives::none(),
        }
    }
}
