-- $1 service, $2 the highest id of its outbox.
INSERT INTO inbox_source (service, last_id) VALUES ($1, $2)
ON CONFLICT DO NOTHING
