-- ?1 [{"name", "next", "last", "problem"}, ...]. Times are Unix seconds.
WITH given AS MATERIALIZED (SELECT CAST(value ->> 'name' AS TEXT) AS name, value FROM json_each(?1))
UPDATE outbox_recurring AS schedule
SET next_at = (given.value ->> 'next') * 1000, last_at = coalesce((given.value ->> 'last') * 1000, schedule.last_at),
    problem = given.value ->> 'problem'
FROM given
WHERE schedule.name = given.name
