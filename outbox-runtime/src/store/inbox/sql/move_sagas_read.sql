-- The arguments and the result are those of move_keys_read.sql.

-- on postgres
SELECT key, json_build_array(
    key, id, status, state, state_version, progress, (extract(epoch FROM started_at) * 1000000)::bigint,
    (extract(epoch FROM ended_at) * 1000000)::bigint, version
)::text
FROM inbox_saga
WHERE saga = $1 AND status NOT IN ('not_started', 'running') AND key >= $2
ORDER BY key
LIMIT 500

-- on sqlite
SELECT key, json_array(
    key, id, status, state, state_version, progress, started_at * 1000, ended_at * 1000, version
)
FROM inbox_saga
WHERE saga = ?1 AND status NOT IN ('not_started', 'running') AND key >= ?2
ORDER BY key
LIMIT 500

-- on mysql
SELECT `key`, CAST(json_array(
    `key`, id, status, state, state_version, progress, timestampdiff(MICROSECOND, '1970-01-01', started_at),
    timestampdiff(MICROSECOND, '1970-01-01', ended_at), version
) AS CHAR)
FROM inbox_saga
WHERE saga = ?1 AND status NOT IN ('not_started', 'running') AND `key` >= ?2
ORDER BY `key`
LIMIT 500
