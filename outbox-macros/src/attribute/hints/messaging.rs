//! Hints for events, handlers, external calls and sagas.

use super::{Hints, NO_KEY};

pub(crate) const EVENT: Hints = &[
    ("table", "all events are stored in the outbox"),
    (
        "events",
        "write `#[aggregate(events(...))]` on the aggregate",
    ),
    (
        "consumer",
        "write `#[idempotent_handler(consumer = \"...\")]` on the handler",
    ),
    (
        "schema_version revision",
        "write `version` with an integer from 1",
    ),
    (
        "type event_type type_name rename",
        "write `name = \"...\"` to set the stored name",
    ),
    (
        "alias renamed_from",
        "stored events keep their name; write the old one in `name = \"...\"`, and rename only the type",
    ),
    (
        "rename_all tag content untagged deny_unknown_fields default transparent",
        "write it in `#[serde(...)]` below the attribute",
    ),
    (
        "derive derives",
        "the attribute derives serde's traits; write other derives below it",
    ),
    (
        "id unique idempotency_key dedup business_key",
        "write a business key, such as `key = \"{order_id}:paid\"`",
    ),
    (
        "aggregate aggregate_type",
        "list the event in `#[aggregate(events(...))]` on the aggregate",
    ),
    (
        "partition_key ordering_key aggregate_id",
        "events are ordered by the aggregate that raises them; remove this key",
    ),
    (
        "upcast upcaster upcast_to from previous",
        "write `upcast_from = OlderType` on the newer type, and implement `From`",
    ),
    (
        "ttl expires expires_after",
        "write `expires_after = \"10m\"` on the handler",
    ),
    (
        "encrypt encrypted personal pii",
        "give personal fields the type `Personal<T>` of the crate `outbox-personal-data`",
    ),
    (
        "header headers",
        "set headers with `MessageContext::header` or `uow.set_header`",
    ),
];

const RETRIES: (&str, &str) = (
    "retry retries max_retries max_attempts tries retry_policy retry_delay",
    "write `attempts = 3` for a first attempt and two retries, and `backoff = \"15s\"` for the first delay",
);

pub(crate) const HANDLER: Hints = &[
    RETRIES,
    (
        "failure_event on_failure on_fail on_failed on_error on_dead on_dead_letter dead_letter dlq fault fallback",
        "write `final_failure` with a function that builds the event for a message that has failed for good",
    ),
    (
        "rate_limit rate throttle per_second rps",
        "write `rate_limit = \"10/s\"` on an `#[external_call]`, outside of `handler(..)`",
    ),
    (
        "event events on message",
        "write the event as the first argument: `event: Envelope<OrderPaid>`",
    ),
    ("version", "write a range: `versions = 1..=2`"),
    (
        "batch batched batch_size group_size max_batch size",
        "write `grouped` or take `events: &[Envelope<OrderPaid>]`, and set the size with `ConsumerOptions::batch_size`",
    ),
    (
        "name queue endpoint processing_group",
        "write `consumer = \"...\"` to name the handler",
    ),
    (
        "state",
        "write the state as an argument: `State(limits): State<Limits>`",
    ),
    (
        "id idempotency_key dedup dedup_key",
        "write `key = \"{message_id}\"`, or a business key such as `key = \"{event.order_id}\"`",
    ),
    (
        "group group_id consumer_group",
        "`consumer = \"...\"` names the handler, `ConsumerOptions::group` sets the group at the broker, and `grouped` handles messages in batches",
    ),
    (
        "offset from start_from start_at replay auto_offset_reset",
        START,
    ),
    (
        "ttl expires",
        "write `expires_after = \"10m\"` to skip old messages; `max_age` limits retries",
    ),
    ("no_timeout", "write `timeout = none`"),
    (
        "alias renamed_to",
        "write the new name in `consumer = \"...\"`, and the old one in `renamed_from = \"...\"`",
    ),
    (
        "filter when if condition",
        "return `Ok(())` from the handler for the events that it ignores",
    ),
    (
        "ordered order_by partition_key ordering_key",
        "a consumer gets the events of each aggregate in order; `sequence(..)` checks the order of other streams",
    ),
    (
        "of late gap number first",
        "write it inside of `sequence(..)`",
    ),
    (
        "before depends_on priority",
        "to run after another handler, handle an event that it raises; `after` is for an external call",
    ),
    (
        "transaction transactional no_transaction on_unknown",
        "a handler always has a transaction; call other systems in an `#[external_call]`",
    ),
];

