-- $1 consumer. Returns whether it is new, and no move has brought its keys. A consumer that is in the list may only have
-- been announced, so it is new until its first key, for at most a day.

-- on postgres, sqlite, mysql
SELECT
    NOT EXISTS (
        SELECT 1 FROM inbox_consumer
        WHERE consumer = $1 AND oldest_version > 0 AND (
            registered_at < clock_timestamp() - interval '1 day' -- only postgres
            registered_at < (unixepoch() - 86400) * 1000 -- only sqlite
            registered_at < utc_timestamp(6) - INTERVAL 1 DAY -- only mysql
            OR EXISTS (SELECT 1 FROM inbox_message WHERE consumer = $1)
        )
    )
    AND NOT EXISTS (SELECT 1 FROM outbox_operator_note WHERE action = 'move_consumer' AND consumer = $1)
