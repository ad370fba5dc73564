-- $1 message ids. Returns those that are parked in a lane without a failure: the message id, the consumer, the id of the
-- lane's first message, and the turn of that message:
--
-- claimed  Its call has a valid claim. A long claim outlasts a crash, so it counts only in its first and last 30 s.
-- later    It is not due, or five lanes of its consumer are retried, so that the circuit breaker can be open.
-- busy     It is due, an instance runs, and other calls of its consumer have a valid claim.
-- next     It has been due for less than a minute, and an instance runs.
-- due      It is due.

-- on postgres, sqlite, mysql
SELECT
    own.message_id, own.consumer, head.message_id,
    CASE
        WHEN made.state = 'running' AND made.lease_until > clock.instant
            AND (made.lease_until < clock.instant + interval '30 seconds' OR made.first_sent_at > clock.instant - interval '30 seconds') -- only postgres
            AND (made.lease_until < clock.instant + 30000 OR made.first_sent_at > clock.instant - 30000) -- only sqlite
            AND (made.lease_until < clock.instant + INTERVAL 30 SECOND OR made.first_sent_at > clock.instant - INTERVAL 30 SECOND) -- only mysql
            THEN 'claimed'
        WHEN lane.next_attempt_at > clock.instant OR own.consumer IN (
            SELECT consumer FROM (
                SELECT consumer FROM outbox_parked_lane
                WHERE failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0
                ORDER BY failed_id DESC LIMIT 1000
            ) AS retried
            GROUP BY consumer HAVING count(*) >= 5
        ) THEN 'later'
        WHEN NOT EXISTS (SELECT 1 FROM outbox_lease WHERE role = 'consumer' AND ends_at > clock.instant) THEN 'due'
        WHEN own.consumer IN (
            SELECT consumer FROM (
                SELECT consumer, state, lease_until FROM inbox_call
                WHERE state IN ('running', 'unknown') -- only postgres, sqlite
                WHERE state = 'running' -- only mysql
                ORDER BY id DESC LIMIT 1000
            ) AS unsettled
            WHERE state = 'running' AND lease_until > statement_timestamp() -- only postgres
            WHERE state = 'running' AND lease_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
            WHERE lease_until > utc_timestamp(6) -- only mysql
        ) THEN 'busy'
        WHEN lane.next_attempt_at > clock.instant - interval '1 minute' THEN 'next' -- only postgres
        WHEN lane.next_attempt_at > clock.instant - 60000 THEN 'next' -- only sqlite
        WHEN lane.next_attempt_at > clock.instant - INTERVAL 1 MINUTE THEN 'next' -- only mysql
        ELSE 'due'
    END
FROM (SELECT statement_timestamp() AS instant) AS clock -- only postgres
FROM (SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER) AS instant) AS clock -- only sqlite
FROM (SELECT utc_timestamp(6) AS instant) AS clock -- only mysql
CROSS JOIN outbox_parked_message AS own
-- CROSS JOIN makes SQLite keep the order of the tables.
CROSS JOIN outbox_parked_lane AS lane ON lane.consumer = own.consumer AND lane.lane = own.lane -- only sqlite
JOIN outbox_parked_lane AS lane ON lane.consumer = own.consumer AND lane.lane = own.lane -- only postgres, mysql
JOIN outbox_parked_message AS head ON head.id = (
    SELECT ahead.id FROM outbox_parked_message AS ahead
    WHERE ahead.consumer = own.consumer AND ahead.lane = own.lane
    ORDER BY ahead.id LIMIT 1
)
LEFT JOIN inbox_call AS made ON made.id = head.call_id
WHERE lane.waits_for = 'retry' AND lane.attempts = 0
    AND own.message_id = ANY ($1::uuid[]) -- only postgres
    AND own.message_id IN (SELECT unhex(value, '-') FROM json_each(?1)) -- only sqlite
    AND own.message_id IN (?1) -- only mysql
