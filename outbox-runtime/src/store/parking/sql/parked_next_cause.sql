-- Returns the next group of failed lanes after $1 cause id, $2 consumer and $3 `waits_for`, with its size up to $4, and
-- its oldest message with its error and the code of that.

-- on postgres
-- Row comparisons and subqueries make the planner read the index in order, whatever its statistics say.
SELECT
    first.cause_id,
    first.consumer,
    first.waits_for,
    (
        SELECT count(*) FROM (
            SELECT lane.consumer, lane.waits_for FROM outbox_parked_lane AS lane
            WHERE lane.attempts > 0 AND lane.cause_id <= first.cause_id
                AND (lane.cause_id, lane.consumer, lane.waits_for) >= (first.cause_id, first.consumer, first.waits_for)
            ORDER BY lane.cause_id, lane.consumer, lane.waits_for LIMIT (SELECT $4::bigint)
        ) AS counted
        WHERE counted.consumer = first.consumer AND counted.waits_for = first.waits_for
    ),
    first.failed_id,
    (SELECT parked.last_cause FROM outbox_parked AS parked WHERE parked.id = first.failed_id),
    (SELECT code FROM outbox_parked_attempt WHERE parked_id = first.failed_id ORDER BY id DESC LIMIT 1),
    -- The id of its external call if the result is unknown, and negative if an operator has answered it.
    (
        SELECT CASE WHEN made.state = 'settled' THEN -made.id ELSE made.id END
        FROM outbox_parked_message AS own JOIN inbox_call AS made ON made.id = own.call_id
        WHERE own.id = first.failed_id AND made.state IN ('running', 'unknown', 'settled')
    )
FROM (
    SELECT cause_id, consumer, waits_for, failed_id FROM outbox_parked_lane
    WHERE attempts > 0 AND (cause_id, consumer, waits_for) > ((SELECT $1::bigint), $2, $3)
        AND failed_id IS NOT NULL
    ORDER BY cause_id, consumer, waits_for, failed_id LIMIT 1
) AS first

-- on sqlite
SELECT
    first.cause_id,
    first.consumer,
    first.waits_for,
    (
        SELECT count(*) FROM (
            SELECT 1 FROM outbox_parked_lane AS lane
            WHERE lane.attempts > 0 AND lane.cause_id = first.cause_id AND lane.consumer = first.consumer
                AND lane.waits_for = first.waits_for
            ORDER BY lane.waits_for, lane.failed_id LIMIT ?4
        ) AS counted
    ),
    first.failed_id,
    (SELECT parked.last_cause FROM outbox_parked AS parked WHERE parked.id = first.failed_id),
    (SELECT code FROM outbox_parked_attempt WHERE parked_id = first.failed_id ORDER BY id DESC LIMIT 1),
    -- The id of its external call if the result is unknown, and negative if an operator has answered it.
    (
        SELECT CASE WHEN made.state = 'settled' THEN -made.id ELSE made.id END
        FROM outbox_parked_message AS own JOIN inbox_call AS made ON made.id = own.call_id
        WHERE own.id = first.failed_id AND made.state IN ('running', 'unknown', 'settled')
    )
FROM (
    SELECT cause_id, consumer, waits_for, failed_id FROM outbox_parked_lane
    -- With `>`, SQLite would read all rows of the previous group.
    WHERE attempts > 0 AND (cause_id, consumer, waits_for) >= (?1, ?2, ?3 || '~')
        AND failed_id IS NOT NULL
    ORDER BY cause_id, consumer, waits_for, failed_id LIMIT 1
) AS first

-- on mysql
SELECT cause_id, consumer, waits_for, failed_id FROM outbox_parked_lane
WHERE attempts > 0 AND failed_id IS NOT NULL
    AND (cause_id > ?1 OR cause_id = ?1 AND (consumer > ?2 OR consumer = ?2 AND waits_for > ?3))
ORDER BY cause_id, consumer, waits_for, failed_id LIMIT 1;
SELECT
    found.cause_id, found.consumer, found.waits_for,
    (
        SELECT count(*) FROM (
            SELECT 1 FROM outbox_parked_lane
            WHERE attempts > 0 AND cause_id = ?found.cause_id AND consumer = ?found.consumer
                AND waits_for = ?found.waits_for
            LIMIT ?4
        ) AS counted
    ),
    found.failed_id,
    (SELECT cause FROM outbox_parked_attempt FORCE INDEX (outbox_parked_attempt_of) WHERE parked_id = found.failed_id
        ORDER BY id DESC LIMIT 1),
    (SELECT code FROM outbox_parked_attempt FORCE INDEX (outbox_parked_attempt_of) WHERE parked_id = found.failed_id
        ORDER BY id DESC LIMIT 1),
    -- The id of its external call if the result is unknown, and negative if an operator has answered it.
    (
        SELECT if(made.state = 'settled', -made.id, made.id)
        FROM outbox_parked_message AS own JOIN inbox_call AS made ON made.id = own.call_id
        WHERE own.id = found.failed_id AND made.state IN ('running', 'unknown', 'settled')
    )
FROM rows_of(?found) AS found
