-- The rows for insert_keyed_events.sql. $1 a JSON array of rows, as text.
FROM json_to_recordset($1::text::json) AS e (
    place bigint, shard smallint, message_id uuid, event_type text, schema_version integer,
    aggregate_type text, aggregate_id text, sequence bigint, business_key text, payload text,
    correlation_id text, causation_id text, producer text, traceparent text, tracestate text, headers text
)
ORDER BY e.place
