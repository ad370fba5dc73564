//! The attributes of `outbox-runtime`. That crate re-exports them, so do not depend on this one.
//!
//! In each attribute's folder, `attr.rs` reads the arguments, `validate.rs` checks the item and returns a model
//! (`model.rs`), and `expand.rs` generates the code. All errors of an item are reported at once, on the user's tokens.

// The examples need the runtime, so `tests/compile/` runs them.
#![cfg(not(doctest))]

use proc_macro::TokenStream;

mod aggregate;
mod attribute;
mod diagnostics;
mod domain_event;
mod entity;
mod external_call;
mod fallback;
mod idempotent_handler;
mod item;
mod output;
mod retry;
mod runtime_path;
mod saga;
mod template;
mod typed_id;
mod value_object;

use self::output::expand;

/// Defines a domain event: a fact that other parts of the system can react to.
///
/// The event's name and schema version are part of the contract with its consumers.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// /// The customer paid.
/// #[domain_event(version = 1, name = "order.paid", key = "{order_id}:paid")]
/// pub struct OrderPaid {
///     /// The order.
///     pub order_id: String,
///     /// The amount in cents.
///     pub amount_cents: i64,
/// }
///
/// assert_eq!(OrderPaid::NAME, "order.paid");
/// assert_eq!(OrderPaid::VERSION, 1);
/// ```
///
/// | key | meaning | default |
/// |---|---|---|
/// | `version = 1` | The schema version, from 1. Increase it when the fields change. | required |
/// | `name = "order.paid"` | The event's name in messages. | the type's name |
/// | `key = "{order_id}:paid"` | The business key. An event with the same key can't be stored twice. Placeholders are fields of the event, such as `{order_id}`, `{customer.id}` or `{0}`. Write `{{` and `}}` for literal braces. A time with an offset needs `offset_in_key`. | none |
/// | `unique_across_tenants` | No two tenants have the same business key, so it needs no tenant. | off |
/// | `upcast_from = OrderPaidV1` | The type of the previous version. Its payloads are converted with `From<OrderPaidV1>`. | none |
/// | `serde = custom` | You implement `Serialize` and `Deserialize` yourself. | derived |
/// | `standalone` | The event is also raised on its own, although a stored enum has it in a variant. Otherwise, an app with a handler of it does not start. | off |
/// | `transparent` | For an enum whose variants each wrap one event, instead of the keys above. The enum can be raised and handled, but only the event inside is stored. | off: an enum is one event |
/// | `crate = "::outbox_runtime"` | The path of the runtime, if the dependency is renamed or another crate re-exports it. | `::outbox_runtime` |
///
/// The attribute derives serde's `Serialize` and `Deserialize`, unless you derive them. `#[serde(...)]` works as usual,
/// but a field with `skip`, `skip_serializing` or `skip_deserializing` must have the type `outbox_runtime::Skipped<T>`,
/// because handlers don't get its value.
///
/// # Older versions
/// To change the fields, keep the old type, write a new type with the next version, and implement
/// `From` to convert the old one. A chain of versions is upcast step by step. A skipped version is a
/// compile error.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// /// The first version.
/// #[domain_event(version = 1, name = "order.placed")]
/// pub struct OrderPlacedV1 {
///     /// In cents.
///     pub total: i64,
/// }
///
/// /// The current version.
/// #[domain_event(version = 2, name = "order.placed", upcast_from = OrderPlacedV1)]
/// pub struct OrderPlaced {
///     /// In cents.
///     pub total: i64,
///     /// The currency code.
///     pub currency: String,
/// }
///
/// impl From<OrderPlacedV1> for OrderPlaced {
///     fn from(old: OrderPlacedV1) -> Self {
///         Self { total: old.total, currency: "EUR".to_owned() }
///     }
/// }
///
/// let placed = OrderPlaced::decode(1, r#"{"total":5}"#)?;
/// assert_eq!(placed.currency, "EUR");
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[proc_macro_attribute]
pub fn domain_event(arguments: TokenStream, item: TokenStream) -> TokenStream {
    expand("domain_event", arguments, item, domain_event::domain_event)
}

