-- $1 jobs: the stored name of a consumer, a message id, a key that makes the message a duplicate or NULL, and the id of
-- its parked message or 0 for the newest one. A duplicate has the facts of the message that owns its key. Returns a
-- `JobRow` for each, in order. It decides nothing.

-- on postgres, sqlite
WITH given AS MATERIALIZED (
    SELECT place, consumer, parked, id AS own_id, coalesce(
        (SELECT message_id FROM inbox_message WHERE consumer = job.consumer AND idempotency_key = job.key), id
    ) AS id
    FROM unnest($1::text[], $2::uuid[], $3::text[], $4::bigint[]) -- only postgres
        WITH ORDINALITY AS job (consumer, id, key, parked, place) -- only postgres
    FROM ( -- only sqlite
        SELECT list.key AS place, value ->> 'consumer' AS consumer, unhex(value ->> 'id', '-') AS id, -- only sqlite
            value ->> 'key' AS key, value ->> 'parked' AS parked -- only sqlite
        FROM json_each(?1) AS list -- only sqlite
    ) AS job -- only sqlite
),
job AS MATERIALIZED (
    SELECT
        given.*,
        (SELECT true FROM inbox_message WHERE message_id = given.id AND consumer || '' = given.consumer LIMIT 1) AS has_key,
        coalesce(nullif(given.parked, 0), (
            SELECT max(id + 0) FROM outbox_parked_message
            WHERE message_id = given.id AND consumer || '' IN (given.consumer, '@relay', '')
        )) AS parked_id,
        (SELECT max(id + 0) FROM inbox_call WHERE message_id = given.id AND consumer = given.consumer) AS call_id,
        EXISTS (SELECT 1 FROM inbox_consumer WHERE oldest_version > 0) AND NOT EXISTS (
            SELECT 1 FROM inbox_consumer
            WHERE consumer = given.consumer AND ended_at IS NULL AND (moved_at IS NULL OR seen_at > moved_at)
        ) AS is_absent
    FROM given
)
SELECT
    cancelled.has_begun,
    failure.is_final,
    job.has_key,
    job.id <> job.own_id,
    job.is_absent,
    parked.idempotency_key IS NOT NULL,
    parked.discarded_at IS NOT NULL,
    head.id < parked.id,
    CAST(coalesce(attempt.attempt, 0) AS bigint),
    attempt.cause,
    CASE WHEN parked.discarded_at IS NULL THEN parked.reason END,
    made.id,
    lane.lane IS NOT NULL,
    lane.waits_for IN ('operator', 'other_release'),
    lane.waits_for = 'program',
    CAST(coalesce(lane.attempts, 0) AS bigint),
    lane.next_attempt_at > clock.minute_ahead,
    lane.next_attempt_at < clock.minute_ago,
    lane.next_attempt_at > clock.instant AND EXISTS (
        SELECT 1 FROM outbox_parked_message AS same JOIN inbox_rate_turn AS turn ON turn.parked_id = same.id
        WHERE same.call_id = sent.id AND turn.attempts = sent.attempts
    ),
    lane.queue_key,
    sent.state = 'running' AND sent.lease_until > clock.instant,
    sent.lease_until < clock.soon OR sent.first_sent_at > clock.lately,
    sent.state = 'running' AND sent.lease_until <= clock.instant,
    sent.state IN ('running', 'unknown'),
    sent.answer IS NOT NULL,
    EXISTS (
        SELECT 1 FROM inbox_running AS run JOIN outbox_lease AS lease ON lease.owner = run.instance
        WHERE run.consumer = job.consumer AND run.message_id = coalesce(head.message_id, job.id)
            AND lease.ends_at > clock.instant AND run.call_name IS NULL
    ),
    (
        SELECT max(run.started_at) FROM inbox_running AS run JOIN outbox_lease AS lease ON lease.owner = run.instance
        WHERE run.consumer = job.consumer AND run.message_id = coalesce(head.message_id, job.id)
            AND lease.ends_at > clock.instant
    ),
    EXISTS (
        SELECT 1 FROM outbox_lease
        WHERE role = CASE parked.consumer WHEN '@relay' THEN 'relay' ELSE 'consumer' END AND ends_at > clock.instant
    ),
    lane.attempts = 0 AND lane.consumer IN (
        SELECT consumer FROM (
            SELECT consumer, nullif(queue_key, '-') AS queue_key FROM outbox_parked_lane
            WHERE failed_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0
            ORDER BY failed_id DESC LIMIT 1000
        ) AS retried
        -- The failures of one queue key count once, as for the circuit breaker.
        GROUP BY consumer HAVING count(DISTINCT queue_key) + count(*) - count(queue_key) >= 5
    ),
    lane.attempts = 0 AND lane.consumer IN (
        SELECT consumer FROM (
            SELECT consumer, state, lease_until FROM inbox_call
            WHERE state IN ('running', 'unknown') ORDER BY id DESC LIMIT 1000
        ) AS unsettled
        WHERE state = 'running' AND lease_until > statement_timestamp() -- only postgres
        WHERE state = 'running' AND lease_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
        UNION ALL
        SELECT run.consumer FROM inbox_running AS run JOIN outbox_lease AS lease ON lease.owner = run.instance
        WHERE run.call_name IS NULL AND lease.ends_at > statement_timestamp() -- only postgres
        WHERE run.call_name IS NULL AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
    )
