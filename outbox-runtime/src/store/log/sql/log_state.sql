-- $1 the outbox table, $2 to $4 an anchor, or NULL.
-- Returns a row for each shard: its number, epoch and position; the id and the message id of the highest row up to the
-- position; the id of the stored anchor unless it is outdated, whether its row has the same message, and the stored
-- lowest id. Then, equal in all rows: the lowest id, whether its event is newer than all positions, the last id that
-- was handed out, whether the outbox matches the given anchor, and the detail of the open incident of reused ids.

-- on postgres
WITH first AS MATERIALIZED (
    SELECT id, occurred_at FROM outbox_message ORDER BY id LIMIT 1
),
given AS MATERIALIZED (
    SELECT id, message_id FROM outbox_message WHERE id <= $2::bigint ORDER BY id DESC LIMIT 1
)
SELECT
    own.shard,
    own.epoch,
    own.position,
    top.id,
    top.message_id,
    CASE WHEN own.anchor_position = own.position THEN own.anchor_id END,
    (SELECT coalesce(message_id = own.anchor_message_id, true) FROM outbox_message WHERE id = own.anchor_id),
    own.lowest_id,
    (SELECT id FROM first),
    (SELECT occurred_at BETWEEN (SELECT max(anchored_at) FROM outbox_shard) AND clock_timestamp() FROM first),
    (
        SELECT CASE WHEN has_sequence_privilege(ids, 'SELECT, USAGE') THEN pg_sequence_last_value(ids) END
        FROM CAST(pg_get_serial_sequence($1, 'id') AS regclass) AS ids
    ),
    coalesce((SELECT id = $3::bigint AND coalesce(message_id = $4::uuid, true) FROM given), $3 = 0, true),
    (SELECT detail FROM outbox_incident WHERE kind = 'reused_ids' AND detected_at IS NOT NULL)
FROM outbox_shard AS own
LEFT JOIN LATERAL (
    SELECT id, message_id FROM outbox_message WHERE id <= own.position ORDER BY id DESC LIMIT 1
) AS top ON true
WHERE (SELECT $2 IS NULL OR outbox_require_primary())

-- on sqlite
SELECT
    own.shard,
    own.epoch,
    own.position,
    top.id,
    CASE WHEN length(CAST(top.message_id AS BLOB)) = 16 THEN CAST(top.message_id AS BLOB) END,
    CASE WHEN own.anchor_position = own.position THEN own.anchor_id END,
    (
        SELECT coalesce(CAST(message_id AS BLOB) = own.anchor_message_id, true)
        FROM outbox_message WHERE id = own.anchor_id
    ),
    own.lowest_id,
    (SELECT min(id) FROM outbox_message),
    (
        -- The two ways of reading the clock can differ by a millisecond.
        SELECT occurred_at BETWEEN (SELECT max(anchored_at) FROM outbox_shard) AND unixepoch('subsec') * 1000 + 1
        FROM outbox_message ORDER BY id LIMIT 1
    ),
    max(
        coalesce((SELECT max(seq) FROM sqlite_sequence WHERE name = ?1 COLLATE NOCASE), 0),
        coalesce((SELECT max(id) FROM outbox_message), 0)
    ),
    coalesce((
        SELECT id = ?3 AND coalesce(CAST(message_id AS BLOB) = ?4, true)
        FROM outbox_message WHERE id <= ?2 ORDER BY id DESC LIMIT 1
    ), ?3 = 0, true),
    (SELECT detail FROM outbox_incident WHERE kind = 'reused_ids' AND detected_at IS NOT NULL)
FROM outbox_shard AS own
LEFT JOIN outbox_message AS top ON top.id = (SELECT max(id) FROM outbox_message WHERE id <= own.position)

-- on mysql
SELECT
    own.shard,
    own.epoch,
    own.position,
    top.id,
    top.message_id,
    CASE WHEN own.anchor_position = own.position THEN own.anchor_id END,
    (
        SELECT coalesce(message_id = own.anchor_message_id, true)
        FROM outbox_message WHERE id = own.anchor_id
    ),
    own.lowest_id,
    (SELECT min(id) FROM outbox_message),
    (
        SELECT occurred_at BETWEEN (SELECT max(anchored_at) FROM outbox_shard) AND utc_timestamp(6)
        FROM outbox_message ORDER BY id LIMIT 1
    ),
    -- `information_schema` can show an outdated counter. The real one is never below this id.
    (SELECT max(id) FROM outbox_message),
    coalesce((
        SELECT id = ?3 AND coalesce(message_id = ?4, true)
        FROM outbox_message WHERE id <= ?2 ORDER BY id DESC LIMIT 1
    ), ?3 = 0, true),
    (SELECT detail FROM outbox_incident WHERE kind = 'reused_ids' AND detected_at IS NOT NULL)
FROM outbox_shard AS own
-- The last subquery can read the whole backlog. It is needed only if the position is the id of a rollback.
LEFT JOIN outbox_message AS top ON top.id = CASE WHEN own.position >= (SELECT min(id) FROM outbox_message)
    THEN coalesce(
    (SELECT id FROM outbox_message WHERE id = own.position),
    (SELECT id FROM outbox_message WHERE id <= own.position ORDER BY id DESC LIMIT 1)
) END
