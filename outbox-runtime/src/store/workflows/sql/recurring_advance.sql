-- on postgres
-- $1 names, $2 next ticks, $3 last ticks or NULL, $4 problems or NULL. Times are Unix seconds.
UPDATE outbox_recurring AS schedule
SET next_at = to_timestamp(given.next), last_at = coalesce(to_timestamp(given.last), schedule.last_at),
    problem = given.problem
FROM unnest($1::text[], $2::bigint[], $3::bigint[], $4::text[]) AS given (name, next, last, problem)
WHERE schedule.name = given.name

-- on sqlite
-- ?1 [{"name", "next", "last", "problem"}, ...]. Times are Unix seconds.
WITH given AS MATERIALIZED (SELECT CAST(value ->> 'name' AS TEXT) AS name, value FROM json_each(?1))
UPDATE outbox_recurring AS schedule
SET next_at = (given.value ->> 'next') * 1000, last_at = coalesce((given.value ->> 'last') * 1000, schedule.last_at),
    problem = given.value ->> 'problem'
FROM given
WHERE schedule.name = given.name

-- on mysql
-- ?1 [{"name", "next", "last", "problem"}, ...]. Times are Unix seconds.
UPDATE rows_of(?1) AS given
STRAIGHT_JOIN outbox_recurring AS own FORCE INDEX (PRIMARY) ON own.name = given.name
SET own.next_at = TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.next SECOND,
    own.last_at = coalesce(TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.last SECOND, own.last_at),
    own.problem = given.problem
