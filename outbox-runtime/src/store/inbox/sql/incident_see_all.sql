-- on postgres
-- $1 kinds, $2 what was seen. All instances lock the rows in the same order.
INSERT INTO outbox_incident (kind, last_seen)
SELECT seen.kind, seen.value FROM unnest($1::text[], $2::text[]) AS seen (kind, value) ORDER BY seen.kind
ON CONFLICT (kind) DO UPDATE SET last_seen = excluded.last_seen

-- on sqlite
-- ?1 [{"kind", "last_seen"}, ...].
INSERT INTO outbox_incident (kind, last_seen)
SELECT seen.value ->> 'kind', seen.value ->> 'last_seen' FROM json_each(?1) AS seen WHERE true
ON CONFLICT (kind) DO UPDATE SET last_seen = excluded.last_seen

-- on mysql
-- ?1 [{"kind", "last_seen"}, ...].
INSERT INTO outbox_incident (kind, last_seen)
SELECT seen.kind, seen.last_seen FROM rows_of(?1) AS seen ORDER BY seen.kind
ON DUPLICATE KEY UPDATE last_seen = seen.last_seen
