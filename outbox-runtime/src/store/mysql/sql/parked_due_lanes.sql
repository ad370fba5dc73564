-- Returns the lanes of a consumer that a program can continue next, as `DueLane`, in the order in which they are due.
-- ?1 consumer, ?2 maximum number of lanes, ?3 what the program can read, ?4 its own
-- release, ?5 handlers that no program has any more, ?6 whether to add the newest
-- untried lanes, ?7 number of untried lanes whose events are compared to find them.
SELECT
    next.consumer,
    next.lane,
    greatest(coalesce(ceil(timestampdiff(MICROSECOND, utc_timestamp(6), next.next_attempt_at) / 1000), 0), 0),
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
                AND lane.next_attempt_at <= utc_timestamp(6)
                AND lane.attempts = 0
            ORDER BY lane.next_attempt_at DESC
            LIMIT ?7
        ) AS untried
        LEFT JOIN outbox_parked_message AS event ON event.id = (
            SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
            WHERE head.consumer = ?1 AND head.lane = untried.lane ORDER BY head.id LIMIT 1
        )
        ORDER BY event.occurred_at DESC, event.message_id DESC
        LIMIT ?2
    ) AS newest
    UNION
    SELECT waiting.*
    FROM (
        SELECT lane.*
        FROM rows_of(?3) AS readable
        CROSS JOIN outbox_parked_lane AS lane
        WHERE lane.consumer = ?1
            AND lane.event_type = readable.event_type
            AND lane.schema_version = readable.version
            AND lane.failed_release <> ?4
            AND lane.waits_for IN ('program', 'other_release')
        LIMIT ?2
    ) AS waiting
    UNION
    SELECT waiting.*
    FROM (
        SELECT lane.*
        FROM rows_of(?5) AS ended
        CROSS JOIN outbox_parked_lane AS lane
        WHERE lane.consumer = ?1
            AND lane.event_type = ended.value
            AND lane.failed_release = ''
            AND lane.waits_for = 'program'
        LIMIT ?2
    ) AS waiting
) AS next
LEFT JOIN outbox_parked_message AS parked ON parked.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = ?1 AND head.lane = next.lane ORDER BY head.id LIMIT 1
)
ORDER BY next.next_attempt_at, parked.id
