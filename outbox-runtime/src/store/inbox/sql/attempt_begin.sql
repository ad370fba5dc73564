-- $1 consumer, $2 message id. Returns 1 if an earlier attempt has not ended, otherwise 0. Returns no row if that
-- attempt is less than a second old.

-- on postgres, sqlite
INSERT INTO inbox_attempt AS own (consumer, message_id)
VALUES ($1, $2)
ON CONFLICT (consumer, message_id) DO UPDATE SET has_crashed = true, started_at = excluded.started_at
    WHERE own.started_at NOT BETWEEN excluded.started_at - interval '1 second' AND excluded.started_at + interval '1 second' -- only postgres
    WHERE own.started_at NOT BETWEEN excluded.started_at - 1000 AND excluded.started_at + 1000 -- only sqlite
RETURNING CAST(has_crashed AS integer)

-- on mysql
INSERT INTO inbox_attempt (consumer, message_id, started_at) VALUES (?1, ?2, '1970-01-01')
ON DUPLICATE KEY UPDATE runs_alone = runs_alone;
-- @required
UPDATE inbox_attempt SET has_crashed = started_at > '1970-01-01', started_at = utc_timestamp(6)
WHERE consumer = ?1 AND message_id = ?2 AND started_at NOT BETWEEN utc_timestamp(6) - INTERVAL 1 SECOND
    AND utc_timestamp(6) + INTERVAL 1 SECOND;
SELECT has_crashed FROM inbox_attempt WHERE consumer = ?1 AND message_id = ?2
