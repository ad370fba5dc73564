-- $1 consumer, $2 lane, $3 deadline in Unix milliseconds, $4 maximum number. Counts the messages of a lane, and the
-- events among them that occurred before the deadline.

-- on postgres
SELECT
    count(*),
    count(*) FILTER (WHERE event_type <> '@timeout' AND occurred_at < timestamptz 'epoch' + $3::bigint * interval '1 millisecond')
FROM (SELECT event_type, occurred_at FROM outbox_parked_message WHERE consumer = $1 AND lane = $2 LIMIT $4) AS parked

-- on sqlite
SELECT
    count(*),
    count(*) FILTER (WHERE event_type <> '@timeout' AND occurred_at < ?3)
FROM (SELECT event_type, occurred_at FROM outbox_parked_message WHERE consumer = ?1 AND lane = ?2 LIMIT ?4) AS parked

-- on mysql
SELECT
    count(*),
    count(CASE WHEN event_type <> '@timeout'
        AND occurred_at < TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?3 * 1000 MICROSECOND THEN 1 END)
FROM (SELECT event_type, occurred_at FROM outbox_parked_message WHERE consumer = ?1 AND lane = ?2 LIMIT ?4) AS parked
