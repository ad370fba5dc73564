-- The keys that retention_inbox.sql removes, with its arguments. It contains keys_rule.sql.

-- not on postgres

-- on sqlite, mysql
SELECT own.consumer, own.idempotency_key
FROM inbox_message AS own
WHERE
{rows}
    -- Parked messages can be retried at any time. Their keys are kept, so that a retry has no second effect.
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.consumer = own.consumer AND parked.idempotency_key = own.idempotency_key AND parked.lane IS NOT NULL
    )
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.message_id = own.message_id AND parked.consumer IN (own.consumer, '', '@relay')
            AND parked.lane IS NOT NULL
    )
ORDER BY own.processed_at -- only mysql
ORDER BY own.processed_at, own.consumer, own.idempotency_key -- only sqlite
LIMIT ?5
