-- Returns parked and discarded messages, ordered by id: $1 ids, $3 maximum number, $4 states.

-- on postgres
-- Optional conditions, or NULL: $2 neither parked nor failed after this time, $5 cause id, $6 event type, $7 aggregate
-- type, $8 aggregate id, $9 consumer, $10 correlation id, $11 message id, $12 minimum age and $13 maximum age in
-- seconds, $14 part of the last cause. At most 10,000 messages behind each one are counted.
SELECT
    parked.id,
    parked.consumer,
    parked.state,
    parked.attempts,
    parked.parked_at,
    parked.failing_since,
    parked.next_attempt_at,
    parked.discarded_at,
    parked.last_cause,
    parked.message_id,
    parked.event_type,
    parked.schema_version,
    parked.aggregate_type,
    parked.aggregate_id,
    parked.sequence,
    parked.correlation_id,
    parked.producer,
    CASE
        WHEN parked.occurred_at BETWEEN timestamptz '0001-01-01 00:00:00+00' AND timestamptz '9999-12-31 00:00:00+00'
        THEN parked.occurred_at
    END,
    parked.occurred_nanos,
    octet_length(parked.payload),
    parked.waits_behind,
    CASE WHEN parked.lane IS NOT NULL AND parked.waits_behind IS NULL THEN (
        SELECT count(*)
        FROM (
            SELECT FROM outbox_parked_message AS behind
            WHERE behind.consumer = coalesce(parked.consumer, '@relay')
                AND behind.lane = parked.lane
                AND behind.id > parked.id
            LIMIT 10000
        ) AS behind
    ) ELSE 0 END,
    parked.log_id IS NULL OR parked.log_id <= coalesce((
        SELECT own.position
        FROM outbox_parked_lane AS lane
        JOIN outbox_shard AS own ON own.shard = lane.shard
        WHERE lane.consumer = '@relay' AND lane.lane = parked.lane
    ), 0),
    coalesce(parked.waits_for = 'program', false),
    parked.cause_id,
    -- The id of its external call if the result is unknown, and negative if an operator has answered it.
    (
        SELECT CASE WHEN made.state = 'settled' THEN -made.id ELSE made.id END
        FROM outbox_parked_message AS own JOIN inbox_call AS made ON made.id = own.call_id
        WHERE own.id = parked.id AND made.state IN ('running', 'unknown', 'settled')
    ),
    parked.reason,
    (SELECT code FROM outbox_parked_attempt WHERE parked_id = parked.id ORDER BY id DESC LIMIT 1) AS code
FROM outbox_parked AS parked
WHERE parked.id = ANY ($1::bigint[])
    AND parked.state = ANY ($4::text[])
    AND ($5::bigint IS NULL OR parked.cause_id = $5)
    AND ($6::text IS NULL OR parked.event_type = $6)
    AND ($7::text IS NULL OR parked.aggregate_type = $7)
    AND ($8::text IS NULL OR parked.aggregate_id = $8)
    AND ($9::text IS NULL OR coalesce(parked.consumer, '@relay') = $9)
    AND ($10::text IS NULL OR parked.correlation_id = $10)
    AND ($11::uuid IS NULL OR parked.message_id = $11)
    AND ($12::float8 IS NULL OR parked.parked_at <= coalesce($2, statement_timestamp()) - $12 * interval '1 second')
    AND ($13::float8 IS NULL OR parked.parked_at >= statement_timestamp() - $13 * interval '1 second')
    AND ($14::text IS NULL OR strpos(lower(parked.last_cause COLLATE "default"), lower($14)) > 0)
    AND ($2::timestamptz IS NULL OR parked.parked_at <= $2 AND (parked.state <> 'dead' OR $2 >= (
        SELECT coalesce(max(attempt.failed_at), $2)
        FROM outbox_parked_attempt AS attempt
        WHERE attempt.parked_id = parked.id
    )))
    AND ($2 IS NULL OR parked.state <> 'retrying' OR parked.failing_since <= $2)
ORDER BY parked.id
LIMIT $3

