-- Intervals of the journal as JSON: ?1 with `after`, the id before the first entry, and `up_to`, the last id. Returns a
-- `JournalInterval` for each, in their order. Entries of several relays overlap, so the positions come from 16 entries.
SELECT
    (
        SELECT max(to_position)
        FROM (SELECT to_position FROM outbox_journal WHERE id <= given.up_to ORDER BY id DESC LIMIT 16)
    ),
    (
        SELECT min(from_position)
        FROM (SELECT from_position FROM outbox_journal WHERE id > given.up_to ORDER BY id LIMIT 16)
    ),
    CASE WHEN given.up_to - given.after_id <= 100 THEN (
        SELECT coalesce(sum(messages), 0) FROM outbox_journal WHERE id > given.after_id AND id <= given.up_to
    ) END,
    own.from_position,
    own.published_at
FROM (SELECT key AS place, value ->> 'after' AS after_id, value ->> 'up_to' AS up_to FROM json_each(?1)) AS given
LEFT JOIN outbox_journal AS own ON own.id = given.up_to AND own.id > given.after_id
ORDER BY given.place
