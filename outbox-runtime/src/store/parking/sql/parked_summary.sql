-- Counts the parked messages of each consumer. $1 number of failed attempts from which a message counts as failing, $2
-- maximum of each count.

-- on postgres
-- Without ORDER BY, the planner would scan all lanes for a consumer that has few.
WITH RECURSIVE consumer (name) AS (
    SELECT min(first.consumer) FROM outbox_parked_message AS first WHERE first.lane IS NOT NULL
    UNION ALL
    SELECT (
        SELECT min(next.consumer)
        FROM outbox_parked_message AS next
        WHERE next.consumer > consumer.name AND next.lane IS NOT NULL
    )
    FROM consumer
    WHERE consumer.name IS NOT NULL
),
counted AS (
    SELECT
        consumer.name,
        (
            SELECT count(*)
            FROM (
                SELECT FROM outbox_parked_message AS parked
                WHERE parked.consumer = consumer.name AND parked.lane IS NOT NULL
                ORDER BY parked.lane, parked.id
                LIMIT $2
            ) AS parked
        ) AS parked,
        (
            SELECT count(*)
            FROM (
                SELECT FROM outbox_parked_lane AS lane
                -- No value lies between these two. With IN, the index would not provide the order.
                WHERE lane.consumer = consumer.name AND lane.waits_for BETWEEN 'operator' AND 'other_release'
                ORDER BY lane.waits_for, lane.next_attempt_at
                LIMIT $2
            ) AS dead
        ) AS dead,
        retried.*,
        unread.messages AS unread,
        coalesce(
            (
                SELECT lane.lane
                FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for = 'operator'
                ORDER BY lane.next_attempt_at
                LIMIT 1
            ),
            (
                SELECT lane.lane
                FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for = 'other_release'
                ORDER BY lane.next_attempt_at
                LIMIT 1
            ),
            (
                SELECT lane.lane
                FROM (
                    SELECT lane.*
                    FROM outbox_parked_lane AS lane
                    WHERE lane.consumer = consumer.name AND lane.waits_for = 'retry'
                    ORDER BY lane.next_attempt_at
                    LIMIT $2
                ) AS lane
                WHERE lane.attempts >= $1 OR lane.next_attempt_at < clock_timestamp() - interval '1 minute'
                ORDER BY lane.next_attempt_at
                LIMIT 1
            ),
            unread.lane
        ) AS example
    FROM consumer
    CROSS JOIN LATERAL (
        SELECT
            count(*) FILTER (WHERE lane.attempts > 0) AS retrying,
            count(*) FILTER (WHERE lane.attempts >= $1) AS failing,
            count(*) FILTER (WHERE lane.next_attempt_at < clock_timestamp() - interval '1 minute') AS overdue
        FROM (
            SELECT lane.*
            FROM outbox_parked_lane AS lane
            WHERE lane.consumer = consumer.name AND lane.waits_for = 'retry'
            ORDER BY lane.next_attempt_at
            LIMIT $2
        ) AS lane
    ) AS retried
    CROSS JOIN LATERAL (
        SELECT count(*) AS messages, min(lane.lane) AS lane
        FROM (
            SELECT lane.*
            FROM outbox_parked_lane AS lane
            WHERE lane.consumer = consumer.name AND lane.waits_for = 'program'
            ORDER BY lane.next_attempt_at
            LIMIT $2
        ) AS lane
        WHERE (
            SELECT parked.parked_at
            FROM outbox_parked_message AS parked
            WHERE parked.consumer = lane.consumer AND parked.lane = lane.lane
            ORDER BY parked.id
            LIMIT 1
        ) < clock_timestamp() - interval '1 minute'
    ) AS unread
    WHERE consumer.name IS NOT NULL
)
SELECT
    nullif(counted.name, '@relay'),
    counted.parked,
    counted.dead,
    counted.retrying,
    counted.failing,
    counted.overdue,
    example.message_id,
    example.event_type,
    example.schema_version,
    (
        SELECT attempt.cause
        FROM outbox_parked_attempt AS attempt
        WHERE attempt.parked_id = example.id
        ORDER BY attempt.id DESC
        LIMIT 1
    ),
    counted.unread
FROM counted
LEFT JOIN LATERAL (
    SELECT parked.*
    FROM outbox_parked_message AS parked
    WHERE parked.consumer = counted.name AND parked.lane = counted.example
    ORDER BY parked.id
    LIMIT 1
) AS example ON true

