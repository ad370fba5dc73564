-- Like job_events.sql, for $1 correlation ids and $2 message ids. It reads all events with those correlation ids.

-- on postgres
SELECT message_id, ceil(extract(epoch FROM due_at - statement_timestamp()) * 1000)::bigint
FROM outbox_scheduled
WHERE correlation_id IS NOT NULL AND message_id = ANY ($2::uuid[])
    AND left(correlation_id, 255) COLLATE "C" = ANY (ARRAY(SELECT left(id, 255) FROM unnest($1::text[]) AS id))
UNION ALL
SELECT message_id, NULL
FROM outbox_message
WHERE correlation_id IS NOT NULL AND message_id = ANY ($2::uuid[])
    AND left(correlation_id, 255) COLLATE "C" = ANY (ARRAY(SELECT left(id, 255) FROM unnest($1::text[]) AS id))
    AND NOT EXISTS (SELECT FROM inbox_retention WHERE removed_until >= occurred_at)

-- on sqlite
SELECT message_id, due_at - CAST(unixepoch('subsec') * 1000 AS INTEGER)
FROM outbox_scheduled
WHERE correlation_id IN (SELECT value FROM json_each(?1)) AND message_id IN (SELECT unhex(value, '-') FROM json_each(?2))
UNION ALL
SELECT message_id, NULL
FROM outbox_message
WHERE correlation_id IN (SELECT value FROM json_each(?1)) AND message_id IN (SELECT unhex(value, '-') FROM json_each(?2))
    AND NOT EXISTS (SELECT 1 FROM inbox_retention WHERE removed_until >= occurred_at)

-- on mysql
SELECT message_id, timestampdiff(MICROSECOND, utc_timestamp(6), due_at) DIV 1000
FROM outbox_scheduled FORCE INDEX (outbox_scheduled_correlation)
WHERE correlation_id IN (?1) AND message_id IN (?2)
UNION ALL
SELECT message_id, NULL
FROM outbox_message FORCE INDEX (outbox_message_correlation)
WHERE correlation_id IN (?1) AND message_id IN (?2)
    AND NOT EXISTS (SELECT 1 FROM inbox_retention WHERE removed_until >= occurred_at)