pub(crate) const START: &str = "remove it to get only new events; `start = beginning` replays all past events, and `start = oldest` those that retention has kept";

pub(crate) const SEQUENCE: Hints = &[
    ("expires_after", "write it after `sequence(..)`"),
    (
        "key by stream partition_key",
        "write `of = \"...\"` to name the stream",
    ),
    (
        "field version counter",
        "write `number = event.entry` with the field that counts the messages",
    ),
    (
        "start from",
        "write `first` with the number at which a stream starts",
    ),
];

pub(crate) const QUEUE: Hints = &[
    (
        "key by partition partition_key",
        "write `per = \"{event.customer}\"` to name what takes turns",
    ),
    (
        "limit max global global_limit",
        "`total` limits all running jobs, and `each` those of one key",
    ),
    (
        "concurrency rate_limit unique",
        "write it after `queue(..)`",
    ),
    (
        "name _",
        "each job has its own queue, which needs no name; write limits such as `queue(total = 10)`",
    ),
];

pub(crate) const CALL: Hints = &[
    ("per each total priority", "write it inside of `queue(..)`"),
    RETRIES,
    (
        "final_failure failure_event on_failure on_fail on_failed on_error on_dead on_dead_letter dead_letter dlq fault fallback",
        "write `final_failure` in the handler's `#[idempotent_handler]`, or in `handler(..)`",
    ),
    (
        "rate max_rate limit limiter throttle quota per_second per_minute requests_per_second rps",
        "write `rate_limit` with the requests of all instances, such as `rate_limit = \"10/s\"`",
    ),
    (
        "expires_after expires ttl",
        "a call does not expire; write `expires_after` on a handler that raises an event, and make the call for that event",
    ),
    (
        "burst",
        "the burst is two requests and those of half a second; choose a `rate_limit` that leaves room for it",
    ),
    (
        "key consumer versions start shared_key offset_in_key unique_across_tenants without_tenant",
        "write it in the handler's `#[idempotent_handler]`, or in `handler(..)`",
    ),
    (
        "idempotency_key",
        "pass `call.key()` to the provider; the handler's `key` decides which messages are duplicates",
    ),
    (
        "idempotent on_timeout within at_most_once at_least_once",
        "`on_unknown` decides whether a call with an unknown result is made again",
    ),
    (
        "workers parallel max_concurrency concurrency_limit",
        "write `concurrency` with the number of simultaneous calls",
    ),
    (
        "alias renamed_from",
        "calls are stored under their name; keep the old one in `name`, and rename only the function",
    ),
    (
        "url method client state",
        "make the request in the function, and take its client as an argument: `State(client): State<Client>`",
    ),
    (
        "after",
        "write `after` with the name of this function on its handler",
    ),
];

/// Those of [`CALL`] follow.
pub(crate) const JOB: Hints = &[
    (
        "on_unknown idempotent on_timeout within at_most_once at_least_once",
        "a job may run twice; use `#[external_call]` for work that must not",
    ),
    (
        "failure_event on_failure on_fail on_failed on_error on_dead on_dead_letter dead_letter dlq fault fallback",
        "write `final_failure` with a function that builds the event for a job that has failed for good",
    ),
    (
        "key consumer versions start shared_key offset_in_key unique_across_tenants",
        "write it in `handler(key = \"{message_id}\", ..)`; to merge waiting jobs, write `unique = \"{event.member}\"`",
    ),
    (
        "without_handler",
        "write `own_handler` if a handler names the job with `after`",
    ),
];

