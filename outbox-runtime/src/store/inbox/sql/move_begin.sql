-- $1 consumer, $2 the interval at which instances record their handlers. `job_states.sql` reports the consumer as absent until
-- an instance records it again. The earlier `seen_at` makes the next instance do that at its start.

-- on postgres, sqlite, mysql
UPDATE inbox_consumer
SET moved_at = clock_timestamp(), seen_at = least(seen_at, clock_timestamp() - $2 * interval '1 second') -- only postgres
SET moved_at = CAST(unixepoch('subsec') * 1000 AS INTEGER), seen_at = min(seen_at, unixepoch() * 1000 - ?2) -- only sqlite
SET moved_at = utc_timestamp(6), seen_at = least(seen_at, utc_timestamp(6) - INTERVAL ?2 * 1000 MICROSECOND) -- only mysql
WHERE consumer = $1 AND ended_at IS NULL