/// Defines an aggregate: objects that are changed and stored as one unit.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// typed_id! { pub struct OrderId(String); }
///
/// /// The customer paid.
/// #[domain_event(version = 1)]
/// pub struct OrderPaid {
///     /// The order.
///     pub order_id: OrderId,
/// }
///
/// /// An order.
/// #[aggregate(table = "orders", events(OrderPaid))]
/// pub struct Order {
///     id: OrderId,
///     paid: bool,
///     #[aggregate(json)]
///     lines: Vec<String>,
///     root: AggregateRoot,
/// }
///
/// impl Order {
///     /// Marks the order as paid.
///     pub fn pay(&mut self) {
///         self.paid = true;
///         self.raise(OrderPaid { order_id: self.id.clone() });
///     }
/// }
/// ```
///
/// On the struct:
///
/// | key | meaning | default |
/// |---|---|---|
/// | `table = "orders"` | The table, optionally with a schema: `"shop.orders"`. | the type's name in snake case |
/// | `type_name = "Order"` | The aggregate's type in envelopes. | the type's name |
/// | `events(A, B)` | The events that the aggregate can raise. Raising another event is a compile error. | none |
/// | `unique(email)` | A unique key. It generates `by_email` for `UnitOfWork::find_by`. A key can have several fields, also those of a composite id: `unique(id.tenant, number)`. Repeat it for more keys. | none |
/// | `archive = "deleted_at"` | `remove` sets this column to the current time, instead of deleting the row. Loads skip such rows. | rows are deleted |
/// | `rename_all = "camelCase"` | Renames the columns, with the rules of serde. | none |
/// | `persistence = custom` | You implement `CustomPersistence`. | generated |
/// | `without_tenant` | In a service with row-level security: all tenants share its rows, so its tables need no policy. | off |
/// | `require_event` | An `add`, a `remove` or a `save` of a change fails unless the aggregate has raised an event. | off |
/// | `stored_copy` | Generates the method `stored_copy`, which clones the fields without the pending events, for a fake repository. | off |
/// | `unordered` | Allows its events in several topics, where they can overtake each other. Otherwise, the app does not start. | off |
/// | `crate = "::outbox_runtime"` | The path of the runtime, if the dependency is renamed or another crate re-exports it. | `::outbox_runtime` |
///
/// On a field, `#[aggregate(...)]` with:
///
/// | key | meaning |
/// |---|---|
/// | `id` | The aggregate's id. A time with an offset needs `offset_in_key` on the struct. Default: the field named `id`. |
/// | `root` | The `AggregateRoot`: the version and the raised events. Default: the field of this type. Its column is `version`. |
/// | `json` | Stores the field as JSON, in one column. |
/// | `embed` | Stores a `#[value_object]`, or an `Option` of one, in one column for each of its fields. `prefix = "price_"` sets the prefix of their names. Default: the field's name and `_`. On the id, it maps a composite key, by default without a prefix. |
/// | `children = "order_lines"` | Stores a list, a set, a map or an `Option` of an [`entity`](macro@entity), a value object or a plain value in its own table. The key of an entity in a map is its id. |
/// | `read_only` | Loads the column, and never writes it. |
/// | `generated`, `sequence = "order_ids"` | On the id: `UnitOfWork::next_id` takes it from the identity or serial column, or from this sequence. |
/// | `skip` | Does not store the field. A loaded aggregate has its `Default`. |
/// | `column = "total"` | Renames the column. |
///
/// With `children`:
///
/// | key | meaning | default |
/// |---|---|---|
/// | `parent = "order_id"` | The column of the foreign key, or an array of columns for a composite id. | the type's name in snake case and `_id` |
/// | `references = "number"` | The columns of the aggregate's table to which `parent` refers. | the id |
/// | `discriminator(owner_type = "Order")` | The values that mark the rows of this field in a shared table. | none |
/// | `position = "line"` | The column for the index in the `Vec`. It starts at 0, or with `first_position = 1` at 1. | none |
/// | `order_by = "created_at"` | The column by which loaded children are sorted. | an entity's id |
/// | `unordered` | Declares that the order of a list has no meaning. A `Vec` or a `VecDeque` needs this, `position` or `order_by`. | off |
/// | `column = "tag"` | The column, if the children are plain values. | none |
/// | `key_column = "sku"` | The column for the key of a map of values. | the name of a key with `#[value_object]` |
/// | `archive = "deleted_at"` | Removing a child sets this column to the current time. | rows are deleted |
///
/// Every other field is stored in one column, and needs sqlx's `Type`, `Encode` and `Decode`. If no enabled
/// database can store it, it has a warning, and code that stores the aggregate does not build. The struct gets a private method `raise`.
#[proc_macro_attribute]
pub fn aggregate(arguments: TokenStream, item: TokenStream) -> TokenStream {
    expand("aggregate", arguments, item, aggregate::aggregate)
}