-- on sqlite
WITH RECURSIVE consumer (name) AS (
    SELECT min(first.consumer) FROM outbox_parked_message AS first WHERE first.lane IS NOT NULL
    UNION ALL
    SELECT (
        SELECT min(next.consumer)
        FROM outbox_parked_message AS next
        WHERE next.consumer > consumer.name AND next.lane IS NOT NULL
    )
    FROM consumer
    WHERE consumer.name IS NOT NULL
),
counted AS (
    SELECT
        consumer.name,
        (
            SELECT count(*)
            FROM (
                SELECT 1 FROM outbox_parked_message AS parked
                WHERE parked.consumer = consumer.name AND parked.lane IS NOT NULL
                LIMIT ?2
            ) AS parked
        ) AS parked,
        (
            SELECT count(*)
            FROM (
                SELECT 1 FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for IN ('operator', 'other_release')
                LIMIT ?2
            ) AS dead
        ) AS dead,
        (
            SELECT count(*)
            FROM (
                SELECT lane.*
                FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for = 'retry'
                ORDER BY lane.next_attempt_at
                LIMIT ?2
            ) AS lane
            WHERE lane.attempts > 0
        ) AS retrying,
        (
            SELECT count(*)
            FROM (
                SELECT lane.*
                FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for = 'retry'
                ORDER BY lane.next_attempt_at
                LIMIT ?2
            ) AS lane
            WHERE lane.attempts >= ?1
        ) AS failing,
        (
            SELECT count(*)
            FROM (
                SELECT lane.*
                FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for = 'retry'
                ORDER BY lane.next_attempt_at
                LIMIT ?2
            ) AS lane
            WHERE lane.next_attempt_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - 60000
        ) AS overdue,
        (
            SELECT count(*)
            FROM (
                SELECT lane.*
                FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for = 'program'
                LIMIT ?2
            ) AS lane
            WHERE (
                SELECT parked.parked_at
                FROM outbox_parked_message AS parked
                WHERE parked.consumer = lane.consumer AND parked.lane = lane.lane
                ORDER BY parked.id
                LIMIT 1
            ) < CAST(unixepoch('subsec') * 1000 AS INTEGER) - 60000
        ) AS unread,
        coalesce(
            (
                SELECT lane.lane
                FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for = 'operator'
                LIMIT 1
            ),
            (
                SELECT lane.lane
                FROM outbox_parked_lane AS lane
                WHERE lane.consumer = consumer.name AND lane.waits_for = 'other_release'
                LIMIT 1
            ),
            (
                SELECT lane.lane
                FROM (
                    SELECT lane.*
                    FROM outbox_parked_lane AS lane
                    WHERE lane.consumer = consumer.name AND lane.waits_for = 'retry'
                    ORDER BY lane.next_attempt_at
                    LIMIT ?2
                ) AS lane
                WHERE lane.attempts >= ?1 OR lane.next_attempt_at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - 60000
                ORDER BY lane.next_attempt_at
                LIMIT 1
            ),
            (
                SELECT lane.lane
                FROM (
                    SELECT lane.*
                    FROM outbox_parked_lane AS lane
                    WHERE lane.consumer = consumer.name AND lane.waits_for = 'program'
                    LIMIT ?2
                ) AS lane
                WHERE (
                    SELECT parked.parked_at
                    FROM outbox_parked_message AS parked
                    WHERE parked.consumer = lane.consumer AND parked.lane = lane.lane
                    ORDER BY parked.id
                    LIMIT 1
                ) < CAST(unixepoch('subsec') * 1000 AS INTEGER) - 60000
                LIMIT 1
            )
        ) AS example
    FROM consumer
    WHERE consumer.name IS NOT NULL
)
SELECT
    nullif(counted.name, '@relay'),
    counted.parked,
    counted.dead,
    counted.retrying,
    counted.failing,
    counted.overdue,
    example.message_id,
    example.event_type,
    example.schema_version,
    (
        SELECT attempt.cause
        FROM outbox_parked_attempt AS attempt
        WHERE attempt.parked_id = example.id
        ORDER BY attempt.id DESC
        LIMIT 1
    ),
    counted.unread
FROM counted
LEFT JOIN outbox_parked_message AS example ON example.id = (
    SELECT parked.id
    FROM outbox_parked_message AS parked
    WHERE parked.consumer = counted.name AND parked.lane = counted.example
    ORDER BY parked.id
    LIMIT 1
)

-- on mysql
SELECT consumer FROM outbox_parked_message WHERE lane IS NOT NULL GROUP BY consumer ORDER BY consumer;
-- @each
WITH dead AS (
    SELECT lane FROM outbox_parked_lane WHERE consumer = ?found.consumer AND waits_for IN ('operator', 'other_release')
        ORDER BY waits_for LIMIT ?2
),
retried AS (
    SELECT lane, attempts, next_attempt_at, next_attempt_at < utc_timestamp(6) - INTERVAL 1 MINUTE AS is_overdue
    FROM outbox_parked_lane WHERE consumer = ?found.consumer AND waits_for = 'retry' ORDER BY next_attempt_at LIMIT ?2
),
-- MariaDB can't resolve its subquery if it is used twice.
unread AS (
    SELECT count(*) AS lanes, min(lane) AS lane FROM (SELECT lane FROM outbox_parked_lane WHERE consumer = ?found.consumer
        AND waits_for = 'program' LIMIT ?2) AS waiting
    WHERE (
        SELECT head.parked_at FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
        WHERE head.consumer = ?found.consumer AND head.lane = waiting.lane ORDER BY head.id LIMIT 1
    ) < utc_timestamp(6) - INTERVAL 1 MINUTE
)
SELECT
    nullif(?found.consumer, '@relay'),
    (SELECT count(*) FROM (SELECT 1 FROM outbox_parked_message WHERE consumer = ?found.consumer
        AND lane IS NOT NULL LIMIT ?2) AS parked),
    (SELECT count(*) FROM dead),
    (SELECT count(*) FROM retried WHERE attempts > 0),
    (SELECT count(*) FROM retried WHERE attempts >= ?1),
    (SELECT count(*) FROM retried WHERE is_overdue),
    example.message_id, example.event_type, example.schema_version,
    (SELECT cause FROM outbox_parked_attempt FORCE INDEX (outbox_parked_attempt_of) WHERE parked_id = example.id
        ORDER BY id DESC LIMIT 1),
    chosen.unread
FROM (
    SELECT coalesce(
        (SELECT lane FROM dead LIMIT 1),
        (SELECT lane FROM retried WHERE attempts >= ?1 OR is_overdue ORDER BY next_attempt_at LIMIT 1),
        unread.lane
    ) AS lane, unread.lanes AS unread
    FROM unread
) AS chosen
LEFT JOIN outbox_parked_message AS example ON example.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = ?found.consumer AND head.lane = chosen.lane ORDER BY head.id LIMIT 1
)
