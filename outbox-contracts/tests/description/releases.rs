//! Each module is one release of a small service.
#![allow(dead_code)]

use std::fmt;

use outbox_runtime::prelude::*;
use serde::{Deserialize, Serialize};
use sqlx::Sqlite;
use uuid::Uuid;

typed_id! { pub struct Id(i64); }

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Prefixed(i64);

impl fmt::Display for Prefixed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "P-{}", self.0)
    }
}

macro_rules! releases {
    ($($name:ident { $($items:tt)* })*) => { $(pub mod $name { use super::*; $($items)* })* };
}

macro_rules! data {
    ($($item:item)*) => { $(#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)] $item)* };
}

macro_rules! paid {
    () => { paid!({ pub id: i64, pub cents: i64 }); };
    ($fields:tt $($arguments:tt)*) => {
        #[domain_event(version = 1, name = "paid" $($arguments)*)]
        pub struct Paid $fields
    };
}

macro_rules! paid_v2 {
    ($source:ident $($arguments:tt)*) => {
        #[domain_event(version = 2, name = "paid", upcast_from = Paid $($arguments)*)]
        pub struct PaidV2 { payment: i64 }

        impl From<Paid> for PaidV2 {
            fn from(old: Paid) -> Self { Self { payment: old.$source } }
        }
    };
}

macro_rules! on {
    ($event:ty, $consumer:tt, $key:tt $($arguments:tt)*) => { on!(@handle, $event, $consumer, $key $($arguments)*); };
    (@$function:ident, $event:ty, $consumer:tt, $key:tt $($arguments:tt)*) => {
        #[idempotent_handler(consumer = $consumer, key = $key $($arguments)*)]
        async fn $function(_: Envelope<$event>, _: &mut UnitOfWork<'_, Sqlite>) -> Result<()> { Ok(()) }
    };
}

/// An event with the handler of `base`.
macro_rules! base {
    ($($event:tt)*) => { paid!($($event)*); on!(Paid, "book", "{event.id}:v1"); };
}

macro_rules! call {
    ($name:tt -> $answer:ty, $consumer:tt $($arguments:tt)*) => {
        #[external_call(name = $name, on_unknown = repeat)]
        async fn send(_: &Sent, _: &Call) -> Result<$answer, CallError> { Ok(Default::default()) }
        on!(@record, Sent, $consumer, "{message_id}", after = send $($arguments)*);
    };
}

macro_rules! order {
    ($name:ident($($arguments:tt)*) $id:ty, $($fields:tt)*) => {
        #[aggregate($($arguments)*)]
        pub struct $name { #[aggregate(id)] id: $id, root: AggregateRoot, $($fields)* }
    };
}

macro_rules! flow {
    (($($state:tt)*) $fields:tt ($($arguments:tt)*) $($methods:tt)*) => {
        #[saga(id = i64, $($state)*)]
        #[derive(Default)]
        pub struct Flow $fields

        #[saga($($arguments)*)]
        impl Flow {
            fn start(_: &Sent, _: &mut SagaContext<Self>) -> Self { Self::default() }
            $($methods)*
        }
    };
    ($($methods:tt)*) => { flow!(() { count: i64 } (consumer = "flow", correlate = id) $($methods)*); };
}

/// An event with a tagged enum, whose variant `Card` has these fields.
macro_rules! method {
    (($($serde:tt)*) $card:tt $($variants:tt)*) => { method!(i64, ($($serde)*) $card $($variants)*); };
    ($id:ident, ($($serde:tt)*) $card:tt $($variants:tt)*) => {
        data!(#[serde($($serde)*)] enum Method { Cash, Card $card, Split { parts: Vec<Method> }, $($variants)* });
        paid!({ id: $id, method: Method }, key = "{id}");
    };
}

/// An event whose key has an enum with this `Display`.
macro_rules! level {
    ($($text:literal)*) => {
        data!(enum Level { A, B, C });
        impl fmt::Display for Level {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result { f.write_str([$($text),*][self.clone() as usize]) }
        }
        base!({ id: Level });
    };
}

macro_rules! row {
    ($($fields:tt)*) => { order!(Order(table = "orders", events(Sent)) i64, $($fields)*); };
}

macro_rules! prefs {
    ($($fields:tt)*) => { data!(pub struct Prefs { $($fields)* }); row!(#[aggregate(json)] prefs: Prefs); };
}

/// An order with notes as children.
macro_rules! notes {
    ($($arguments:tt)*) => { row!(cents: i64, #[aggregate(children = "notes", column = "text" $($arguments)*)] notes: Vec<String>); };
}

/// An order whose two fields share a table.
macro_rules! shared {
    ($($field:ident = $kind:tt),*) => {
        row!($(#[aggregate(children = "notes", column = "text", discriminator(kind = $kind), unordered)] $field: Vec<String>),*);
    };
}

macro_rules! priority {
    ($($variants:tt)*) => { #[value_object(stored_as = i16)] pub enum Priority { $($variants)* } };
}

/// An order whose state has these variants, beside one that needs both `release` and `sprint`.
macro_rules! progress {
    ($($variants:tt)*) => {
        #[value_object] pub enum Progress { $($variants)*, Planned, Committed { release: i64, sprint: i64 } }
        row!(#[aggregate(embed, prefix = "")] progress: Progress);
    };
}

/// A child whose variant `Done` has these fields, beside one with an embedded value object.
macro_rules! priced {
    ($($fields:tt)*) => {
        #[value_object] pub struct Money { cents: i64, note: Option<String> }
        #[value_object] pub enum Step { Done { $($fields)* }, Offered { #[value_object(embed)] price: Money }, Open }
        row!(#[aggregate(children = "steps", unordered)] steps: Vec<Step>);
    };
}

/// An order with an optional address.
macro_rules! address {
    ($($fields:tt)*) => {
        #[value_object] pub struct Address { city: String, $($fields)* }
        row!(#[aggregate(embed)] to: Option<Address>);
    };
}

/// An order whose `cents` are a newtype with this stored type.
macro_rules! converted {
    ($stored:ty) => {
        #[value_object(stored_as = $stored)] #[derive(Clone)] pub struct Cents($stored);
        impl From<$stored> for Cents { fn from(stored: $stored) -> Self { Self(stored) } }
        impl From<Cents> for $stored { fn from(cents: Cents) -> Self { cents.0 } }
        row!(cents: Cents);
    };
}

/// A saga whose state has a nested type with this field, also in its older version.
macro_rules! parts_v2 {
    ($field:ident) => {
        data!(pub struct Part { $field: String });
        flow!((version = 2, upcast_from = Old) { parts: Vec<Part> } (consumer = "flow", correlate = id));
        #[saga(id = i64)]
        pub struct Old { parts: Vec<Part> }
        impl From<Old> for Flow { fn from(old: Old) -> Self { Self { parts: old.parts } } }
    };
}

/// It rejects each generated sample.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct Vin(String);

impl TryFrom<String> for Vin {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        (text.len() == 17)
            .then_some(Self(text))
            .ok_or("a VIN has 17 characters")
    }
}

#[domain_event(version = 1, name = "sent")]
pub struct Sent {
    pub id: i64,
    pub entry: i64,
}

releases! {
    base { base!(); }
    rust_names {
        pub mod moved {
            use super::*;
            on!(@other_name, Received, "book", "{event.id}:v1");
            #[domain_event(name = "paid", version = 1)]
            pub struct Received { cents: i64, id: i64 }
        }
    }
    field_pinned { paid!({ #[serde(rename = "id")] payment: i64, cents: i64 }); on!(Paid, "book", "{event.payment}:v1"); }
    newtype { base!({ id: Id, cents: i64 }); }
    display { base!({ id: Prefixed, cents: i64 }); }
    fewer_fields { base!({ id: i64 }); }
    key_text { paid!(); on!(Paid, "book", "{event.id}:v2"); }
    key_field { paid!(); on!(Paid, "book", "{event.cents}:v1"); }
    key_message { paid!(); on!(Paid, "book", "{message_id}"); }
    flag_a { paid!({ a: bool, b: bool }); on!(Paid, "book", "{event.a}"); }
    flag_b { paid!({ a: bool, b: bool }); on!(Paid, "book", "{event.b}"); }
    options { paid!(); on!(Paid, "book", "{event.id}:v1", timeout = "9s", start = oldest); }
    unique { paid!(); on!(Paid, "book", "{event.id}:v1", unique_across_tenants); }
    no_tenant { paid!(); on!(Paid, "book", "{event.id}:v1", without_tenant); }
    other_consumer { paid!(); on!(Paid, "ledger", "{event.id}:v1"); }
    renamed { paid!(); on!(Paid, "ledger", "{event.id}:v1", renamed_from = "book"); }
    renamed_key { paid!(); on!(Paid, "ledger", "{event.id}", renamed_from = "book"); }
    two_handlers { base!(); on!(@second, Sent, "book", "{event.id}"); }
    two_consumers { base!(); on!(@second, Sent, "mail", "{event.id}"); }
    merged { base!(); on!(@second, Sent, "book", "{event.id}", renamed_from = "mail"); }
    v2 { paid!(); paid_v2!(id); on!(PaidV2, "book", "{event.payment}:v1"); }
    v2_other_value { paid!(); paid_v2!(cents); on!(PaidV2, "book", "{event.payment}:v1"); }
    v2_only { paid!(); paid_v2!(id); on!(PaidV2, "book", "{event.payment}:v1", versions = 2..=2); }
    v2_unhandled { base!(); paid_v2!(id); }
    key_version { paid!(); on!(Paid, "book", "{event.id}:v{schema_version}"); }
    key_version_v2 { paid!(); paid_v2!(id); on!(PaidV2, "book", "{event.payment}:v{schema_version}"); }

    event { paid!(); }
    event_name { #[domain_event(version = 1)] pub struct Paid { id: i64, cents: i64 } }
    no_upcast { #[domain_event(version = 2, name = "paid")] pub struct Paid { id: i64 } }
    optional { paid!({ id: i64, cents: i64, note: Option<String>, #[serde(default)] tip: i64 }); }
    required { paid!({ id: i64, cents: i64, tip: i64 }); }
    float { paid!({ id: i64, cents: f64 }); }
    alias { paid!({ id: i64, #[serde(alias = "amount")] cents: i64 }); }
    flatten { data!(struct Money { cents: i64 }); paid!({ id: i64, #[serde(flatten)] money: Money }); }
    flatten_field { data!(struct Money { sum: i64 }); paid!({ id: i64, #[serde(flatten)] money: Money }); }
    flatten_optional { data!(struct Money { cents: i64, note: Option<String> }); paid!({ id: i64, #[serde(flatten)] money: Money, #[serde(default)] tip: i64 }); }
    narrow { paid!({ id: i64, cents: i32 }); }
    tag { method!((tag = "kind") { last4: String, fee: i32 }); }
    tag_grown { method!((tag = "kind") { fee: i64, last4: String, note: Option<String> }); }
    tag_field { method!((tag = "kind") { digits: String, fee: i32 }); }
    tag_name { method!((tag = "type") { last4: String, fee: i32 }); }
    tag_variant { method!((tag = "kind") { last4: String, fee: i32 } Gift); }
    tag_open { method!((tag = "kind") { last4: String, fee: i32 } #[serde(other)] Other); }
    tag_display { method!(Prefixed, (tag = "kind") { last4: String, fee: i32 }); }
    tag_nested { data!(enum Kind { A, B(u8) } struct Bank { id: Uuid, kind: Kind }); method!((tag = "kind") { banks: Vec<Bank>, id: bool }); }
    tag_nested_type { data!(enum Kind { A, B(f64) } struct Bank { id: Uuid, kind: Kind }); method!((tag = "kind") { banks: Vec<Bank>, id: bool }); }
    content { method!((tag = "t", content = "c") { last4: String }); }
    content_type { method!((tag = "t", content = "c") { last4: u16 }); }
    level { level!("a" "b" "c"); }
    level_a { level!("x" "b" "c"); }
    level_b { level!("a" "x" "c"); }
    level_c { level!("a" "b" "x"); }
    text { paid!({ id: String }); }
    with_uuid { paid!({ id: Uuid }); }
    lines { data!(enum Kind { A, B(u8) } struct Line { kind: Kind, parts: Vec<Line> }); paid!({ lines: Vec<Line> }); }
    variant { data!(enum Kind { A, B(u8), C } struct Line { kind: Kind, parts: Vec<Line> }); paid!({ lines: Vec<Line> }); }
    keyed { paid!({ id: i64, cents: i64 }, key = "{id}"); }
    other_key { paid!({ id: i64, cents: i64 }, key = "{id}:{cents}"); }
    keyed_v2 { paid!(); paid_v2!(id, key = "{payment}"); }
    no_sample { paid!({ id: i64, mail: outbox_personal_data::Personal<String> }, key = "{id}"); }
    no_sample_key { paid!({ id: i64, mail: outbox_personal_data::Personal<String> }, key = "{id}:v2"); }
    formats {
        paid!({
            #[serde(with = "time::serde::rfc3339")] at: time::OffsetDateTime,
            day: chrono::NaiveDate,
            extra: serde_json::Value,
            id: Option<Uuid>,
            price: rust_decimal::Decimal,
            wait: std::time::Duration,
        }, key = "{day}:{price}");
    }

    plain { on!(Sent, "mail", "{message_id}"); }
    stream { on!(Sent, "mail", "{message_id}", sequence(of = "{event.id}", late = skip)); }
    stream_of { on!(Sent, "mail", "{message_id}", sequence(of = "{aggregate_id}", late = skip)); }
    stream_gaps { on!(Sent, "mail", "{message_id}", sequence(of = "{event.id}", number = event.entry, late = skip, gap = wait)); }
    failing { paid!(); call!("send" -> i64, "mail", final_failure = failed); fn failed(_: Envelope<Sent>) -> Paid { Paid { id: 1, cents: 0 } } }
    call { call!("send" -> i64, "mail"); }
    call_once {
        #[external_call(name = "send", on_unknown = operator)]
        async fn post(_: &Sent, _: &Call) -> Result<i64, CallError> { Ok(1) }
        on!(Sent, "mail", "{message_id}", after = post);
    }
    call_name { call!("post" -> i64, "mail"); }
    call_answer { call!("send" -> String, "mail"); }
    call_history { paid!(); call!("send" -> i64, "mail", start = beginning); }

    order { order!(Order(table = "orders", events(Sent)) i64, cents: i64); }
    order_pinned { order!(Sale(table = "orders", type_name = "Order", events(Sent)) Id, #[aggregate(column = "cents")] sum: i64); }
    order_type { order!(Sale(table = "orders", events(Sent)) i64, cents: i64); }
    order_table { order!(Order(table = "sales", events(Sent)) i64, cents: i64); }
    order_column { order!(Order(table = "orders", events(Sent)) i64, sum: i64); }
    order_id { order!(Order(table = "orders", events(Sent)) Uuid, cents: i64); }
    order_grown { paid!(); order!(Order(table = "orders", events(Sent, Paid)) i64, cents: i64, tip: i64); }
    order_split { paid!(); order!(Order(table = "orders", events(Paid)) i64, cents: i64); order!(Mail(table = "mails", events(Sent)) i64,); }
    order_text { row!(cents: String); }
    order_narrow { row!(cents: i32); }
    order_null { row!(cents: Option<i64>); }
    prefs { prefs!(lang: String); }
    prefs_field { prefs!(language: String); }
    prefs_grown { prefs!(lang: Option<String>, #[serde(default)] sms: bool); }
    labels { #[value_object] pub enum Status { Open, Paid } }
    labels_grown { #[value_object] pub enum Phase { Open, Sent, #[value_object(rename = "Paid")] Settled } }
    labels_case { #[value_object(rename_all = "snake_case")] pub enum Status { Open, Paid } }
    labels_renamed { #[value_object] pub enum Status { Open, #[value_object(rename = "Done")] Paid } }
    numbers { priority!(Low = 1, Urgent = 2); }
    numbers_moved { priority!(Low = 1, Normal = 2, Urgent = 3); }
    numbers_fewer { priority!(Low = 1); }
    numbers_grown { priority!(Normal = 3, Low = 1, High = 2); }
    order_archive { order!(Order(table = "orders", events(Sent), archive = "deleted_at") i64, cents: i64); }
    order_case { order!(Order(table = "orders", events(Sent), rename_all = "UPPERCASE") i64, #[aggregate(column = "cents")] cents: i64); }
    order_read_only { row!(#[aggregate(read_only)] cents: i64); }
    order_skipped { row!(#[aggregate(skip)] cents: i64); }
    order_cached { row!(cents: i64, #[aggregate(skip)] cache: i64); }
    percent { data!(#[serde(try_from = "i64")] struct Cents(u8); ); paid!({ id: i64, cents: Cents });
        impl TryFrom<i64> for Cents { type Error = &'static str; fn try_from(n: i64) -> Result<Self, Self::Error> { if (0..100).contains(&n) { Ok(Self(n as u8)) } else { Err("too large") } } }
    }
    order_computed { row!(cents: i64, #[aggregate(read_only)] tax: i64); }
    order_json { row!(#[aggregate(json)] cents: String); }
    order_key { #[aggregate(table = "orders", events(Sent))] pub struct Order { id: i64, #[aggregate(id)] cents: i64, root: AggregateRoot } }
    order_version { #[aggregate(table = "orders", events(Sent))] pub struct Order { id: i64, cents: i64, #[aggregate(root, column = "lock")] root: AggregateRoot } }
    order_generated { #[aggregate(table = "orders", events(Sent))] pub struct Order { #[aggregate(generated)] id: i64, cents: i64, root: AggregateRoot } }
    order_sequence { #[aggregate(table = "orders", events(Sent))] pub struct Order { #[aggregate(sequence = "ids")] id: i64, cents: i64, root: AggregateRoot } }
    price { #[value_object] pub struct Money { cents: i64 } row!(#[aggregate(embed)] price: Money); }
    price_prefix { #[value_object] pub struct Money { cents: i64 } row!(#[aggregate(embed, prefix = "net_")] price: Money); }
    cents_as_integer { converted!(i64); }
    cents_as_text { converted!(String); }
    done { progress!(Done { release: i64 }); }
    done_sprint { progress!(Done { release: i64, sprint: i64 }); }
    done_optional { progress!(Done { release: i64, sprint: Option<i64> }); }
    done_own_column { progress!(Done { release: i64, hours: i64 }); }
    done_sibling { progress!(Shipped { sprint: i64 }, Done { release: i64 }); }
    done_without_data {
        #[value_object] pub enum Progress { Planned, Committed, Done }
        row!(progress: Progress, release: Option<i64>, sprint: Option<i64>);
    }
    unpriced { priced!(); }
    priced { priced!(#[value_object(embed)] price: Money); }
    priced_optional { priced!(#[value_object(embed)] price: Option<Money>); }
    address { address!(zip: Option<String>); }
    address_zip { address!(zip: String); }
    address_grown { address!(zip: Option<String>, street: String); }
    notes { notes!(, unordered); }
    notes_one { row!(cents: i64, #[aggregate(children = "notes", column = "text")] notes: Option<String>); }
    tasks { #[outbox_runtime::entity] pub struct Task { id: i64 } row!(#[aggregate(children = "tasks", unordered)] tasks: Vec<Task>); }
    tasks_by_id { #[outbox_runtime::entity] pub struct Task { id: i64 } row!(#[aggregate(children = "tasks")] tasks: std::collections::HashMap<i64, Task>); }
    notes_archive { notes!(, archive = "deleted_at", unordered); }
    notes_parent { notes!(, parent = "owner_id", unordered); }
    notes_references { notes!(, references = "cents", unordered); }
    notes_position { notes!(, position = "line"); }
    notes_from_one { notes!(, position = "line", first_position = 1); }
    stock { row!(#[aggregate(children = "stock", key_column = "sku", column = "count")] stock: std::collections::BTreeMap<String, i64>); }
    stock_by_code { row!(#[aggregate(children = "stock", key_column = "code", column = "count")] stock: std::collections::BTreeMap<String, i64>); }
    notes_sorted { notes!(, order_by = "text"); }
    shared { shared!(public = "public", private = "private"); }
    shared_renamed { shared!(internal = "private", open = "public"); }
    shared_value { shared!(public = "Public", private = "private"); }
    shared_swapped { shared!(public = "private", private = "public"); }
    shared_fewer { shared!(public = "public"); }
    vin { paid!({ vin: Vin }); }
    vin_default { paid!({ vin: Vin, #[serde(default, rename = "isTowed", alias = "towed")] is_towed: bool }); }
    vin_required { paid!({ vin: Vin, is_towed: bool }); }
    vin_nested { data!(struct Car { vin: Vin }); paid!({ car: Car }); }
    vin_nested_default { data!(struct Car { vin: Vin, #[serde(default)] is_towed: bool }); paid!({ car: Car }); }
    first_format {
        paid!({ vin: Vin, #[serde(default)] is_towed: bool });
        priority!(Low = 1, Urgent = 2);
        notes!(, position = "line", archive = "deleted_at");
        parts_v2!(number);
    }

    parts { data!(pub struct Part { number: String }); flow!(() { parts: Vec<Part> } (consumer = "flow", correlate = id)); }
    parts_v2 { parts_v2!(number); }
    parts_v2_shared { parts_v2!(sku); }
    flow_vin { flow!(() { vin: Vin } (consumer = "flow", correlate = id)); }
    flow_vin_default { flow!(() { vin: Vin, #[serde(default)] count: i64 } (consumer = "flow", correlate = id)); }
    flow { flow!(); }
    flow_name { flow!(() { count: i64 } (consumer = "process", correlate = id)); }
    flow_id { flow!(() { count: i64 } (consumer = "flow", correlate = entry)); }
    flow_field { flow!(() {} (consumer = "flow", correlate = id)); }
    flow_options { flow!(() { count: i64 } (consumer = "flow", correlate = id, overdue_after = "1d", after_end = ignore)); }
    flow_late { flow!(#[after_end] fn late(&mut self, _: &Paid, _: &mut SagaContext<Self>) {}); paid!(); }
    flow_no_upcast { flow!((version = 2) {} (consumer = "flow", correlate = id)); }
    flow_v2 {
        flow!((version = 2, upcast_from = Old) {} (consumer = "flow", correlate = id));
        #[saga(id = i64)]
        pub struct Old { count: i64 }
        impl From<Old> for Flow { fn from(_: Old) -> Self { Self {} } }
    }
    step { paid!(); flow!(fn paid(&mut self, _: &Paid, _: &mut SagaContext<Self>) -> Next { Next::Wait }); }
    step_renamed { paid!(); flow!(#[correlate(event.id.abs())] fn done(&mut self, _: &Paid, _: &mut SagaContext<Self>) -> Next { Next::Wait }); }
    timeout { flow!(#[timeout] fn late(&mut self, _: &mut SagaContext<Self>) -> Next { Next::Complete }); }
    timeout_name { flow!(#[timeout] fn due(&mut self, _: &mut SagaContext<Self>) -> Next { Next::Complete }); }
    timeout_pinned { flow!(#[timeout(renamed_from = "late")] fn due(&mut self, _: &mut SagaContext<Self>) -> Next { Next::Complete }); }
}
