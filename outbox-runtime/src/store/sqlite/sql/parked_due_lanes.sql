-- Returns the lanes of a consumer that a program can continue next, as `DueLane`, in the order in which they are due. ?1
-- consumer, ?2 maximum number of lanes, ?3 what the program can read as [[consumer, event type, version], ...], ?4 its own
-- release, ?5 handlers that no program has any more as [[consumer, event type], ...], ?6 whether to add the newest
-- untried lanes, ?7 number of untried lanes whose events are compared to find them.
SELECT
    next.consumer,
    next.lane,
    max(coalesce(next.next_attempt_at, 0) - CAST(unixepoch('subsec') * 1000 AS INTEGER), 0),
    CASE WHEN next.waits_for = 'other_release' THEN next.failed_release END,
    next.attempts = 0,
    EXISTS (SELECT 1 FROM inbox_call AS made WHERE made.id = parked.call_id AND made.answer IS NOT NULL),
    parked.event_type,
    parked.schema_version,
    parked.occurred_at,
    parked.message_id,
    next.queue_key,
    next.waits_for <> 'retry'
FROM (
    SELECT due.*
    FROM (
        SELECT lane.*
        FROM outbox_parked_lane AS lane
        WHERE lane.consumer = ?1 AND lane.waits_for = 'retry'
        ORDER BY lane.next_attempt_at
        LIMIT ?2
    ) AS due
    UNION
    SELECT newest.*
    FROM (
        SELECT untried.*
        FROM (
            SELECT lane.*
            FROM outbox_parked_lane AS lane
            WHERE ?6
                AND lane.consumer = ?1
                AND lane.waits_for = 'retry'
                AND lane.next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER)
                AND lane.attempts = 0
            ORDER BY lane.next_attempt_at DESC
            LIMIT ?7
        ) AS untried
        LEFT JOIN outbox_parked_message AS event ON event.id = (
            SELECT min(first.id) FROM outbox_parked_message AS first WHERE first.consumer = ?1 AND first.lane = untried.lane
        )
        ORDER BY event.occurred_at DESC, event.message_id DESC
        LIMIT ?2
    ) AS newest
    UNION
    SELECT waiting.*
    FROM (
        SELECT lane.*
        FROM json_each(?3) AS readable
        -- The ranges leave out the own release. An index can't search for values that differ.
        CROSS JOIN (SELECT '' AS oldest, ?4 AS behind UNION ALL SELECT ?4 || ' ', '~') AS other
        CROSS JOIN outbox_parked_lane AS lane
        WHERE readable.value ->> 0 = ?1
            AND lane.consumer = ?1
            AND lane.event_type = readable.value ->> 1
            AND lane.schema_version = readable.value ->> 2
            AND lane.failed_release >= other.oldest
            AND lane.failed_release < other.behind
            AND lane.waits_for IN ('program', 'other_release')
        LIMIT ?2
    ) AS waiting
    UNION
    SELECT waiting.*
    FROM (
        SELECT lane.*
        FROM json_each(?5) AS ended
        CROSS JOIN outbox_parked_lane AS lane INDEXED BY outbox_parked_lane_program
        WHERE ended.value ->> 0 = ?1
            AND lane.consumer = ?1
            AND lane.event_type = ended.value ->> 1
            AND lane.failed_release = ''
            AND lane.waits_for = 'program'
        LIMIT ?2
    ) AS waiting
) AS next
LEFT JOIN outbox_parked_message AS parked ON parked.id = (
    SELECT min(first.id) FROM outbox_parked_message AS first WHERE first.consumer = ?1 AND first.lane = next.lane
)
ORDER BY next.next_attempt_at, parked.id
