-- $1 cause id, $2 maximum number of lanes. Returns each replay with dead letters: its id, the number of replayed
-- messages in their lanes, and since when they wait, in Unix milliseconds. The id is empty until it is added to the rows of
-- the previous release.

-- on postgres, sqlite, mysql
SELECT held.replay, CAST(sum(held.messages) AS bigint), floor(extract(epoch FROM min(held.failing_since)) * 1000)::bigint -- only postgres
SELECT held.replay, sum(held.messages), min(held.failing_since) -- only sqlite, mysql
FROM (
    SELECT
        (
            SELECT coalesce(attempt.replay_id, '') FROM outbox_parked_attempt AS attempt
            WHERE attempt.parked_id = lane.failed_id ORDER BY attempt.id DESC LIMIT 1
        ) AS replay,
        (
            SELECT count(*) FROM outbox_parked_message AS parked
            WHERE parked.consumer = lane.consumer AND parked.lane = lane.lane AND parked.headers LIKE '%"outboxreplay"%'
        ) AS messages,
        lane.failing_since
    FROM outbox_parked_lane AS lane
    WHERE lane.cause_id = $1 AND lane.attempts > 0 AND lane.waits_for = 'operator'
    LIMIT $2
) AS held
WHERE held.replay IS NOT NULL
GROUP BY held.replay
