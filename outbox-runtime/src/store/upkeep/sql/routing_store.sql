-- $1 source, $2 routing.

-- on postgres, sqlite
INSERT INTO outbox_routing (source, routing) VALUES ($1, $2)
ON CONFLICT (source) DO UPDATE SET routing = excluded.routing

-- on mysql
INSERT INTO outbox_routing (source, routing) VALUES (?1, ?2)
ON DUPLICATE KEY UPDATE routing = ?2
