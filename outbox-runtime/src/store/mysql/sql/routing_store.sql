-- ?1 source, ?2 routing.
INSERT INTO outbox_routing (source, routing) VALUES (?1, ?2)
ON DUPLICATE KEY UPDATE routing = ?2
