-- $1 a JSON array of the events and the scheduled events, as text. Two inserts follow, one for each `part`.
WITH given AS (
    SELECT e.*, part, to_timestamp(due_millis / 1000.0) AS due_at, wait_millis / 1000.0 AS due_after
    FROM json_array_elements($1::text::json) WITH ORDINALITY AS parts (events, part)
    CROSS JOIN json_to_recordset(parts.events) AS e (
        place bigint, shard smallint, message_id uuid, event_type text, schema_version integer,
        aggregate_type text, aggregate_id text, sequence bigint, business_key text, payload text,
        correlation_id text, causation_id text, producer text, traceparent text, tracestate text, headers text,
        due_millis bigint, wait_millis bigint
    )
), later AS (
