-- ?1 to ?3 an anchor, ?4 the prefix of the tables. Returns whether ?2 is still the highest row up to ?1, and the next id
-- is higher.
SELECT
    coalesce((
        SELECT id = ?2 AND coalesce(CAST(message_id AS BLOB) = ?3, true)
        FROM outbox_message WHERE id <= ?1 ORDER BY id DESC LIMIT 1
    ), ?2 = 0)
    AND ?1 <= max(
        coalesce((SELECT max(seq) FROM sqlite_sequence WHERE name = ?4 || 'outbox_message' COLLATE NOCASE), 0),
        coalesce((SELECT max(id) FROM outbox_message), 0)
    )
