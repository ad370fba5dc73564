//! Hints for aggregates, entities and value objects.

use super::Hints;

pub(crate) const AGGREGATE: Hints = &[
    ("id", "write `#[aggregate(id)]` on the field"),
    ("root", "write `#[aggregate(root)]` on the field"),
    ("json", "write `#[aggregate(json)]` on the field"),
    (
        "children",
        "write `#[aggregate(children = \"...\")]` on the field",
    ),
    ("read_only", "write `#[aggregate(read_only)]` on the field"),
    ("generated", "write `#[aggregate(generated)]` on the id"),
    (
        "sequence",
        "write `#[aggregate(sequence = \"...\")]` on the id",
    ),
    ("skip", "write `#[aggregate(skip)]` on the field"),
    ("embed", "write `#[aggregate(embed)]` on the field"),
    (
        "column",
        "write `#[aggregate(column = \"...\")]` on the field",
    ),
    (
        "prefix",
        "write `#[aggregate(embed, prefix = \"...\")]` on the field",
    ),
    (
        "name",
        "write `type_name = \"...\"` to set the aggregate's type in envelopes",
    ),
    (
        "version",
        "the field of type `AggregateRoot` holds the version",
    ),
    ("table_name collection", "write `table = \"orders\"`"),
    (
        "schema schema_name",
        "write the schema before the table: `table = \"shop.orders\"`",
    ),
    (
        "type aggregate_type rename renamed_from",
        "`type_name = \"...\"` sets the stored name of the type, and `table = \"...\"` that of the table",
    ),
    (
        "primary_key pk key identifier id_column",
        "write `#[aggregate(id)]` on the field",
    ),
    (
        "version_column lock_version optimistic_lock optimistic_locking",
        "each save checks the version; to rename its column, write `#[aggregate(column = \"...\")]` on the root",
    ),
    (
        "lock locking pessimistic",
        "load the aggregate with `uow.get_for_update` to lock it",
    ),
    (
        "soft_delete deleted_at paranoid",
        "write `archive = \"deleted_at\"` to keep removed rows",
    ),
    (
        "has_many has_one entities",
        "write `#[aggregate(children = \"...\")]` on the field with the children",
    ),
    (
        "belongs_to parent",
        "store the id of the other aggregate in a field, or make this struct an `#[entity]` among its `children`",
    ),
    (
        "discriminator",
        "write it after `children = \"...\"`, on the field whose table is shared; each aggregate needs a table or a view of its own",
    ),
    (
        "references position first_position order_by key_column",
        "write it after `children = \"...\"`, on the field with the children",
    ),
    (
        "clone cloneable copy",
        "write `stored_copy` to copy an aggregate without its events",
    ),
    (
        "derive derives",
        "write `#[derive(Debug, PartialEq)]` below the attribute; `stored_copy` replaces `Clone`",
    ),
    (
        "repository store custom",
        "write `persistence = custom`, and implement `CustomPersistence`",
    ),
    (
        "snapshot snapshot_every event_sourced event_sourcing",
        "an aggregate is loaded from its table, not from its events; remove this key",
    ),
    (
        "command commands handles",
        "write a method, and call it from a request or an `#[idempotent_handler]`",
    ),
    (
        "must_raise event_required events_required strict",
        "write `require_event` to refuse a change without an event",
    ),
];

pub(crate) const AGGREGATE_FIELD: Hints = &[
    (
        "table",
        "write `#[aggregate(table = \"...\")]` on the struct, or `children = \"...\"` for a table of children",
    ),
    (
        "type_name",
        "write `#[aggregate(type_name = \"...\")]` on the struct",
    ),
    ("events", "write `#[aggregate(events(...))]` on the struct"),
    (
        "persistence",
        "write `#[aggregate(persistence = custom)]` on the struct",
    ),
    (
        "crate",
        "write `#[aggregate(crate = \"...\")]` on the struct",
    ),
    (
        "unique",
        "write `#[aggregate(unique(this_field))]` on the struct",
    ),
    (
        "rename_all",
        "write it on the struct, or `column = \"...\"` for one column",
    ),
    ("rename", "write `column = \"...\"` to rename the column"),
    (
        "require_event stored_copy offset_in_key without_tenant",
        "write it in `#[aggregate(...)]` on the struct",
    ),
    (
        "version lock_version concurrency_token",
        "the root holds the version; remove this field, and write `column = \"...\"` on the `AggregateRoot` if its column is not `version`",
    ),
];

