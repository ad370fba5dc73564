-- ?1 to ?3 an anchor, ?4 a shard, ?5 a position that was stored for it. Returns whether the server is read-only, and
-- whether the outbox has that position, and ?2 as its highest row up to ?1.
SELECT concat(@@read_only) NOT IN ('0', 'OFF'), coalesce((
    SELECT id = ?2 AND coalesce(message_id = ?3, true) FROM outbox_message WHERE id <= ?1 ORDER BY id DESC LIMIT 1
), ?2 = 0, true) AND NOT EXISTS (SELECT 1 FROM outbox_shard WHERE shard = ?4 AND position < ?5)
