-- $1 maximum number of rows. Like waiting_samples.sql, for the schedules that are not declared.

-- on postgres, sqlite, mysql
SELECT 'recurring', own.event_type, own.schema_version, own.payload
FROM (
    SELECT
        name, row_number() OVER (PARTITION BY event_type, schema_version ORDER BY next_at) AS place,
        count(*) OVER (PARTITION BY event_type, schema_version) AS total
    FROM (SELECT name, event_type, schema_version, next_at FROM outbox_recurring WHERE fingerprint IS NULL LIMIT $1) AS found -- only postgres, sqlite
    FROM (SELECT name, event_type, schema_version, next_at FROM outbox_recurring -- only mysql
        WHERE fingerprint IS NULL LIMIT ?1) AS found -- only mysql
) AS ranked
JOIN outbox_recurring AS own ON own.name = ranked.name
WHERE ((place - 1) % (total / 20 + 1) = 0 OR place = total) AND octet_length(own.payload) <= 262144 -- only postgres, sqlite
WHERE ((place - 1) % (total DIV 20 + 1) = 0 OR place = total) AND octet_length(own.payload) <= 262144 -- only mysql
LIMIT 1000
