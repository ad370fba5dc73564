-- $1 the name of a table. The limit of lock_waits.sql does not apply, because only batches take this lock.
WITH lifted AS MATERIALIZED (
    SELECT current_setting('lock_timeout') AS wait_limit, set_config('lock_timeout', NULL, true)
), locked AS MATERIALIZED (
    SELECT wait_limit, pg_advisory_xact_lock(hashtextextended('outbox batch ' || $1::text, 0)) FROM lifted
)
SELECT set_config('lock_timeout', wait_limit, true) FROM locked
