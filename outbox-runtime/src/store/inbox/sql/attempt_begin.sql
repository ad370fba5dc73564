-- $1 consumer, $2 message id, $3 milliseconds. Returns 1 if an earlier attempt has not ended, otherwise 0, and the number
-- of `attempt_count.sql`. Returns no row if that attempt is younger than $3.

-- on postgres, sqlite
INSERT INTO inbox_attempt AS own (consumer, message_id)
VALUES ($1, $2)
ON CONFLICT (consumer, message_id) DO UPDATE SET has_crashed = true, started_at = excluded.started_at
    WHERE abs(extract(epoch FROM excluded.started_at - own.started_at)) * 1000 >= $3::bigint -- only postgres
    WHERE abs(excluded.started_at - own.started_at) >= $3 -- only sqlite
RETURNING CAST(has_crashed AS integer), runs_alone

-- on mysql
INSERT INTO inbox_attempt (consumer, message_id, started_at) VALUES (?1, ?2, '1970-01-01')
ON DUPLICATE KEY UPDATE runs_alone = runs_alone;
-- @required
UPDATE inbox_attempt SET has_crashed = started_at > '1970-01-01', started_at = utc_timestamp(6)
WHERE consumer = ?1 AND message_id = ?2 AND abs(timestampdiff(MICROSECOND, started_at, utc_timestamp(6))) >= ?3 * 1000;
SELECT has_crashed, runs_alone FROM inbox_attempt WHERE consumer = ?1 AND message_id = ?2
