-- $1 saga, $2 latest deadline, $3 latest deadline that no longer waits for parked messages, $4 the prefix of a saga's
-- own lane, $5 maximum number. Times are Unix milliseconds. Returns the keys, the deadlines, and whether a message from
-- before the deadline is parked in the lane of its sender.

-- on postgres
SELECT key, floor(extract(epoch FROM due_at) * 1000)::bigint, has_earlier
FROM (
    SELECT
        own.key,
        own.due_at,
        EXISTS (
            SELECT 1
            FROM outbox_parked_message AS parked
            JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
            WHERE parked.consumer = $1
                AND parked.idempotency_key > own.key || ':' AND parked.idempotency_key < own.key || ';'
                AND parked.occurred_at < own.due_at
                AND parked.lane <> $4::text || own.key
                AND NOT (lane.waits_for = 'operator' AND coalesce(lane.failed_id, 0) = parked.id)
            -- Searches the index for each saga.
            OFFSET 0
        ) OR coalesce(own.due_at > (
            -- A message that was not decoded can belong to any saga.
            SELECT min(parked.occurred_at)
            FROM outbox_parked_message AS parked
            JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
            WHERE parked.consumer = $1 AND parked.idempotency_key IS NULL AND lane.waits_for IN ('retry', 'program')
        ), false) AS has_earlier
    FROM inbox_saga AS own
    WHERE own.saga = $1 AND own.due_at < timestamptz 'epoch' + ($2::bigint + 1) * interval '1 millisecond'
) AS due
WHERE NOT has_earlier OR due_at < timestamptz 'epoch' + ($3::bigint + 1) * interval '1 millisecond'
ORDER BY due_at
LIMIT $5

-- on sqlite
SELECT key, due_at, has_earlier
FROM (
    SELECT
        own.key,
        own.due_at,
        EXISTS (
            SELECT 1
            FROM outbox_parked_message AS parked
            JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
            WHERE parked.consumer = ?1
                AND parked.idempotency_key > own.key || ':' AND parked.idempotency_key < own.key || ';'
                AND parked.occurred_at < own.due_at
                AND parked.lane <> ?4 || own.key
                AND NOT (lane.waits_for = 'operator' AND coalesce(lane.failed_id, 0) = parked.id)
        ) OR coalesce(own.due_at > (
            -- A message that was not decoded can belong to any saga.
            SELECT min(parked.occurred_at)
            FROM outbox_parked_message AS parked
            JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
            WHERE parked.consumer = ?1 AND parked.idempotency_key IS NULL AND lane.waits_for IN ('retry', 'program')
        ), false) AS has_earlier
    FROM inbox_saga AS own
    WHERE own.saga = ?1 AND own.due_at <= ?2
) AS due
WHERE NOT has_earlier OR due_at <= ?3
ORDER BY due_at
LIMIT ?5

-- on mysql
SELECT `key`, due_at, has_earlier
FROM (
    SELECT
        own.key,
        own.due_at,
        EXISTS (
            SELECT 1
            FROM outbox_parked_message AS parked
            JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
            WHERE parked.consumer = ?1
                AND parked.idempotency_key > concat(own.key, ':') AND parked.idempotency_key < concat(own.key, ';')
                AND parked.occurred_at < own.due_at
                AND parked.lane <> concat(?4, own.key)
                AND NOT (lane.waits_for = 'operator' AND coalesce(lane.failed_id, 0) = parked.id)
        ) OR coalesce(own.due_at > (
            -- A message that was not decoded can belong to any saga.
            SELECT min(parked.occurred_at)
            FROM outbox_parked_message AS parked
            JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
            WHERE parked.consumer = ?1 AND parked.idempotency_key IS NULL AND lane.waits_for IN ('retry', 'program')
        ), false) AS has_earlier
    FROM inbox_saga AS own
    WHERE own.saga = ?1 AND own.due_at <= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL greatest(?2, 0) * 1000 MICROSECOND
) AS due
WHERE NOT has_earlier OR due_at <= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL greatest(?3, 0) * 1000 MICROSECOND
ORDER BY due_at
LIMIT ?5
