-- $1 id, $2 state, $3 key for the provider, $4 attempts, $5 lease in milliseconds, $6 last cause, $7 answer, $8 progress.

-- on postgres, sqlite
UPDATE inbox_call
SET state = $2,
    call_key = $3,
    attempts = $4,
    first_sent_at = CASE WHEN $2 <> 'not_sent' THEN coalesce(first_sent_at, clock_timestamp()) END, -- only postgres
    lease_until = CASE WHEN $5::bigint > 0 THEN clock_timestamp() + $5::bigint * interval '1 millisecond' END, -- only postgres
    first_sent_at = CASE WHEN ?2 <> 'not_sent' THEN coalesce(first_sent_at, CAST(unixepoch('subsec') * 1000 AS INTEGER)) END, -- only sqlite
    lease_until = CASE WHEN ?5 > 0 THEN CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?5 END, -- only sqlite
    last_cause = $6,
    answer = $7,
    progress = $8,
    changed_at = clock_timestamp() -- only postgres
    changed_at = CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
WHERE id = $1

-- on mysql
UPDATE inbox_call
SET state = ?2,
    call_key = ?3,
    attempts = ?4,
    first_sent_at = CASE WHEN ?2 <> 'not_sent' THEN coalesce(first_sent_at, utc_timestamp(6)) END,
    lease_until = CASE WHEN ?5 > 0 THEN utc_timestamp(6) + INTERVAL ?5 * 1000 MICROSECOND END,
    last_cause = ?6,
    answer = ?7,
    progress = ?8,
    changed_at = utc_timestamp(6)
WHERE id = ?1