pub(crate) const ENTITY: Hints = &[
    (
        "table",
        "write `#[aggregate(children = \"...\")]` on the aggregate's field",
    ),
    (
        "parent",
        "write `#[aggregate(children = \"...\", parent = \"...\")]` on the aggregate's field",
    ),
    (
        "events",
        "only an aggregate raises events; write `events(...)` in its attribute",
    ),
    (
        "archive discriminator references position first_position order_by key_column unordered",
        "write it after `children = \"...\"`, on the field that contains the entity",
    ),
    ("id", "write `#[entity(id)]` on the field"),
    ("generated", "write `#[entity(generated)]` on the id"),
    (
        "sequence",
        "write `#[entity(sequence = \"...\")]` on the id",
    ),
    (
        "table_name belongs_to foreign_key aggregate",
        "write `#[aggregate(children = \"...\", parent = \"...\")]` on the aggregate's field",
    ),
    ("primary_key pk key", "write `#[entity(id)]` on the field"),
    (
        "soft_delete",
        "write `archive = \"deleted_at\"` on the field that contains the entity",
    ),
    (
        "require_event stored_copy without_tenant",
        "write it in the aggregate's attribute, which also covers its entities",
    ),
    (
        "version",
        "the version of the aggregate also protects its entities; remove this key",
    ),
    ("unique", "create a unique index in your migration"),
];

pub(crate) const ENTITY_FIELD: Hints = &[
    (
        "root",
        "only an aggregate has a root; its version also protects the entity",
    ),
    (
        "rename_all",
        "write it on the struct, or `column = \"...\"` for one column",
    ),
    ("rename", "write `column = \"...\"` to rename the column"),
    ("unique", "create a unique index in your migration"),
];

pub(crate) const VALUE_OBJECT: Hints = &[
    (
        "prefix",
        "write `#[aggregate(embed, prefix = \"...\")]` on the aggregate's field",
    ),
    (
        "table",
        "a value object is stored in the table of its aggregate, or in the one of `#[aggregate(children = \"...\")]`",
    ),
    ("json", "write `#[value_object(json)]` on a field"),
    (
        "column",
        "write `#[value_object(column = \"...\")]` on a field",
    ),
    (
        "discriminator",
        "for children in a shared table, write it after `children = \"...\"` on the aggregate's field; an enum stores its variant in the column of the field that contains it",
    ),
    (
        "references position first_position order_by key_column unordered archive",
        "write it after `children = \"...\"`, on the aggregate's field",
    ),
    (
        "tag content untagged",
        "an enum stores its variant in the column of the field that contains it; name that column with `#[aggregate(column = \"kind\")]` on the field, and add `embed` for an enum with data",
    ),
    (
        "transparent newtype",
        "a struct with one unnamed field is already one column; remove this key",
    ),
    (
        "repr as sql_type",
        "write `stored_as = i32` to store an enum or a newtype as an integer; without it, an enum is stored as text",
    ),
    (
        "type_name pg_enum",
        "an enum fits a text column and an enum type of PostgreSQL without its name; remove this key",
    ),
    (
        "embed embedded flatten",
        "write `#[aggregate(embed)]` on the aggregate's field",
    ),
    (
        "validate validator validation invariant rule",
        "write `check = Self::check`, with `fn check(&self) -> Result<(), E>`",
    ),
    (
        "try_from into",
        "write the column's type, such as `stored_as = i32`, on a newtype; a load then calls its `TryFrom`",
    ),
    ("primary_key composite key", "write `id` for a composite id"),
    (
        "list collection",
        "write `children` on a newtype around a list",
    ),
    (
        "rename",
        "write `#[value_object(rename = \"...\")]` on a variant, or `rename_all` here",
    ),
];

const NOT_GENERATED: &str = "the database can't generate a part of a composite id; remove the key, and create the id in your program";

pub(crate) const VALUE_OBJECT_FIELD: Hints = &[
    ("generated", NOT_GENERATED),
    ("sequence", NOT_GENERATED),
    ("skip", "all fields of a value object are stored"),
    (
        "check validate",
        "write `check = Self::check` in the attribute of the value object, or give the field a type with its own `check`",
    ),
    (
        "id",
        "a value object has no id; write `#[entity]` on the struct",
    ),
    (
        "read_only",
        "all fields of a value object are written; write it on the field of an aggregate or an entity",
    ),
    (
        "children",
        "only an aggregate or an entity can have children; write `json` to store a list in one column",
    ),
    (
        "rename_all",
        "write it on the struct, or `column = \"...\"` for one column",
    ),
    ("rename", "write `column = \"...\"` to rename the column"),
];

