-- $1 maximum number of sagas to check.

-- on postgres, sqlite, mysql
SELECT saga, state_version, timeouts, count(*)
FROM (SELECT saga, state_version, timeouts FROM inbox_saga WHERE status = 'running' LIMIT $1) AS running
GROUP BY saga, state_version, timeouts
