-- $1 the stored name of a consumer, $2 its current name, $3 the prefix of a saga's own lane. Returns how many
-- milliseconds its oldest parked message has waited, or NULL. It reads up to 1,000 lanes of each kind: those that are due
-- first, that have failed first, and that wait for a program. With $4, the time before a lane was due counts only if it
-- has failed, because it was the wait for a rate limit. The same holds after the first claim of a call. The messages $5 are
-- left out.
--
-- The lanes of the queue keys $6, or with $7 all lanes, are limited: they are left out while they are due, and $4 holds for
-- them. It also reads the lanes $8.

-- on postgres, sqlite
WITH candidate AS (
    SELECT * FROM (
        SELECT * FROM outbox_parked_lane WHERE consumer = $1 AND waits_for = 'retry' ORDER BY next_attempt_at LIMIT 1000
    ) AS due
    UNION
    SELECT * FROM (
        SELECT * FROM outbox_parked_lane WHERE failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0
        ORDER BY failed_id LIMIT 1000
    ) AS failed
    WHERE consumer = $1
    UNION
    SELECT * FROM (
        SELECT * FROM outbox_parked_lane WHERE consumer = $1 AND waits_for = 'program' ORDER BY next_attempt_at LIMIT 1000
    ) AS unread
    UNION
    SELECT * FROM outbox_parked_lane
    WHERE consumer = $1 AND lane = ANY ($8::text[]) -- only postgres
    WHERE consumer = ?1 AND lane IN (SELECT value FROM json_each(?8)) -- only sqlite
),
-- The wait for an operator does not count.
operator AS MATERIALIZED (
    SELECT
        coalesce(max(noted_at) FILTER (WHERE action = 'resume_consumer'), 'epoch') AS resumed_at, -- only postgres
        coalesce(max(noted_at), 'epoch') AS acted_at -- only postgres
        coalesce(max(noted_at) FILTER (WHERE action = 'resume_consumer'), 0) AS resumed_at, -- only sqlite
        coalesce(max(noted_at), 0) AS acted_at -- only sqlite
    FROM (SELECT * FROM outbox_operator_note ORDER BY id DESC LIMIT 10000) AS newest
    WHERE consumer IN ($1, $2)
)
SELECT (extract(epoch FROM statement_timestamp() - min(least( -- only postgres
    coalesce(lane.failing_since, statement_timestamp()), -- only postgres
    greatest(coalesce(lane.next_attempt_at, head.parked_at), operator.resumed_at), -- only postgres
SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER) - min(min( -- only sqlite
    coalesce(lane.failing_since, CAST(unixepoch('subsec') * 1000 AS INTEGER)), -- only sqlite
    max(coalesce(lane.next_attempt_at, head.parked_at), operator.resumed_at), -- only sqlite
    CASE
        WHEN $4 OR lane.is_limited OR lane.attempts = 0 AND head.call_id IS NOT NULL THEN statement_timestamp() -- only postgres
        ELSE greatest(head.parked_at, operator.acted_at) -- only postgres
        WHEN ?4 OR lane.is_limited OR lane.attempts = 0 AND head.call_id IS NOT NULL THEN CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
        ELSE max(head.parked_at, operator.acted_at) -- only sqlite
    END
))) * 1000)::bigint -- only postgres
)) -- only sqlite
FROM operator
CROSS JOIN (
    SELECT candidate.*, waits_for = 'retry' AND (
        $7 OR queue_key = ANY ($6::text[]) -- only postgres
        ?7 OR queue_key IN (SELECT value FROM json_each(?6)) -- only sqlite
    ) AS is_limited
    FROM candidate
) AS lane
CROSS JOIN LATERAL ( -- only postgres
    SELECT id, message_id, parked_at, call_id FROM outbox_parked_message AS own -- only postgres
    WHERE own.consumer = lane.consumer AND own.lane = lane.lane ORDER BY id LIMIT 1 -- only postgres
) AS head -- only postgres
CROSS JOIN outbox_parked_message AS head ON head.id = ( -- only sqlite
    SELECT min(id) FROM outbox_parked_message AS own WHERE own.consumer = lane.consumer AND own.lane = lane.lane -- only sqlite
) -- only sqlite
WHERE NOT CASE
    WHEN head.message_id = ANY ($5::uuid[]) THEN true -- only postgres
    WHEN head.message_id IN (SELECT unhex(value, '-') FROM json_each(?5)) THEN true -- only sqlite
    WHEN lane.is_limited AND lane.next_attempt_at <= clock_timestamp() THEN true -- only postgres
    WHEN lane.is_limited AND lane.next_attempt_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) THEN true -- only sqlite
    -- A call runs, or a saga holds its lane until a timeout is ready.
    WHEN lane.attempts = 0 THEN coalesce(lane.next_attempt_at > clock_timestamp(), false) -- only postgres
    WHEN lane.attempts = 0 THEN coalesce(lane.next_attempt_at > CAST(unixepoch('subsec') * 1000 AS INTEGER), false) -- only sqlite
    -- An early message waits for the start of its saga,
    ELSE substr(lane.lane, 1, length($3)) = $3 AND coalesce(
        (SELECT status = 'not_started' FROM inbox_saga WHERE key = substr(lane.lane, length($3) + 1)), false
    )
    -- or for the number before it.
    OR coalesce((
        SELECT code = 'early' FROM outbox_parked_attempt WHERE parked_id = head.id ORDER BY id DESC LIMIT 1
    ), false)
