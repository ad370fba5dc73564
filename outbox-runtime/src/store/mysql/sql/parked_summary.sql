-- Counts the parked messages of each consumer. ?1 number of failed attempts from which a message counts as failing,
-- ?2 maximum of each count.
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
