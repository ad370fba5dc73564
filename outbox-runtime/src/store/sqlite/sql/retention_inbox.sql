-- ?1 maximum time, ?2 minimum time, ?4 maximum number, ?5 whether to archive the rows, ?6 consumers whose keys stay.
-- Returns the number of deleted rows.
INSERT INTO inbox_message_archive (consumer, idempotency_key, message_id, event_type, processed_at)
SELECT consumer, idempotency_key, message_id, event_type, processed_at
FROM inbox_message
WHERE ?5 AND (consumer, idempotency_key) IN (
    SELECT message.consumer, message.idempotency_key
    FROM inbox_message AS message
    WHERE message.processed_at < ?1 AND message.processed_at >= ?2
        AND message.consumer NOT IN (SELECT value FROM json_each(?6))
        -- Parked messages can be retried at any time. Their keys are kept, so that a retry has no second effect.
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = message.consumer
                AND parked.idempotency_key = message.idempotency_key
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.message_id = message.message_id
                AND parked.consumer IN (message.consumer, '', '@relay')
                AND parked.lane IS NOT NULL
        )
    ORDER BY message.processed_at, message.consumer, message.idempotency_key
    LIMIT ?4
);

-- Some of these keys may stay. Then, republishing refuses a few more events than necessary.
INSERT INTO inbox_retention AS known (only_row, removed_until)
SELECT 1, ?1
WHERE json_array_length(?6) = 0 AND EXISTS (SELECT 1 FROM inbox_message AS message WHERE message.processed_at < ?1)
UNION ALL
-- With consumers whose keys stay, the next step begins there, so it must be exact.
SELECT 1, max(processed_at) FROM (
    SELECT message.processed_at
    FROM inbox_message AS message
    WHERE json_array_length(?6) > 0 AND message.processed_at < ?1 AND message.processed_at >= ?2
        AND message.consumer NOT IN (SELECT value FROM json_each(?6))
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = message.consumer
                AND parked.idempotency_key = message.idempotency_key
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.message_id = message.message_id
                AND parked.consumer IN (message.consumer, '', '@relay')
                AND parked.lane IS NOT NULL
        )
    ORDER BY message.processed_at, message.consumer, message.idempotency_key
    LIMIT ?4
)
HAVING count(*) > 0
ON CONFLICT (only_row) DO UPDATE SET removed_until = max(known.removed_until, excluded.removed_until);

DELETE FROM inbox_message
WHERE (consumer, idempotency_key) IN (
    SELECT message.consumer, message.idempotency_key
    FROM inbox_message AS message
    WHERE message.processed_at < ?1 AND message.processed_at >= ?2
        AND message.consumer NOT IN (SELECT value FROM json_each(?6))
        -- Parked messages can be retried at any time. Their keys are kept, so that a retry has no second effect.
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = message.consumer
                AND parked.idempotency_key = message.idempotency_key
                AND parked.lane IS NOT NULL
        )
        AND NOT EXISTS (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.message_id = message.message_id
                AND parked.consumer IN (message.consumer, '', '@relay')
                AND parked.lane IS NOT NULL
        )
    ORDER BY message.processed_at, message.consumer, message.idempotency_key
    LIMIT ?4
);

SELECT changes()