/// Defines an entity: a child of an aggregate that has an id and a row in its own table.
///
/// A save writes only the entities that have changed, under the version of the aggregate.
///
/// ```
/// use outbox_runtime::entity;
/// use outbox_runtime::prelude::*;
///
/// /// A row of `order_lines`, which also has the columns `order_id` and `position`.
/// #[entity]
/// pub struct Line {
///     #[entity(id)]
///     sku: String,
///     quantity: i32,
/// }
///
/// /// An order.
/// #[aggregate(table = "orders")]
/// pub struct Order {
///     id: i64,
///     #[aggregate(children = "order_lines", position = "position")]
///     lines: Vec<Line>,
///     root: AggregateRoot,
/// }
/// ```
///
/// Its fields support all keys of an [`aggregate`](macro@aggregate)'s fields except `root`. The id must be unique within
/// its list, and implement `Clone`. The struct supports `rename_all` and `crate`.
#[proc_macro_attribute]
pub fn entity(arguments: TokenStream, item: TokenStream) -> TokenStream {
    expand("entity", arguments, item, entity::entity)
}

/// Defines a value object that an aggregate can store in its own table, or in a table of children.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// /// An amount of money.
/// #[value_object]
/// pub struct Money {
///     cents: i64,
///     currency: String,
/// }
///
/// /// A product. Its columns are `id`, `price_cents`, `price_currency` and `version`.
/// #[aggregate(table = "products")]
/// pub struct Product {
///     id: i64,
///     #[aggregate(embed)]
///     price: Money,
///     root: AggregateRoot,
/// }
/// ```
///
/// Its fields support `column`, `json`, `embed` and `prefix`, like those of an [`aggregate`](macro@aggregate). The struct
/// supports `rename_all` and `crate`. `id` makes it a composite id, whose `Display` is the percent-encoded fields with `/`
/// between them. With `children`, a newtype around a list can be the type of a field with `children`.
///
/// A newtype or an enum without data is one column, and needs no `embed`. An enum with data also has one for each field name.
/// `rename_all` on the enum and `rename = "..."` on a variant set the labels. `stored_as = i32` stores the discriminant instead, which each variant must declare.
/// On a newtype, `stored_as = i32` names the column's type. A load calls its `TryFrom<i32>`, and a save `From` on a clone.
///
/// `check = Self::check` names a `fn(&Self) -> Result<(), E>` that each load and save calls. It fits a struct, a newtype without
/// `stored_as`, and an enum with data.
///
/// A type with `check`, or a newtype with `stored_as`, gets `Serialize` and `Deserialize` unless it has one of them. That
/// `Deserialize` applies the rule, and so does a derive below the attribute. With `serde = custom`, the attribute adds neither trait
/// and changes no derive.
#[proc_macro_attribute]
pub fn value_object(arguments: TokenStream, item: TokenStream) -> TokenStream {
    expand("value_object", arguments, item, value_object::value_object)
}

