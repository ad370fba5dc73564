-- on postgres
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

-- on sqlite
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

-- on mysql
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
