-- Counts the rows with a minimum age of $2 among the first $3 finished rows of the table $1. Events count up to the id $4.

-- on postgres, sqlite, mysql
SELECT count(*)
FROM (
    SELECT at FROM (
        SELECT occurred_at AS at FROM outbox_message
        WHERE $1 = 'outbox' AND id <= (SELECT least(min(position), $4) FROM outbox_shard) ORDER BY id LIMIT $3 -- only postgres, mysql
        WHERE ?1 = 'outbox' AND id <= (SELECT min(min(position), ?4) FROM outbox_shard) ORDER BY id LIMIT ?3 -- only sqlite
    ) AS oldest
    UNION ALL
    SELECT at FROM (
        SELECT published_at AS at FROM outbox_journal
        WHERE $1 = 'journal' ORDER BY id LIMIT $3
    ) AS oldest
    UNION ALL
    SELECT at FROM (
        SELECT processed_at AS at FROM inbox_message
        WHERE $1 = 'inbox' ORDER BY at LIMIT $3
    ) AS oldest
    UNION ALL
    SELECT at FROM (
        SELECT changed_at AS at FROM inbox_call
        WHERE $1 = 'calls' AND state NOT IN ('running', 'unknown') ORDER BY at LIMIT $3
    ) AS oldest
    UNION ALL
    SELECT at FROM (
        SELECT coalesce(ended_at, started_at) AS at FROM inbox_saga -- only postgres, sqlite
        WHERE $1 = 'sagas' AND status <> 'running' ORDER BY at LIMIT $3 -- only postgres, sqlite
        SELECT idle_since AS at FROM inbox_saga -- only mysql
        WHERE ?1 = 'sagas' AND idle_since IS NOT NULL ORDER BY at LIMIT ?3 -- only mysql
    ) AS oldest
    UNION ALL
    SELECT at FROM (
        SELECT discarded_at AS at FROM outbox_parked_message
        WHERE $1 = 'discarded' AND discarded_at IS NOT NULL ORDER BY at LIMIT $3
    ) AS oldest
    UNION ALL
    SELECT at FROM (
        SELECT noted_at AS at FROM outbox_operator_note
        WHERE $1 = 'notes' ORDER BY id LIMIT $3
    ) AS oldest
) AS finished
WHERE at < statement_timestamp() - $2 * interval '1 second' -- only postgres
WHERE at < CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?2 -- only sqlite
WHERE at < utc_timestamp(6) - INTERVAL ?2 * 1000 MICROSECOND -- only mysql
