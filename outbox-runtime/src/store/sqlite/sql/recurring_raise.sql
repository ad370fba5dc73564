-- Inserts ticks: ?1 [{"name", "second", "message_id", "shard", "occurred_at"}, ...].
INSERT INTO outbox_message (
    shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    correlation_id, producer, occurred_at, headers, payload
)
SELECT
    tick.value ->> 'shard', unhex(tick.value ->> 'message_id', '-'), schedule.event_type, schedule.schema_version,
    'outbox.schedule', schedule.name, tick.value ->> 'second', tick.value ->> 'message_id', schedule.producer,
    tick.value ->> 'occurred_at',
    json_set(coalesce(schedule.headers, '{}'), '$.outboxschedule', schedule.time_zone || ' ' || schedule.expression),
    schedule.payload
FROM json_each(?1) AS tick
CROSS JOIN outbox_recurring AS schedule ON schedule.name = tick.value ->> 'name'
ORDER BY tick.value ->> 'second', schedule.name
