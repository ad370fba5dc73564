-- $1 whether the event is scheduled, $2 its id in its table.

-- on postgres, sqlite
SELECT CAST(schema_version AS bigint), CAST(headers AS text), CAST(payload AS text)
FROM outbox_message WHERE NOT $1 AND id = $2
UNION ALL
SELECT CAST(schema_version AS bigint), CAST(headers AS text), CAST(payload AS text)
FROM outbox_scheduled WHERE $1 AND id = $2

-- on mysql
SELECT schema_version, headers, payload
FROM outbox_message WHERE NOT ?1 AND id = ?2
UNION ALL
SELECT schema_version, headers, payload
FROM outbox_scheduled WHERE ?1 AND id = ?2
