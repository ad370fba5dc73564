-- Inserts ticks: ?1 [{"name", "second", "message_id", "shard", "occurred_at"}, ...].
SELECT (SELECT slot FROM outbox_slot
    WHERE slot = timestampdiff(MICROSECOND, '2000-01-01', utc_timestamp(6)) DIV 100000 % 256
    LOCK IN SHARE MODE) AS slot;
INSERT INTO outbox_message (
    writer_slot, shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence,
    correlation_id, producer, occurred_at, headers, payload
)
SELECT
    ?found.slot, tick.shard, unhex(tick.message_id), schedule.event_type, schedule.schema_version,
    'outbox.schedule', schedule.name, tick.second,
    insert(insert(insert(insert(tick.message_id, 21, 0, '-'), 17, 0, '-'), 13, 0, '-'), 9, 0, '-'),
    schedule.producer,
    TIMESTAMP '1970-01-01 00:00:00' + INTERVAL tick.occurred_at * 1000 MICROSECOND,
    json_set(coalesce(schedule.headers, '{}'), '$.outboxschedule', concat(schedule.time_zone, ' ', schedule.expression)),
    schedule.payload
FROM rows_of(?1) AS tick
CROSS JOIN outbox_recurring AS schedule ON schedule.name = tick.name
ORDER BY tick.second, schedule.name