/// Defines an idempotent event handler: a redelivered message has no second effect.
///
/// The handler gets the event and a unit of work. Its changes and events are committed in one
/// transaction with the inbox row, which contains the idempotency key. `App` finds all handlers in the
/// program; you do not register them.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// # #[derive(Clone)] pub struct Limits { pub per_order: i64 }
/// # #[derive(Debug)] pub struct ReserveError;
/// # impl std::fmt::Display for ReserveError {
/// #     fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result { f.write_str("no stock") }
/// # }
/// # impl std::error::Error for ReserveError {}
/// /// The customer paid.
/// #[domain_event(version = 1)]
/// pub struct OrderPaid {
///     /// The order.
///     pub order_id: String,
/// }
///
/// #[idempotent_handler(consumer = "inventory.reserve-stock", key = "{event.order_id}:reserve")]
/// async fn reserve_stock(
///     event: Envelope<OrderPaid>,
///     uow: &mut UnitOfWork<'_, sqlx::Sqlite>,
///     State(limits): State<Limits>,
/// ) -> Result<(), ReserveError> {
///     // load an aggregate, change it, save it
///     Ok(())
/// }
/// ```
///
/// | key | meaning | default |
/// |---|---|---|
/// | `key = "{message_id}"` | The idempotency key. Messages with the same key are duplicates for this consumer. A time with an offset, here or in `of`, needs `offset_in_key`. | required |
/// | `consumer = "inventory.reserve-stock"` | The consumer's name in the inbox. To change it, use `renamed_from`. | the function's name |
/// | `renamed_from = "old-name"` | The former name of the consumer, or an array of them. The consumer keeps its keys and parked messages. | none |
/// | `shared_key` | Different events are meant to have the same key, and only the first one has an effect. Without it, the others become dead letters. | off |
/// | `unique_across_tenants`, `without_tenant` | In a service with tenants: the key and the stream need no tenant; a message may lack the tenant. | off |
/// | `grouped` | The calls for a batch of messages run at the same time, and share the statements of their loads and saves. A call can be cancelled and repeated, so it must have no effect outside of its unit of work. | off |
/// | `start = beginning` | A new consumer first gets all past events in order, from `DatabaseBroker`. If retention has removed some, the app does not start; `start = oldest` accepts that. On one handler, it applies to the whole consumer. | only new events |
/// | `versions = 1..=2` | The schema versions that this handler accepts. Another handler can accept the others. | all that the event's type can decode |
/// | `timeout = "30s"` | The timeout of an attempt, with the unit `ms`, `s`, `m`, `h` or `d`. Then the handler is cancelled, and the message is retried. Within a timeout that you set, it is not slow or late. `timeout = none` turns it off. | 5 minutes |
/// | `attempts = 3` | Maximum number of attempts, with the first one. Then the message is a dead letter, or has its `final_failure`. | that of the retry policy: no limit |
/// | `backoff = "1m"` | The first retry waits between this time and twice that. Each further one waits twice as long, until one waits an hour. | 15 seconds with `attempts`; otherwise that of the retry policy |
/// | `max_age = "3d"` | Maximum time from the first failure to the last retry. It also applies beside `attempts`. | that of the retry policy: a day |
/// | `sequence(of = "{event.device_id}", late = skip)` | Checks the order of the messages of each stream, see below. Needs the feature `sequences`. | no check |
/// | `expires_after = "10m"` | Skips a message that is older, by the database's clock. Needs the feature `sequences`. | no limit |
/// | `after = charge` | An [external call](macro@external_call) that is made first. Its `Answer` can be the third argument. | none |
/// | `final_failure = failed` | A `fn(&Event) -> OtherEvent`. When a message would become a dead letter, the returned event is raised, and the message is discarded. The function can take an `Envelope<Event>` instead, and the error as a second argument `&str`. | none |
/// | `crate = "::outbox_runtime"` | The path of the runtime, if the dependency is renamed or another crate re-exports it. | `::outbox_runtime` |
///
/// Placeholders of the key: `{message_id}`, `{correlation_id}`, `{causation_id}`,
/// `{aggregate_id}`, `{aggregate_type}`, `{event_type}`, `{schema_version}`, `{sequence}`, and fields of
/// the event such as `{event.order_id}` or `{event.address.city}`. Write `{{` and `}}` for literal braces.
///
/// | key in `sequence(..)` | meaning | default |
/// |---|---|---|
/// | `of = "{event.device_id}"` | The stream of a message, with the placeholders of a key. | required |
/// | `late = skip` | What happens to a message whose number is not above that of its stream: `skip` or `dead_letter`. | required |
/// | `number = event.entry` | The integer field with the message's number. | the aggregate's sequence |
/// | `gap = wait` | A message is parked until the number before it has committed. Needs `number`. | gaps are allowed |
/// | `first = 1` | The number with which a stream starts. Needs `gap`. | the first that arrives |
///
/// The arguments are the event, as `&OrderPaid` or with its metadata as `Envelope<OrderPaid>`, the unit of work, and any number of `State`s, which
/// `App::state` sets. The database is a concrete type, or the only type parameter of the function; then
/// the handler works on every enabled database. The error is any type that converts to
/// `Box<dyn Error + Send + Sync>`. Implement `Classify` for it to distinguish permanent failures from
/// transient ones. Tests can call the function directly.
///
/// With a slice such as `events: &[Envelope<OrderPaid>]` as its first argument, the handler gets up to 100 new messages
/// in one call, at most one of each aggregate. If it fails or raises an event, the call is rolled back, and it gets each
/// message alone. It can't have `after`, `sequence` or `expires_after`.
///
/// The envelope, the unit of work and the result can be type aliases. The runtime commits after `Ok(())`.
#[proc_macro_attribute]
pub fn idempotent_handler(arguments: TokenStream, item: TokenStream) -> TokenStream {
    idempotent_handler::idempotent_handler(arguments.into(), item.into()).into()
}