-- on sqlite
-- Optional conditions, or NULL: ?2 neither parked nor failed after this time, ?5 cause id, ?6 event type, ?7 aggregate
-- type, ?8 aggregate id, ?9 consumer, ?10 correlation id, ?11 message id, ?12 minimum age and ?13 maximum age in
-- milliseconds, ?14 part of the last cause. At most 10,000 messages behind each one are counted.
SELECT
    parked.id,
    parked.consumer,
    parked.state,
    parked.attempts,
    parked.parked_at,
    parked.failing_since,
    parked.next_attempt_at,
    parked.discarded_at,
    parked.last_cause,
    CAST(parked.message_id AS BLOB),
    CAST(parked.event_type AS TEXT),
    CAST(parked.schema_version AS INTEGER),
    CAST(parked.aggregate_type AS TEXT),
    CAST(parked.aggregate_id AS TEXT),
    CAST(parked.sequence AS INTEGER),
    CAST(parked.correlation_id AS TEXT),
    CAST(parked.producer AS TEXT),
    CASE typeof(parked.occurred_at) WHEN 'integer' THEN parked.occurred_at END,
    parked.occurred_nanos,
    octet_length(parked.payload),
    parked.waits_behind,
    CASE WHEN parked.lane IS NOT NULL AND parked.waits_behind IS NULL THEN (
        SELECT count(*)
        FROM (
            SELECT 1 FROM outbox_parked_message AS behind
            WHERE behind.consumer = coalesce(parked.consumer, '@relay')
                AND behind.lane = parked.lane
                AND behind.id > parked.id
            LIMIT 10000
        ) AS behind
    ) ELSE 0 END,
    parked.log_id IS NULL OR parked.log_id <= coalesce((
        SELECT own.position
        FROM outbox_parked_lane AS lane
        JOIN outbox_shard AS own ON own.shard = lane.shard
        WHERE lane.consumer = '@relay' AND lane.lane = parked.lane
    ), 0),
    coalesce(parked.waits_for = 'program', false),
    parked.cause_id,
    -- The id of its external call if the result is unknown, and negative if an operator has answered it.
    (
        SELECT CASE WHEN made.state = 'settled' THEN -made.id ELSE made.id END
        FROM outbox_parked_message AS own JOIN inbox_call AS made ON made.id = own.call_id
        WHERE own.id = parked.id AND made.state IN ('running', 'unknown', 'settled')
    ),
    parked.reason,
    (SELECT code FROM outbox_parked_attempt WHERE parked_id = parked.id ORDER BY id DESC LIMIT 1) AS code
FROM outbox_parked AS parked
WHERE parked.id IN (SELECT value FROM json_each(?1))
    AND parked.state IN (SELECT value FROM json_each(?4))
    AND (?5 IS NULL OR parked.cause_id = ?5)
    AND (?6 IS NULL OR parked.event_type = ?6)
    AND (?7 IS NULL OR parked.aggregate_type = ?7)
    AND (?8 IS NULL OR parked.aggregate_id = ?8)
    AND (?9 IS NULL OR coalesce(parked.consumer, '@relay') = ?9)
    AND (?10 IS NULL OR parked.correlation_id = ?10)
    AND (?11 IS NULL OR parked.message_id = ?11)
    AND (?12 IS NULL OR parked.parked_at <= coalesce(?2, CAST(unixepoch('subsec') * 1000 AS INTEGER)) - ?12)
    AND (?13 IS NULL OR parked.parked_at >= CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?13)
    AND (?14 IS NULL OR instr(lower(parked.last_cause), lower(?14)) > 0)
    AND (?2 IS NULL OR parked.parked_at <= ?2 AND (parked.state <> 'dead' OR ?2 >= (
        SELECT coalesce(max(attempt.failed_at), ?2)
        FROM outbox_parked_attempt AS attempt
        WHERE attempt.parked_id = parked.id
    )))
    AND (?2 IS NULL OR parked.state <> 'retrying' OR parked.failing_since <= ?2)
ORDER BY parked.id
LIMIT ?3

