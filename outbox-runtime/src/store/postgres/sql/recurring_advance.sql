-- $1 names, $2 next ticks, $3 last ticks or NULL, $4 problems or NULL. Times are Unix seconds.
UPDATE outbox_recurring AS schedule
SET next_at = to_timestamp(given.next), last_at = coalesce(to_timestamp(given.last), schedule.last_at),
    problem = given.problem
FROM unnest($1::text[], $2::bigint[], $3::bigint[], $4::text[]) AS given (name, next, last, problem)
WHERE schedule.name = given.name
