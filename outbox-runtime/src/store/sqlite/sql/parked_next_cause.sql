-- Returns the next group of failed lanes after ?1 cause id, ?2 consumer and ?3 `waits_for`, with its size up to ?4, and
-- its oldest message with its error.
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
