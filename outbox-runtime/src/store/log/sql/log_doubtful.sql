-- $1 only ids above. Returns their number, and the highest id. If $2 is true, also the id before the first event that
-- occurred after the last position was stored.

-- on postgres, sqlite, mysql
SELECT
    (SELECT count(*) FROM outbox_message WHERE id > $1),
    coalesce((SELECT max(id) FROM outbox_message), 0),
    (SELECT min(id - 1) FROM outbox_message WHERE $2 AND occurred_at >= (SELECT max(anchored_at) FROM outbox_shard))
