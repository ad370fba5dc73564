-- $1 id, $2 fingerprint, $3 operation, $4 milliseconds to wait for a transaction that has claimed the id. Returns a row
-- if it claims the id. The lock timeout is then restored, so that it does not apply to the user's statements.
WITH usual AS MATERIALIZED (
    SELECT current_setting('lock_timeout') AS lock_timeout
),
limited AS MATERIALIZED (
    SELECT set_config('lock_timeout', $4::bigint::text, true) FROM usual
)
INSERT INTO outbox_request (id, fingerprint, operation)
SELECT $1, $2, $3 FROM limited
ON CONFLICT (id) DO NOTHING
RETURNING set_config('lock_timeout', (SELECT lock_timeout FROM usual), true)
