-- The arguments and the result are those of retention_outbox.sql.
-- @result
SELECT max(id) AS up_to, count(*) FROM (
    SELECT id FROM outbox_journal AS own
    WHERE id > ?2
        AND (?3 = 0 OR own.id < (SELECT min(id)
            FROM (SELECT id FROM outbox_journal ORDER BY id DESC LIMIT ?3) AS newest))
    ORDER BY id LIMIT ?4
) AS seen;
SELECT id FROM outbox_journal AS own FORCE INDEX (PRIMARY)
WHERE id > ?2 AND id <= ?found.up_to AND published_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND;
SELECT own.id FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_journal AS own FORCE INDEX (PRIMARY) ON own.id = found.id
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
INSERT INTO outbox_journal_archive (
    id, instance, from_position, to_position, messages, published_at
)
SELECT
    own.id, own.instance, own.from_position, own.to_position, own.messages, own.published_at
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_journal AS own FORCE INDEX (PRIMARY) ON own.id = found.id
WHERE ?5;
-- @result
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_journal AS own FORCE INDEX (PRIMARY) ON own.id = found.id
