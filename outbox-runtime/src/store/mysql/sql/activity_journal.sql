-- Intervals of the journal: ?1 with `after`, the id before the first entry, and `up_to`, the last id. Returns a
-- `JournalInterval` for each, in their order. Entries of several relays overlap, so the positions come from 16 entries.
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
