-- $1 maximum number of sagas to check. Returns the saga, the event type and the number of stored compensations.

-- on postgres
-- The JSON operators would fail on a text that contains \u0000. In a payload, the quotes are escaped.
SELECT running.saga, undo[1], count(*)
FROM (SELECT saga, progress FROM inbox_saga WHERE status = 'running' LIMIT $1) AS running
CROSS JOIN LATERAL regexp_matches(running.progress, '"event_type":"([^"]*)"', 'g') AS undo
GROUP BY 1, 2

-- on sqlite
SELECT running.saga, undo.value ->> '$.event_type', count(*)
FROM (SELECT saga, progress FROM inbox_saga WHERE status = 'running' AND json_valid(progress) LIMIT ?1) AS running
CROSS JOIN json_each(running.progress, '$.undos') AS undo
GROUP BY 1, 2

-- on mysql
SELECT running.saga, step.event_type, count(*)
FROM (SELECT saga, progress FROM inbox_saga WHERE status = 'running' AND json_valid(progress) LIMIT ?1) AS running
CROSS JOIN json_table(running.progress, '$.undos[*]' COLUMNS (event_type VARBINARY(1000) PATH '$.event_type')) AS step
GROUP BY 1, 2
