-- Limits the next statements, and each idle time of this transaction, to 5 seconds. A shorter limit stays.
-- `lock_timeout` would start again for each writer that gets the row first.
SELECT set_config('outbox.statement_timeout', current_setting('statement_timeout'), true);
SELECT set_config(name, '5s', true)
FROM unnest(ARRAY['statement_timeout', 'idle_in_transaction_session_timeout']) AS name
WHERE current_setting(name)::interval NOT BETWEEN '1 millisecond' AND '5 seconds'
