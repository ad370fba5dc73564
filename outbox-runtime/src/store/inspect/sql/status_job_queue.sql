-- $1 the stored name of a consumer, $2 maximum of each count. Returns the name of its call with the most running requests
-- or NULL, the number of these, and the number of its parked messages in the lanes that are due within $3, without
-- running and cancelled ones. With a queue key $4, the last number is that of all lanes of this key.

-- on postgres, sqlite, mysql
WITH running AS (
    SELECT name, message_id FROM (
        SELECT name, consumer, message_id, state, lease_until FROM inbox_call
        WHERE state IN ('running', 'unknown') -- only postgres, sqlite
        FORCE INDEX (inbox_call_unsettled) WHERE state = 'running' -- only mysql
        ORDER BY id DESC LIMIT $2
    ) AS unsettled
    WHERE consumer = $1 AND state = 'running'
        AND lease_until > statement_timestamp() -- only postgres
        AND lease_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
        AND lease_until > utc_timestamp(6) -- only mysql
),
busiest AS (SELECT name, count(*) AS requests FROM running GROUP BY name ORDER BY count(*) DESC, name LIMIT 1),
due AS (
    SELECT parked.message_id
    FROM (
        SELECT lane FROM (
            SELECT lane FROM outbox_parked_lane
            FORCE INDEX (outbox_parked_lane_due) -- only mysql
            WHERE consumer = $1 AND waits_for = 'retry'
                AND $4::text IS NULL -- only postgres
                AND $4 IS NULL -- only sqlite, mysql
                AND next_attempt_at <= statement_timestamp() + $3 * interval '1 second' -- only postgres
                AND next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) + $3 -- only sqlite
                AND next_attempt_at <= utc_timestamp(6) + INTERVAL $3 * 1000 MICROSECOND -- only mysql
            ORDER BY next_attempt_at LIMIT $2
        ) AS of_all
        UNION ALL
        SELECT lane FROM (
            SELECT lane FROM outbox_parked_lane
            FORCE INDEX (queue_order) -- only mysql
            WHERE consumer = $1 AND queue_key = $4 AND next_attempt_at IS NOT NULL
            ORDER BY queue_rank, next_attempt_at LIMIT $2
        ) AS of_key
    ) AS own
    CROSS JOIN LATERAL ( -- only postgres
        SELECT message_id FROM outbox_parked_message WHERE consumer = $1 AND lane = own.lane LIMIT $2 -- only postgres
    ) AS parked -- only postgres
    CROSS JOIN outbox_parked_message AS parked -- only sqlite
    STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (outbox_parked_message_lane) -- only mysql
        ON parked.consumer = $1 AND parked.lane = own.lane -- only sqlite, mysql
    LIMIT $2
)
SELECT
    (SELECT name FROM busiest),
    coalesce((SELECT requests FROM busiest), 0),
    (
        SELECT count(*) FROM due
        WHERE message_id NOT IN (SELECT message_id FROM running) AND NOT EXISTS (
            SELECT 1 FROM inbox_cancellation AS cancelled WHERE cancelled.message_id = due.message_id AND cancelled.consumer = $1
        )
    )
