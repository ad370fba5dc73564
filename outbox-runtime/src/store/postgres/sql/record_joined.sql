SELECT
    pg_backend_pid()::bigint,
    set_config('outbox.joined', concat_ws(',', nullif(current_setting('outbox.joined', true), ''), $1::bigint), true)
