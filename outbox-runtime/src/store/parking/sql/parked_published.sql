-- $1 ids in outbox_message of parked events that were published. The events behind them are due.

-- on postgres
WITH published AS (
    DELETE FROM outbox_parked_message AS parked
    WHERE parked.log_id = ANY ($1::bigint[]) AND parked.lane IS NOT NULL
    RETURNING parked.lane
)
UPDATE outbox_parked_lane AS lane
SET waits_for = 'retry', next_attempt_at = clock_timestamp(), attempts = 0, failing_since = NULL
FROM (SELECT DISTINCT published.lane FROM published) AS published
WHERE lane.consumer = '@relay' AND lane.lane = published.lane

-- on sqlite
UPDATE outbox_parked_lane
SET waits_for = 'retry', next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER), attempts = 0, failing_since = NULL
WHERE consumer = '@relay'
    AND lane IN (
        SELECT parked.lane
        FROM outbox_parked_message AS parked
        WHERE parked.log_id IN (SELECT value FROM json_each(?1)) AND parked.lane IS NOT NULL
    );

DELETE FROM outbox_parked_message
WHERE log_id IN (SELECT value FROM json_each(?1)) AND lane IS NOT NULL

-- on mysql
SELECT id, consumer, lane FROM outbox_parked_message WHERE log_id IN (?1) AND lane IS NOT NULL;
UPDATE rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
SET lane.waits_for = 'retry', lane.next_attempt_at = utc_timestamp(6), lane.attempts = 0, lane.failing_since = NULL,
    lane.failed_release = NULL;
DELETE failed FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_attempt AS failed FORCE INDEX (outbox_parked_attempt_of) ON failed.parked_id = found.id;
DELETE parked FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_message AS parked FORCE INDEX (PRIMARY) ON parked.id = found.id
