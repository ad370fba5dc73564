-- ?1 a shard, ?2 a position that was stored for it. Returns a row if that position is lost.
SELECT 1 FROM outbox_shard WHERE shard = ?1 AND position < ?2
