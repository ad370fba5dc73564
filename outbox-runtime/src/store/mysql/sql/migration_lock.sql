-- Both arguments are the database of the outbox, or NULL. Returns whether it has the lock, and whether that exists.
SELECT
    get_lock(concat('outbox migration ', left(coalesce(?, database(), ''), 40)), 0) IS TRUE,
    EXISTS (SELECT 1 FROM information_schema.schemata WHERE schema_name = ?)
