-- $1 maximum number of rows of each table. Returns about 20 running sagas and scheduled events of each type and version,
-- from the oldest to the newest: place, name, version, and a state or payload of up to 256 KiB.

-- on postgres
SELECT 'saga', own.saga, own.state_version, own.state::text
FROM (
    SELECT
        key, row_number() OVER (PARTITION BY saga, state_version ORDER BY started_at) AS place,
        count(*) OVER (PARTITION BY saga, state_version) AS total
    FROM (SELECT key, saga, state_version, started_at FROM inbox_saga WHERE status = 'running' LIMIT $1) AS found
) AS ranked
JOIN inbox_saga AS own ON own.key = ranked.key
WHERE ((place - 1) % (total / 20 + 1) = 0 OR place = total) AND octet_length(own.state::text) <= 262144
UNION ALL
SELECT 'scheduled', own.event_type, own.schema_version, own.payload::text
FROM (
    SELECT
        id, row_number() OVER (PARTITION BY event_type, schema_version ORDER BY occurred_at) AS place,
        count(*) OVER (PARTITION BY event_type, schema_version) AS total
    FROM (SELECT id, event_type, schema_version, occurred_at FROM outbox_scheduled LIMIT $1) AS found
) AS ranked
JOIN outbox_scheduled AS own ON own.id = ranked.id
WHERE ((place - 1) % (total / 20 + 1) = 0 OR place = total) AND octet_length(own.payload::text) <= 262144
LIMIT 1000

-- on sqlite
SELECT 'saga', own.saga, own.state_version, CAST(own.state AS TEXT)
FROM (
    SELECT
        key, row_number() OVER (PARTITION BY saga, state_version ORDER BY started_at) AS place,
        count(*) OVER (PARTITION BY saga, state_version) AS total
    FROM (SELECT key, saga, state_version, started_at FROM inbox_saga WHERE status = 'running' LIMIT ?1) AS found
) AS ranked
JOIN inbox_saga AS own ON own.key = ranked.key
WHERE ((place - 1) % (total / 20 + 1) = 0 OR place = total) AND octet_length(CAST(own.state AS TEXT)) <= 262144
UNION ALL
SELECT 'scheduled', own.event_type, own.schema_version, CAST(own.payload AS TEXT)
FROM (
    SELECT
        id, row_number() OVER (PARTITION BY event_type, schema_version ORDER BY occurred_at) AS place,
        count(*) OVER (PARTITION BY event_type, schema_version) AS total
    FROM (SELECT id, event_type, schema_version, occurred_at FROM outbox_scheduled LIMIT ?1) AS found
) AS ranked
JOIN outbox_scheduled AS own ON own.id = ranked.id
WHERE ((place - 1) % (total / 20 + 1) = 0 OR place = total) AND octet_length(CAST(own.payload AS TEXT)) <= 262144
LIMIT 1000

-- on mysql
SELECT 'saga', own.saga, own.state_version, own.state
FROM (
    SELECT
        `key`, row_number() OVER (PARTITION BY saga, state_version ORDER BY started_at) AS place,
        count(*) OVER (PARTITION BY saga, state_version) AS total
    FROM (SELECT `key`, saga, state_version, started_at FROM inbox_saga WHERE status = 'running' LIMIT ?1) AS found
) AS ranked
JOIN inbox_saga AS own ON own.key = ranked.key
WHERE ((place - 1) % (total DIV 20 + 1) = 0 OR place = total) AND octet_length(own.state) <= 262144
UNION ALL
SELECT 'scheduled', own.event_type, own.schema_version, own.payload
FROM (
    SELECT
        id, row_number() OVER (PARTITION BY event_type, schema_version ORDER BY occurred_at) AS place,
        count(*) OVER (PARTITION BY event_type, schema_version) AS total
    FROM (SELECT id, event_type, schema_version, occurred_at FROM outbox_scheduled LIMIT ?1) AS found
) AS ranked
JOIN outbox_scheduled AS own ON own.id = ranked.id
WHERE ((place - 1) % (total DIV 20 + 1) = 0 OR place = total) AND octet_length(own.payload) <= 262144
LIMIT 1000
