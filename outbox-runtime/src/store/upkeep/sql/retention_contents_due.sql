-- $1 minimum age, $2 only ids above, $3 maximum number. Returns the discarded messages that still have their payload, and
-- whose event has that age. Another system can send any time as `occurred_at`, so the time of parking counts too.

-- on postgres, sqlite, mysql
SELECT id FROM outbox_parked_message
WHERE discarded_at IS NOT NULL AND id > $2
    AND least(occurred_at, parked_at) < statement_timestamp() - $1 * interval '1 second' -- only postgres
    AND min(occurred_at, parked_at) < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?1 -- only sqlite
    AND least(occurred_at, parked_at) < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND -- only mysql
    AND payload <> ''
ORDER BY id
LIMIT $3
