-- Intervals of the journal: $1 the ids before their first entries, $2 their last ids. Returns a `JournalInterval` for
-- each, in their order. Entries of several relays overlap, so the positions come from 16 entries.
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