pub(crate) const VARIANT: Hints = &[
    (
        "name label string_value db_rename",
        "write `rename = \"...\"` to set the stored label",
    ),
    (
        "value num_value discriminant",
        "write `rename = \"...\"` for a label, or `Paid = 2` with `stored_as = i32` on the enum for an integer",
    ),
    (
        "other default alias",
        "each stored label needs its own variant; add one, or update the rows in a migration",
    ),
];

/// For aggregates, entities and their fields.
pub(crate) const TABLE: Hints = &[
    (
        "tenant tenants tenant_id tenant_column multi_tenant",
        "declare tenants with `OutboxBuilder::tenants`, and put the tenant into a composite id: a `#[value_object(id)]` in a field with `#[aggregate(id, embed)]`",
    ),
    (
        "index indexed indexes",
        "create the index in your migration; `unique(...)` on an aggregate generates a key for `find_by`",
    ),
    (
        "timestamps created_at updated_at auto_now",
        "set a field to `uow.now()`, or write `read_only` on a field whose column the database fills",
    ),
];

/// For the fields of aggregates and entities.
pub(crate) const FIELD: Hints = &[
    ("primary_key pk key identifier", "write `id`"),
    (
        "auto_increment autoincrement identity serial",
        "write `generated`, and take new ids from `uow.next_id`",
    ),
    (
        "ignore transient not_mapped",
        "write `skip` for a field without a column",
    ),
    (
        "skip_insertion computed",
        "write `read_only` for a column that is loaded and never written",
    ),
    (
        "has_many has_one one_to_many member",
        "write `children = \"...\"` with the table of the children",
    ),
    (
        "foreign_key join_column belongs_to",
        "write `parent = \"...\"` after `children`; the id of another aggregate is a plain field",
    ),
    (
        "order sort sort_by",
        "write `order_by = \"...\"` to sort loaded children, or `position = \"...\"` to store their order",
    ),
    (
        "cascade on_delete lazy eager",
        "children are always loaded, saved and removed with their aggregate; for another life cycle, make them aggregates",
    ),
    (
        "soft_delete deleted_at",
        "write `archive = \"deleted_at\"` on the aggregate's struct, or after `children`",
    ),
    (
        "default default_value",
        "set the value in your constructor; `read_only` lets the database fill the column, and `skip` is for a field without one",
    ),
];

/// For each stored field.
pub(crate) const COLUMN: Hints = &[
    (
        "name column_name",
        "write `column = \"...\"` to rename the column",
    ),
    (
        "flatten embedded",
        "write `embed`, with `prefix = \"\"` for columns without a prefix",
    ),
    ("jsonb", "write `json`, which also fits a `jsonb` column"),
    (
        "nullable optional",
        "an `Option` is a nullable column; remove this key",
    ),
    (
        "type sql_type column_type with try_from serialize_as deserialize_as",
        "the field's type decides how it is stored; use a `#[value_object]` newtype or enum, or write `json`",
    ),
    (
        "stored_as repr",
        "write `#[value_object(stored_as = i32)]` on the enum or newtype that is the field's type",
    ),
    (
        "encrypt encrypted personal pii",
        "use the type `Personal<T>` of the crate `outbox-personal-data`",
    ),
];

/// For invalid values on a stored field.
pub(crate) const FIELD_REMEDIES: Hints = &[
    (
        "id root",
        "remove the value; `column = \"...\"` renames the column",
    ),
    (
        "embed",
        "write `embed` alone; `prefix = \"...\"` sets the prefix of its columns",
    ),
    (
        "generated",
        "write `generated` alone for an identity or serial column, or remove it and create ids such as UUIDs in your program",
    ),
    (
        "skip",
        "write `skip` alone for a field without a column, or `read_only` for one that is only loaded",
    ),
    (
        "first_position",
        "write `first_position = 1`, or remove it to count from 0",
    ),
    (
        "archive",
        "write a timestamp column, such as `archive = \"deleted_at\"`, or remove `archive` to delete rows",
    ),
];
