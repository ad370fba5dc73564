-- Inserts ticks: $1 names of their schedules, $2 planned Unix seconds, $3 message ids, $4 shards, $5 Unix milliseconds.
INSERT INTO outbox_message (
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    correlation_id, producer, occurred_at, headers, payload
)
SELECT
    tick.shard, tick.message_id, schedule.event_type, schedule.schema_version, 'outbox.schedule', schedule.name,
    tick.planned, tick.message_id::text, schedule.producer, to_timestamp(tick.occurred_at / 1000.0),
    -- The type jsonb refuses the escape of NUL, which a propagated header can have.
    concat(
        coalesce(substring(schedule.headers FROM '^([^["]*[{][^"]*".*)[}]') || ',', '{'),
        '"outboxschedule":', to_json(schedule.time_zone || ' ' || schedule.expression), '}'
    )::json,
    schedule.payload::json
FROM unnest($1::text[], $2::bigint[], $3::uuid[], $4::bigint[], $5::bigint[])
    AS tick (name, planned, message_id, shard, occurred_at)
JOIN outbox_recurring AS schedule ON schedule.name = tick.name
ORDER BY tick.planned, schedule.name