FROM job
CROSS JOIN (
    SELECT
        instant,
        instant - interval '1 minute' AS minute_ago, instant + interval '1 minute' AS minute_ahead, -- only postgres
        instant - interval '30 seconds' AS lately, instant + interval '30 seconds' AS soon -- only postgres
        instant - 60000 AS minute_ago, instant + 60000 AS minute_ahead, -- only sqlite
        instant - 30000 AS lately, instant + 30000 AS soon -- only sqlite
    FROM (SELECT statement_timestamp() AS instant) AS present -- only postgres
    FROM (SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER) AS instant) AS present -- only sqlite
) AS clock
LEFT JOIN inbox_cancellation AS cancelled ON cancelled.message_id = job.id AND cancelled.consumer = job.consumer
LEFT JOIN outbox_parked_message AS parked ON parked.id = job.parked_id
LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
LEFT JOIN outbox_parked_message AS head ON head.id = (
    SELECT ahead.id FROM outbox_parked_message AS ahead
    WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane ORDER BY ahead.id LIMIT 1
)
LEFT JOIN outbox_parked_attempt AS attempt
    ON attempt.id = (SELECT max(id + 0) FROM outbox_parked_attempt WHERE parked_id = job.parked_id)
LEFT JOIN inbox_failure AS failure ON failure.parked_id = job.parked_id
LEFT JOIN inbox_call AS made ON made.id = coalesce(parked.call_id, job.call_id)
LEFT JOIN inbox_call AS sent ON sent.id = CASE WHEN head.id < parked.id THEN head.call_id ELSE made.id END
ORDER BY job.place

-- on mysql
SELECT
    cancelled.has_begun,
    failure.is_final,
    handled.consumer IS NOT NULL,
    handled.message_id <> unhex(given.id),
    listed.id IS NULL AND service.has_consumers,
    parked.idempotency_key IS NOT NULL,
    parked.discarded_at IS NOT NULL,
    head.id < parked.id,
    coalesce(attempt.attempt, 0),
    attempt.cause,
    CASE WHEN parked.discarded_at IS NULL THEN parked.reason END,
    made.id,
    lane.lane IS NOT NULL,
    lane.waits_for IN ('operator', 'other_release'),
    lane.waits_for = 'program',
    coalesce(lane.attempts, 0),
    lane.next_attempt_at > clock.minute_ahead,
    lane.next_attempt_at < clock.minute_ago,
    lane.next_attempt_at > clock.instant AND EXISTS (
        SELECT 1 FROM outbox_parked_message AS same JOIN inbox_rate_turn AS turn ON turn.parked_id = same.id
        WHERE same.call_id = sent.id AND turn.attempts = sent.attempts
    ),
    lane.queue_key,
    sent.state = 'running' AND sent.lease_until > clock.instant,
    sent.lease_until < clock.soon OR sent.first_sent_at > clock.lately,
    sent.state = 'running' AND sent.lease_until <= clock.instant,
    sent.state IN ('running', 'unknown'),
    sent.answer IS NOT NULL,
    EXISTS (
        SELECT 1 FROM inbox_running AS run JOIN outbox_lease AS lease ON lease.owner = run.instance
        WHERE run.consumer = given.consumer AND run.message_id = coalesce(head.message_id, unhex(given.id))
            AND lease.ends_at > clock.instant AND run.call_name IS NULL
    ),
    (
        SELECT max(run.started_at) FROM inbox_running AS run JOIN outbox_lease AS lease ON lease.owner = run.instance
        WHERE run.consumer = given.consumer AND run.message_id = coalesce(head.message_id, unhex(given.id))
            AND lease.ends_at > clock.instant
    ),
    EXISTS (
        SELECT 1 FROM outbox_lease
        WHERE role = CASE parked.consumer WHEN '@relay' THEN 'relay' ELSE 'consumer' END AND ends_at > clock.instant
    ),
    lane.attempts = 0 AND lane.consumer IN (
        SELECT consumer FROM (
            SELECT consumer, nullif(queue_key, '-') AS queue_key FROM outbox_parked_lane
            -- This index leaves out the lanes that have never failed.
            FORCE INDEX (outbox_parked_lane_cause) WHERE cause_id IS NOT NULL AND waits_for = 'retry' AND attempts > 0
            LIMIT 1000
        ) AS retried
        -- The failures of one queue key count once, as for the circuit breaker.
        GROUP BY consumer HAVING count(DISTINCT queue_key) + count(*) - count(queue_key) >= 5
    ),
    lane.attempts = 0 AND lane.consumer IN (
        SELECT consumer FROM (
            SELECT consumer, state, lease_until FROM inbox_call
            WHERE state = 'running' ORDER BY id DESC LIMIT 1000
        ) AS unsettled
        WHERE lease_until > utc_timestamp(6)
        UNION ALL
        SELECT run.consumer FROM inbox_running AS run JOIN outbox_lease AS lease ON lease.owner = run.instance
        WHERE run.call_name IS NULL AND lease.ends_at > utc_timestamp(6)
    )
