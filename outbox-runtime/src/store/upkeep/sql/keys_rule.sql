-- The condition that the key `own` has no reason to stay, except for a parked message. The times in all files `keys_*.sql`
-- are Unix microseconds, or milliseconds on SQLite. The arguments are those of retention_inbox.sql, which selects the
-- times itself on PostgreSQL.

-- on postgres, sqlite, mysql
    own.processed_at BETWEEN ?1 AND ?2 -- only sqlite
    own.processed_at >= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?1 MICROSECOND -- only mysql
    AND own.processed_at <= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ?2 MICROSECOND -- only mysql
    own.consumer <> ALL ($3::text[]) -- only postgres
    AND own.consumer NOT IN (SELECT value FROM json_each(?3)) -- only sqlite
    AND NOT json_contains(?3, json_quote(own.consumer)) -- only mysql
    AND CASE
        -- A key with a content only seems to be built from the message id, such as the correlation id of a first event.
        WHEN $4 AND own.content IS NOT NULL THEN false
        WHEN $4 AND strpos(own.idempotency_key, own.message_id::text) = 0 THEN false -- only postgres
        WHEN $4 AND instr(replace(own.idempotency_key, '-', ''), lower(hex(own.message_id))) = 0 THEN false -- only sqlite, mysql
        -- The event of a cancelled job can still arrive. As a join, this could read all cancellations.
        ELSE (
            SELECT 1 FROM inbox_cancellation AS cancelled
            WHERE cancelled.message_id = own.message_id AND cancelled.consumer = own.consumer
                AND cancelled.keep_until > statement_timestamp() -- only postgres
                AND cancelled.keep_until > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
                AND cancelled.keep_until > utc_timestamp(6) -- only mysql
        ) IS NULL
    END