/// Defines a call of another system, such as a payment provider, that must not happen twice.
///
/// The function runs without a transaction. Its answer is stored, and the handler with `after = ..` receives it. There
/// is one call for each idempotency key of that handler.
///
/// ```
/// use outbox_runtime::prelude::*;
/// # use sqlx::Postgres;
/// # #[domain_event(version = 1)] struct PaymentWanted { order_id: i64, cents: i64 }
/// # #[domain_event(version = 1)] struct OrderPaid { order_id: i64, receipt: String }
/// # #[derive(Clone)] struct Bank;
/// # impl Bank { async fn charge(&self, _: &str, _: i64) -> std::io::Result<String> { Ok(String::new()) } }
///
/// #[external_call(name = "payment.charge", on_unknown = retry(within = "24h"))]
/// async fn charge(event: &PaymentWanted, call: &Call, State(bank): State<Bank>) -> Result<String, CallError> {
///     bank.charge(call.key(), event.cents).await.map_err(CallError::unknown)
/// }
///
/// #[idempotent_handler(consumer = "payment", key = "{event.order_id}:charge", after = charge)]
/// async fn charged(
///     event: Envelope<PaymentWanted>,
///     uow: &mut UnitOfWork<'_, Postgres>,
///     Answer(receipt): Answer<String>,
/// ) -> Result<()> {
///     uow.raise(OrderPaid { order_id: event.order_id, receipt })
/// }
/// ```
///
/// | key | meaning | default |
/// |---|---|---|
/// | `name = "payment.charge"` | The name under which calls are stored. Do not change it. | required |
/// | `on_unknown = ..` | What happens after a timeout, a crash or `CallError::Unknown`; see below. | required |
/// | `timeout = "10s"` | The timeout of a request, with the unit `ms`, `s`, `m`, `h` or `d`. After a crash, the call continues when twice this time has passed, and with `repeat` within 30 s. | 20 seconds |
/// | `attempts = 3`, `backoff = "1m"`, `max_age = "3d"` | The retries of its requests, as for a [handler](macro@idempotent_handler). They don't apply to the handler after the call. | those of its handler |
/// | `concurrency = 4` | Maximum number of requests at the same time in each instance, from 1 to 1,000. | 16 |
/// | `rate_limit = "10/s"` | Maximum rate of the requests of all instances, from `1/d` to `10000/s`; also `300/5m`. The burst is at most two requests and those of half a second. | no limit |
/// | `queue(..)`, `unique = "{event.member}"` | As for a [job](macro@job), except that the default of `per` is `none`. They need `repeat`. | none |
/// | `handler`, `handler(key = "{event.order_id}")` | Generates an empty handler for a call with `repeat` or the answer `()`, such as an e-mail. Alone, it makes one call for each message. It takes the arguments of `#[idempotent_handler]` except `sequence` and `expires_after`; the default `consumer` is the call's `name`. | you write a handler with `after` |
/// | `without_handler` | Allows a program in which no handler names the call. Otherwise, the app does not start. | off |
/// | `crate = "::outbox_runtime"` | The path of the runtime, if the dependency is renamed or another crate re-exports it. | `::outbox_runtime` |
///
/// | `on_unknown` | effect |
/// |---|---|
/// | `retry(within = "24h")` | Calls again with the same key, for as long as the provider remembers keys. Then it waits for an operator. |
/// | `ask(find_charge)` | Calls a function with the same arguments that returns `Result<Lookup<T>, CallError>`. |
/// | `repeat` | Calls again. The effect can happen twice. |
/// | `operator` | Waits for an operator. |
///
/// The arguments are a reference to the event, the `Call`, which is optional with `repeat`, and any number of `State`s. The answer implements
/// `Serialize` and `Deserialize`. The attribute also defines a hidden type with the function's name, so no module
/// next to the function can have that name.
#[proc_macro_attribute]
pub fn external_call(arguments: TokenStream, item: TokenStream) -> TokenStream {
    use external_call::external_call as generate;
    expand("external_call", arguments, item, generate)
}