FROM rows_of(?1) AS given
CROSS JOIN (SELECT count(*) > 0 AS has_consumers FROM inbox_consumer WHERE oldest_version > 0) AS service
CROSS JOIN (
    SELECT
        utc_timestamp(6) AS instant,
        utc_timestamp(6) - INTERVAL 1 MINUTE AS minute_ago, utc_timestamp(6) + INTERVAL 1 MINUTE AS minute_ahead,
        utc_timestamp(6) - INTERVAL 30 SECOND AS lately, utc_timestamp(6) + INTERVAL 30 SECOND AS soon
) AS clock
LEFT JOIN inbox_consumer AS listed ON listed.id = (
    SELECT min(own.id) FROM inbox_consumer AS own
    WHERE own.consumer = given.consumer AND own.ended_at IS NULL AND (own.moved_at IS NULL OR own.seen_at > own.moved_at)
)
LEFT JOIN inbox_message AS handled FORCE INDEX (PRIMARY) ON handled.consumer = given.consumer
    AND handled.idempotency_key = (
        SELECT coalesce(min(own.idempotency_key), given.key) FROM inbox_message AS own FORCE INDEX (inbox_message_id)
        WHERE own.message_id = unhex(given.id) AND own.consumer = given.consumer
    )
LEFT JOIN inbox_cancellation AS cancelled ON cancelled.message_id = unhex(given.id) AND cancelled.consumer = given.consumer
LEFT JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = coalesce(nullif(given.parked, 0), (
    SELECT max(own.id) FROM outbox_parked_message AS own FORCE INDEX (outbox_parked_message_id)
    WHERE own.message_id = coalesce(handled.message_id, unhex(given.id)) AND own.consumer IN (given.consumer, '@relay', '')
))
LEFT JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
LEFT JOIN outbox_parked_message AS head FORCE INDEX (PRIMARY) ON head.id = (
    SELECT ahead.id FROM outbox_parked_message AS ahead FORCE INDEX (outbox_parked_message_lane)
    WHERE ahead.consumer = parked.consumer AND ahead.lane = parked.lane ORDER BY ahead.id LIMIT 1
)
LEFT JOIN outbox_parked_attempt AS attempt FORCE INDEX (PRIMARY) ON attempt.id = (
    SELECT max(own.id) FROM outbox_parked_attempt AS own FORCE INDEX (outbox_parked_attempt_of) WHERE own.parked_id = parked.id
)
LEFT JOIN inbox_failure AS failure ON failure.parked_id = parked.id
LEFT JOIN inbox_call AS made FORCE INDEX (PRIMARY) ON made.id = coalesce(parked.call_id, (
    SELECT max(own.id) FROM inbox_call AS own WHERE own.message_id = unhex(given.id) AND own.consumer = given.consumer
))
LEFT JOIN inbox_call AS sent FORCE INDEX (PRIMARY) ON sent.id = CASE WHEN head.id < parked.id THEN head.call_id ELSE made.id END
ORDER BY given.place
