-- ?1 whether the event is scheduled, ?2 its id in its table.
SELECT schema_version, headers, payload
FROM outbox_message WHERE NOT ?1 AND id = ?2
UNION ALL
SELECT schema_version, headers, payload
FROM outbox_scheduled WHERE ?1 AND id = ?2
