-- on postgres
-- $1 minimum age in seconds, $2 only ids above, $3 number of newest rows to keep, $4 maximum number of rows to check,
-- $5 whether to archive the rows. Returns the last checked id, the number of checked rows, and the number of deleted
-- rows.
WITH seen AS MATERIALIZED (
    SELECT log.id, log.published_at < statement_timestamp() - $1 * interval '1 second' AS is_old
    FROM outbox_journal AS log
    WHERE log.id > $2
        AND ($3 = 0 OR log.id < (
            SELECT newest.id FROM outbox_journal AS newest ORDER BY newest.id DESC OFFSET greatest($3 - 1, 0) LIMIT 1
        ))
    ORDER BY log.id
    LIMIT $4
),
old AS MATERIALIZED (
    SELECT log.id
    FROM outbox_journal AS log
    JOIN seen ON seen.id = log.id
    WHERE seen.is_old
    ORDER BY log.id
    FOR UPDATE OF log SKIP LOCKED
),
removed AS (
    DELETE FROM outbox_journal AS log USING old WHERE log.id = old.id RETURNING log.*
),
archived AS (
    INSERT INTO outbox_journal_archive (
        id, instance, from_position, to_position, messages, published_at
    )
    SELECT
        id, instance, from_position, to_position, messages, published_at
    FROM removed
    WHERE $5::boolean
)
SELECT (SELECT max(id) FROM seen), (SELECT count(*) FROM seen), (SELECT count(*) FROM removed)

-- on sqlite
-- ?1 maximum time, ?2 only ids above, ?3 only ids up to, ?5 whether to archive the rows. Returns the number of deleted
-- rows.
INSERT INTO outbox_journal_archive (
    id, instance, from_position, to_position, messages, published_at
)
SELECT
    id, instance, from_position, to_position, messages, published_at
FROM outbox_journal
WHERE ?5 AND published_at < ?1 AND id > ?2 AND id <= ?3;

DELETE FROM outbox_journal WHERE published_at < ?1 AND id > ?2 AND id <= ?3;

SELECT changes()

-- on mysql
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
