-- Each statement must see what was committed while the transaction waited for its lock.
BEGIN ISOLATION LEVEL READ COMMITTED;
-- A client that has lost its connection must not keep a lock, or its place in the queue for one.
SET LOCAL lock_timeout = '10s';
SET LOCAL idle_in_transaction_session_timeout = '10s';
-- A key must survive a crash, because its values are committed elsewhere. So must an erasure.
SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'off';