/// Defines a job: work that runs outside of a transaction, and may run twice.
///
/// It is the short form of an [external call](macro@external_call) with `on_unknown = repeat` and `handler`, and stores the
/// same. So such a call can become a job if it keeps its `name`.
///
/// ```
/// use std::time::Duration;
///
/// use outbox_runtime::prelude::*;
/// # #[domain_event(version = 1)] struct ImportRequested { customer: i64, path: String }
///
/// #[job(name = "import", timeout = "30m", attempts = 3, queue(per = "{event.customer}", each = 2, total = 10))]
/// async fn import(event: &ImportRequested) -> Result<usize, Box<dyn std::error::Error + Send + Sync>> {
///     if !std::fs::exists(&event.path)? {
///         let waits = HandlerError::transient("the upload is not finished");
///         return Err(waits.retry_after(Duration::from_secs(60)).into()); // uses no attempt
///     }
///     match std::fs::read_to_string(&event.path)?.lines().count() {
///         0 => Err(HandlerError::permanent("the file is empty").into()), // not retried
///         rows => Ok(rows),
///     }
/// }
/// ```
///
/// | key | meaning | default |
/// |---|---|---|
/// | `name = "import"` | The stored name of the job and of its consumer. Do not change it. | required |
/// | `timeout = "30m"` | The timeout of an attempt, with the unit `ms`, `s`, `m`, `h` or `d`. Then the job is cancelled and retried. | 20 seconds |
/// | `attempts = 3`, `backoff = "1m"`, `max_age = "3d"` | The retries, as for a [handler](macro@idempotent_handler). | about 60 attempts in a day |
/// | `concurrency = 4` | Maximum number of jobs at the same time in each instance, from 1 to 1,000. | 16 |
/// | `rate_limit = "10/s"` | Maximum rate of the starts in all instances, as for an [external call](macro@external_call). | no limit |
/// | `queue(..)` | The order of the jobs, and their limits in all instances; see below. | tenants take turns |
/// | `unique = "{event.member}"` | Jobs with the same filled template run one at a time. A run that succeeds also finishes those that were waiting at its start. | off |
/// | `final_failure = failed` | Raises an event instead of leaving a dead letter, as for a [handler](macro@idempotent_handler). | none |
/// | `without_tenant` | In a service with tenants: an event may lack the tenant. | off |
/// | `handler(key = "{event.order_id}")` | Further arguments of the generated handler, as for an [external call](macro@external_call). | one job for each message |
/// | `own_handler` | Generates no handler. Yours names the job with `after`, and gets its result as an `Answer` in a transaction. | off |
/// | `crate = "::outbox_runtime"` | The path of the runtime, if the dependency is renamed or another crate re-exports it. | `::outbox_runtime` |
///
/// | key in `queue(..)` | meaning | default |
/// |---|---|---|
/// | `per = "{event.customer}"` | The queue key: a template with the placeholders of a handler's `key`, `tenant` or `none`. As in `unique`, a placeholder can call a method: `{event.customer()}`. Keys take turns. | `tenant` |
/// | `each = 2` | Maximum number of running jobs of one key, in all instances together. Needs `per`. | no limit |
/// | `total = 10` | Maximum number of running jobs, in all instances together. | no limit |
/// | `priority = urgency` | A `fn(&Event) -> u8`. Within a key, the job with the highest number starts first. | the order of arrival |
///
/// The arguments are a reference to the event, an optional `&Job`, and any number of `State`s. The result implements
/// `Serialize` and `Deserialize`, and is stored. The error is any type that converts to `Box<dyn Error + Send + Sync>`, such as
/// `anyhow::Error`. Errors, panics and timeouts are retried. If the error is a `HandlerError` or a `CallError`, or has one
/// among its sources, the outermost one can make it permanent or ask for a delay. `Classify` can make it permanent too.
#[proc_macro_attribute]
pub fn job(arguments: TokenStream, item: TokenStream) -> TokenStream {
    expand("job", arguments, item, external_call::job)
}

