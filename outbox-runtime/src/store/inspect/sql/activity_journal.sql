-- Returns a `JournalInterval` for each, in their order. Entries of several relays overlap, so the positions come from
-- 16 entries.

-- on postgres
-- Intervals of the journal: $1 the ids before their first entries, $2 their last ids.
SELECT
    (
        SELECT max(to_position)
        FROM (SELECT to_position FROM outbox_journal WHERE id <= given.up_to ORDER BY id DESC LIMIT 16) AS earlier
    ),
    (
        SELECT min(from_position)
        FROM (SELECT from_position FROM outbox_journal WHERE id > given.up_to ORDER BY id LIMIT 16) AS later
    ),
    CASE WHEN given.up_to - given.after <= 100 THEN (
        SELECT coalesce(sum(messages), 0)
        FROM (
            SELECT messages FROM outbox_journal WHERE id > given.after AND id <= given.up_to ORDER BY id LIMIT 100
        ) AS own
    ) END,
    last.from_position,
    floor(extract(epoch FROM last.published_at) * 1000)::bigint
FROM unnest($1::bigint[], $2::bigint[]) WITH ORDINALITY AS given (after, up_to, place)
LEFT JOIN LATERAL (
    SELECT from_position, published_at FROM outbox_journal WHERE id = given.up_to AND id > given.after LIMIT 1
) AS last ON true
ORDER BY given.place

-- on sqlite
-- Intervals of the journal as JSON: ?1 with `after`, the id before the first entry, and `up_to`, the last id.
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

-- on mysql
-- Intervals of the journal: ?1 with `after`, the id before the first entry, and `up_to`, the last id.
SELECT given.after, given.up_to FROM rows_of(?1) AS given ORDER BY place;
-- @each
SELECT
    (SELECT max(to_position)
        FROM (SELECT to_position FROM outbox_journal WHERE id <= ?found.up_to ORDER BY id DESC LIMIT 16) AS earlier),
    (SELECT min(from_position)
        FROM (SELECT from_position FROM outbox_journal WHERE id > ?found.up_to ORDER BY id LIMIT 16) AS later),
    CASE WHEN ?found.up_to - ?found.after <= 100 THEN (
        SELECT coalesce(sum(messages), 0) FROM outbox_journal WHERE id > ?found.after AND id <= ?found.up_to
    ) END,
    (SELECT from_position FROM outbox_journal WHERE id = ?found.up_to AND id > ?found.after),
    (SELECT published_at FROM outbox_journal WHERE id = ?found.up_to AND id > ?found.after)
