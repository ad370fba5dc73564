-- Returns the kind and the text of the names in the newest rows, and in some running and some other sagas.

-- on postgres, sqlite
WITH recent AS (
    SELECT stored.* FROM (
        SELECT '' AS consumer, event_type, aggregate_type FROM outbox_message ORDER BY id DESC LIMIT 1000
    ) AS stored
    UNION ALL
    SELECT parked.* FROM (
        SELECT consumer, event_type, aggregate_type FROM outbox_parked_message ORDER BY id DESC LIMIT 1000
    ) AS parked
)
SELECT 'consumer', consumer FROM recent
UNION SELECT 'event_type', CAST(event_type AS TEXT) FROM recent
UNION SELECT 'aggregate_type', CAST(aggregate_type AS TEXT) FROM recent
UNION SELECT 'saga', saga FROM (SELECT saga FROM inbox_saga WHERE status = 'running' LIMIT 1000) AS running
UNION SELECT 'saga', saga FROM (SELECT saga FROM inbox_saga LIMIT 1000) AS other
UNION SELECT 'operator', note.operator FROM (SELECT * FROM outbox_operator_note ORDER BY id DESC LIMIT 1000) AS note

-- on mysql
WITH recent AS (
    SELECT newest.* FROM (
        SELECT '' AS consumer, event_type, aggregate_type FROM outbox_message ORDER BY id DESC LIMIT 1000
    ) AS newest
    UNION ALL
    SELECT parked.* FROM (
        SELECT consumer, event_type, aggregate_type FROM outbox_parked_message ORDER BY id DESC LIMIT 1000
    ) AS parked
)
SELECT 'consumer', consumer FROM recent
UNION SELECT 'event_type', event_type FROM recent
UNION SELECT 'aggregate_type', aggregate_type FROM recent
UNION SELECT 'saga', saga FROM (SELECT saga FROM inbox_saga WHERE status = 'running' LIMIT 1000) AS running
UNION SELECT 'saga', saga FROM (SELECT saga FROM inbox_saga LIMIT 1000) AS other
UNION SELECT 'operator', note.operator
    FROM (SELECT operator FROM outbox_operator_note ORDER BY id DESC LIMIT 1000) AS note