/// Defines a saga: a long-running process over several messages.
///
/// Write the attribute on the struct with the state, and on one `impl` with the methods. The methods have no I/O. Their
/// events and timeouts are committed together with the state and the inbox row.
///
/// ```
/// use std::time::Duration;
///
/// use outbox_runtime::prelude::*;
/// # #[domain_event(version = 1)] struct OrderPlaced { order_id: i64, cents: i64 }
/// # #[domain_event(version = 1)] struct StockWanted { order_id: i64 }
/// # #[domain_event(version = 1)] struct StockReturnWanted { order_id: i64 }
/// # #[domain_event(version = 1)] struct RefundWanted { order_id: i64, cents: i64 }
/// # #[domain_event(version = 1)] struct PaymentReceived { reference: i64 }
///
/// #[saga(id = i64, events(StockWanted, StockReturnWanted, RefundWanted))]
/// struct Fulfilment {
///     cents: i64,
/// }
///
/// #[saga(consumer = "ordering.fulfilment", correlate = order_id, overdue_after = "2d")]
/// impl Fulfilment {
///     fn placed(event: &OrderPlaced, saga: &mut SagaContext<Self>) -> Self {
///         let order_id = saga.id();
///         saga.raise_with_undo(StockWanted { order_id }, StockReturnWanted { order_id });
///         saga.schedule(Self::NOT_PAID, Duration::from_mins(30));
///         Self { cents: event.cents }
///     }
///
///     #[correlate(event.reference)]
///     fn paid(&mut self, _: &PaymentReceived, _: &mut SagaContext<Self>) -> Next {
///         Next::Complete
///     }
///
///     #[timeout]
///     fn not_paid(&mut self, saga: &mut SagaContext<Self>) -> Next {
///         saga.compensate();
///         Next::Complete
///     }
///
///     #[after_end]
///     fn paid_too_late(&mut self, _: &PaymentReceived, saga: &mut SagaContext<Self>) {
///         if saga.is_compensated() {
///             saga.raise(RefundWanted { order_id: saga.id(), cents: self.cents });
///         }
///     }
/// }
/// ```
///
/// # The struct
///
/// | key | meaning | default |
/// |---|---|---|
/// | `id = OrderId` | The type of the saga's id. A time with an offset needs `offset_in_key`. | required |
/// | `events(A, B)` | The events that the saga can raise, including compensations. | none |
/// | `version = 2` | The version of the stored state. | 1 |
/// | `upcast_from = FulfilmentV1` | The state of the previous version: a struct with `#[saga(id = ..)]` and no methods. Implement `From` to convert it. | none |
/// | `without_methods` | Allows a program in which the struct has no `impl` with `#[saga]`. Otherwise, the app does not start. | off |
/// | `crate = "::outbox_runtime"` | The path of the runtime, if the dependency is renamed or another crate re-exports it. | `::outbox_runtime` |
///
/// The attribute derives `Serialize` and `Deserialize` with `deny_unknown_fields`, so an older release never drops a
/// newer field. In nested types, a step keeps the keys that it does not know. `#[serde(flatten)]` is an error.
/// So is `#[serde(skip)]`, unless the field's type is `outbox_runtime::Skipped<T>`.
///
/// # The `impl`
///
/// | key | meaning | default |
/// |---|---|---|
/// | `consumer = "ordering.fulfilment"` | The stored name of the saga and of its consumer. Do not change it. | required |
/// | `correlate = order_id` | The field of each event that contains the saga's id. | required, unless each event has `#[correlate]` |
/// | `overdue_after = "2d"` | The age at which a running saga degrades the health, with the unit `ms`, `s`, `m`, `h` or `d`; or `none`. | 7 days |
/// | `after_end = ignore` | Acknowledges events after the end that have no method with `#[after_end]`. | they become dead letters |
/// | `without_start = ignore` | Acknowledges events whose saga does not start within `wait_for_start`. | they become dead letters after a day |
/// | `wait_for_start = "10m"` | How long such events wait for the start; `none` ignores them at once. It requires `without_start`. | 1 day |
/// | `restartable = true` | Allows an id to start again after its end. | `false` |
/// | `unordered` | Allows a request and its compensation in different consumers or topics, where the compensation can come first. Otherwise, the app does not start. | off |
/// | `unique_across_tenants`, `without_tenant` | In a service with tenants: the id needs no tenant; a message may lack the tenant. | off |
/// | `crate = "::outbox_runtime"` | The path of the runtime, if the dependency is renamed or another crate re-exports it. | `::outbox_runtime` |
///
/// | method | effect |
/// |---|---|
/// | `fn(&Event, &mut SagaContext<Self>) -> Self` | Starts the saga. At least one is required. |
/// | `fn(&mut self, &Event, &mut SagaContext<Self>) -> Next` | Continues a running saga. |
/// | `#[timeout] fn(&mut self, &mut SagaContext<Self>) -> Next` | Handles a timeout. `fn not_paid` declares the constant `Self::NOT_PAID`. |
/// | `#[after_end] fn(&mut self, &Event, &mut SagaContext<Self>)` | Handles an event that arrives after the end. |
///
/// After the context, a method can take settings from `App::state`, such as `State(limits): State<Limits>`.
/// An event, or a `transparent` enum of events, has at most one method of each kind. `#[correlate(OrderId::from(event.reference))]`
/// on one of them computes the id for all; `event` is a reference to the event. Helpers belong in another `impl`.
///
/// A timeout is stored under the name of its method. If you rename the method, write
/// `#[timeout(renamed_from = "old_name")]`, or `renamed_from = ["first", "second"]` for several names.
#[proc_macro_attribute]
pub fn saga(arguments: TokenStream, item: TokenStream) -> TokenStream {
    expand("saga", arguments, item, saga::saga)
}

/// Declares the type of a handler's `after`. Not public API.
#[doc(hidden)]
#[proc_macro_derive(add_external_call_to_this_function, attributes(after))]
pub fn add_external_call_to_this_function(input: TokenStream) -> TokenStream {
    idempotent_handler::after::alias(input.into()).into()
}

#[doc(hidden)]
#[proc_macro]
pub fn __id_without_duplicates(input: TokenStream) -> TokenStream {
    typed_id::without_duplicates(input.into()).into()
}

#[cfg(test)]
mod tests;
