-- $1 maximum wait for a lock, in seconds. Returns whether later statements of this transaction see new commits.
SELECT
    current_setting('transaction_isolation') IN ('read committed', 'read uncommitted'),
    set_config('lock_timeout', ceil(1000 * least(
        $1::float8, extract(epoch FROM current_setting('deadlock_timeout')::interval) / 2
    ))::text, true)
