-- $1 service, $2 the highest id of its outbox.

-- on postgres, sqlite
INSERT INTO inbox_source (service, last_id) VALUES ($1, $2)
ON CONFLICT DO NOTHING

-- on mysql
INSERT INTO inbox_source (service, last_id) VALUES (?1, ?2)
ON DUPLICATE KEY UPDATE last_id = last_id
