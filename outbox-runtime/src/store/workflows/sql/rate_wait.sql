-- $1 consumer, $2 locked lane, $3 microseconds until it is due. They don't count for the `max_age` of its retries.

-- on postgres
UPDATE outbox_parked_lane
SET next_attempt_at = clock_timestamp() + $3::bigint * interval '1 microsecond',
    failing_since = failing_since + $3::bigint * interval '1 microsecond'
WHERE consumer = $1 AND lane = $2

-- on sqlite
UPDATE outbox_parked_lane
SET next_attempt_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) + (?3 + 999) / 1000,
    failing_since = failing_since + (?3 + 999) / 1000
WHERE consumer = ?1 AND lane = ?2

-- on mysql
UPDATE outbox_parked_lane FORCE INDEX (PRIMARY)
SET next_attempt_at = utc_timestamp(6) + INTERVAL ?3 MICROSECOND,
    failing_since = failing_since + INTERVAL ?3 MICROSECOND
WHERE consumer = ?1 AND lane = ?2