-- on mysql
-- Optional conditions, or NULL: ?2 neither parked nor failed after this time, ?5 cause id, ?6 event type, ?7 aggregate
-- type, ?8 aggregate id, ?9 consumer, ?10 correlation id, ?11 message id, ?12 minimum age and ?13 maximum age in
-- milliseconds, ?14 part of the last cause. At most 10,000 messages behind each one are counted.
SELECT
    parked.id,
    parked.consumer,
    parked.state,
    parked.attempts,
    parked.parked_at,
    parked.failing_since,
    parked.next_attempt_at,
    parked.discarded_at,
    parked.last_cause,
    parked.message_id,
    parked.event_type,
    parked.schema_version,
    parked.aggregate_type,
    parked.aggregate_id,
    parked.sequence,
    parked.correlation_id,
    parked.producer,
    parked.occurred_at,
    parked.occurred_nanos,
    octet_length(parked.payload),
    parked.waits_behind,
    CASE WHEN parked.lane IS NOT NULL AND parked.waits_behind IS NULL THEN coalesce((
        SELECT 10000 FROM outbox_parked_message AS behind FORCE INDEX (outbox_parked_message_lane)
        WHERE behind.consumer = coalesce(parked.consumer, '@relay') AND behind.lane = parked.lane
        LIMIT 1 OFFSET 10000
    ), (
        SELECT count(*) - 1 FROM outbox_parked_message AS behind FORCE INDEX (outbox_parked_message_lane)
        WHERE behind.consumer = coalesce(parked.consumer, '@relay') AND behind.lane = parked.lane
    )) ELSE 0 END AS behind,
    parked.log_id IS NULL OR parked.log_id <= coalesce((
        SELECT own.position
        FROM outbox_parked_lane AS lane
        JOIN outbox_shard AS own ON own.shard = lane.shard
        WHERE lane.consumer = '@relay' AND lane.lane = parked.lane
    ), 0) AS is_passed,
    coalesce(parked.waits_for = 'program', false),
    parked.cause_id,
    -- The id of its external call if the result is unknown, and negative if an operator has answered it.
    (
        SELECT CASE WHEN made.state = 'settled' THEN -made.id ELSE made.id END
        FROM outbox_parked_message AS own JOIN inbox_call AS made ON made.id = own.call_id
        WHERE own.id = parked.id AND made.state IN ('running', 'unknown', 'settled')
    ) AS call_id,
    parked.reason,
    (SELECT code FROM outbox_parked_attempt FORCE INDEX (outbox_parked_attempt_of)
        WHERE parked_id = parked.id ORDER BY id DESC LIMIT 1) AS code
FROM outbox_parked AS parked
WHERE parked.id IN (?1)
    AND parked.state IN (?4)
    AND (?5 IS NULL OR parked.cause_id = ?5)
    AND (?6 IS NULL OR parked.event_type = ?6)
    AND (?7 IS NULL OR parked.aggregate_type = ?7)
    AND (?8 IS NULL OR parked.aggregate_id = ?8)
    AND (?9 IS NULL OR coalesce(parked.consumer, '@relay') = ?9)
    AND (?10 IS NULL OR parked.correlation_id = ?10)
    AND (?11 IS NULL OR parked.message_id = ?11)
    AND (?12 IS NULL OR parked.parked_at <= coalesce(?2, utc_timestamp(6)) - INTERVAL ?12 * 1000 MICROSECOND)
    AND (?13 IS NULL OR parked.parked_at >= utc_timestamp(6) - INTERVAL ?13 * 1000 MICROSECOND)
    AND (?14 IS NULL OR instr(lower(parked.last_cause), lower(?14)) > 0)
    AND (?2 IS NULL OR parked.parked_at <= ?2 AND (parked.state <> 'dead' OR ?2 >= (
        SELECT coalesce(max(attempt.failed_at), ?2)
        FROM outbox_parked_attempt AS attempt
        WHERE attempt.parked_id = parked.id
    )))
    AND (?2 IS NULL OR parked.state <> 'retrying' OR parked.failing_since <= ?2)
ORDER BY parked.id
LIMIT ?3