pub(crate) const SAGA_STATE: Hints = &[(
    "consumer correlate overdue_after after_end without_start wait_for_start restartable unordered unique_across_tenants without_tenant",
    "move it to `#[saga(...)]` on the `impl`",
)];

pub(crate) const SAGA_IMPL: Hints = &[(
    "id offset_in_key events version upcast_from without_methods",
    "move it to `#[saga(...)]` on the struct",
)];

/// For the struct and the `impl`.
pub(crate) const SAGA: Hints = &[
    (
        "name queue",
        "write `consumer = \"...\"` on the `impl` to name the saga",
    ),
    (
        "alias renamed_from",
        "sagas are stored under their `consumer`; keep it, and rename only the struct",
    ),
    (
        "key correlation correlation_id correlate_by association_property",
        "write `correlate = order_id` on the `impl`",
    ),
    (
        "timeout deadline ttl expires_after",
        "call `saga.schedule` for a method with `#[timeout]`; `overdue_after` only reports an old saga",
    ),
    (
        "start starts_with started_by initiated_by initially handles",
        "write a method for each event that the saga handles; one without `self` starts it",
    ),
    (
        "end ends_with completed_by",
        "return `Next::Complete` from a method",
    ),
    (
        "compensate compensation compensations undo",
        "call `saga.raise_with_undo` for each step, and `saga.compensate` after a failure",
    ),
    (
        "table repository persistence",
        "the runtime stores all sagas in its own table; remove this key",
    ),
];

pub(crate) const TIMEOUT: Hints = &[
    (
        "after duration delay seconds",
        "pass the duration to `saga.schedule`",
    ),
    (
        NO_KEY,
        "write `#[timeout]`, and pass the duration to `saga.schedule`",
    ),
    (
        "name",
        "a timeout has the name of its method; write a former name in `renamed_from = \"...\"`",
    ),
];

/// For handlers, calls and sagas.
pub(crate) const CONSUMER: Hints = &[
    (
        "retry retries max_retries attempts max_attempts backoff retry_policy",
        "pass a `RetryPolicy` to `ConsumerOptions::retry_of` for this consumer",
    ),
    (
        "concurrency workers parallel max_concurrency concurrency_limit",
        "set it for all consumers with `ConsumerOptions::concurrency`",
    ),
    (
        "prefetch prefetch_count",
        "set it for all consumers with `ConsumerOptions::prefetch`",
    ),
    (
        "no_tenant",
        "write `without_tenant` on a handler or a saga whose messages may lack a tenant",
    ),
];

/// For events and all that consume them.
pub(crate) const MESSAGE: Hints = &[
    (
        "cron schedule every interval recurring",
        "raise an event at each tick with `App::recurring` (cargo feature `recurring`), and handle that event",
    ),
    (
        "delay delayed run_at",
        "raise the event with `uow.raise_after` or `uow.raise_at`",
    ),
    (
        "topic subject exchange routing_key stream channel",
        "assign the event to a topic with `Topics::topic`, and pass that to `BrokerOptions::topics`",
    ),
    (
        "tenant tenants tenant_id with_tenant per_tenant require_tenant unique_per_tenant",
        "declare tenants with `OutboxBuilder::tenants`; then each message needs one, and each key contains it",
    ),
];

/// For unknown placeholders in the template of a key.
pub(crate) const PLACEHOLDER: Hints = &[
    (
        "tenant tenant_id",
        "declare tenants with `OutboxBuilder::tenants` instead, which adds the tenant to keys",
    ),
    (
        "header headers",
        "a key can't contain a header; `OutboxBuilder::tenants` adds the tenant, and other values need a field in the event",
    ),
    (
        "now timestamp occurred_at uuid random",
        "a time or a random value gives a repeated event another key; use what identifies it, such as an order's id",
    ),
];