END

-- on mysql
WITH candidate AS (
    SELECT * FROM (
        SELECT * FROM outbox_parked_lane WHERE consumer = ?1 AND waits_for = 'retry' ORDER BY next_attempt_at LIMIT 1000
    ) AS due
    UNION
    SELECT * FROM (
        SELECT * FROM outbox_parked_lane WHERE failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0
        ORDER BY failed_id LIMIT 1000
    ) AS failed
    WHERE consumer = ?1
    UNION
    SELECT * FROM (
        SELECT * FROM outbox_parked_lane WHERE consumer = ?1 AND waits_for = 'program'
            ORDER BY next_attempt_at LIMIT 1000
    ) AS unread
    UNION
    SELECT * FROM outbox_parked_lane WHERE consumer = ?1 AND lane IN (?8)
),
-- The wait for an operator does not count.
operator AS (
    SELECT
        coalesce(max(CASE WHEN action = 'resume_consumer' THEN noted_at END),
            TIMESTAMP '1970-01-01 00:00:00') AS resumed_at,
        coalesce(max(noted_at), TIMESTAMP '1970-01-01 00:00:00') AS acted_at
    FROM (SELECT consumer, action, noted_at FROM outbox_operator_note ORDER BY id DESC LIMIT 10000) AS newest
    WHERE consumer IN (?1, ?2)
)
SELECT timestampdiff(MICROSECOND, min(least(
    coalesce(lane.failing_since, utc_timestamp(6)),
    greatest(coalesce(lane.next_attempt_at, head.parked_at), operator.resumed_at),
    CASE
        WHEN ?4 OR lane.is_limited OR lane.attempts = 0 AND head.call_id IS NOT NULL THEN utc_timestamp(6)
        ELSE greatest(head.parked_at, operator.acted_at)
    END
)), utc_timestamp(6)) DIV 1000
FROM operator
CROSS JOIN (SELECT candidate.*, waits_for = 'retry' AND (?7 OR queue_key IN (?6)) AS is_limited FROM candidate) AS lane
CROSS JOIN outbox_parked_message AS head ON head.id = (
    SELECT head.id FROM outbox_parked_message AS head FORCE INDEX (outbox_parked_message_lane)
    WHERE head.consumer = lane.consumer AND head.lane = lane.lane ORDER BY head.id LIMIT 1
)
WHERE NOT CASE
    WHEN head.message_id IN (?5) THEN true
    WHEN lane.is_limited AND lane.next_attempt_at <= utc_timestamp(6) THEN true
    -- A call runs, or a saga holds its lane until a timeout is ready.
    WHEN lane.attempts = 0 THEN coalesce(lane.next_attempt_at > utc_timestamp(6), false)
    -- An early message waits for the start of its saga,
    ELSE substr(lane.lane, 1, char_length(?3)) = ?3 AND coalesce(
        (SELECT status = 'not_started' FROM inbox_saga WHERE `key` = substr(lane.lane, char_length(?3) + 1)), false
    )
    -- or for the number before it.
    OR coalesce((
        SELECT code = 'early' FROM outbox_parked_attempt WHERE parked_id = head.id
            ORDER BY id DESC LIMIT 1
    ), false)
END
