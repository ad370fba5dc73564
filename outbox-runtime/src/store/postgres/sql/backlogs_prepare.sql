-- Locks the table of migration 23 until the end of the transaction, unless it is in use. Returns whether it has the lock.
-- The block catches the error, which would end the transaction, and fill the server's log during a backup.
DO $lock$
BEGIN
    LOCK TABLE outbox_subscription NOWAIT;
    PERFORM set_config('outbox.has_lock', 'true', true);
EXCEPTION WHEN lock_not_available THEN
    PERFORM set_config('outbox.has_lock', 'false', true);
END
$lock$;
SELECT current_setting('outbox.has_lock')::boolean
