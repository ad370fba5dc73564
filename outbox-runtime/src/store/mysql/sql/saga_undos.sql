-- ?1 maximum number of sagas to check. Returns the saga, the event type and the number of stored compensations.
SELECT running.saga, step.event_type, count(*)
FROM (SELECT saga, progress FROM inbox_saga WHERE status = 'running' AND json_valid(progress) LIMIT ?1) AS running
CROSS JOIN json_table(running.progress, '$.undos[*]' COLUMNS (event_type VARBINARY(1000) PATH '$.event_type')) AS step
GROUP BY 1, 2
