-- on postgres
-- $1 minimum age in seconds, $2 only ids above, $3 number of newest rows to keep, $4 maximum number of rows to check,
-- $5 whether to archive the rows. Returns the last checked id, the number of checked rows, and the number of deleted
-- rows.
WITH seen AS MATERIALIZED (
    SELECT log.id, log.noted_at < statement_timestamp() - $1 * interval '1 second' AS is_old
    FROM outbox_operator_note AS log
    WHERE log.id > $2
        -- Notes are kept as long as their message.
        AND NOT EXISTS (SELECT FROM outbox_parked_message AS parked WHERE parked.id = log.parked_id)
        AND ($3 = 0 OR log.id < (
            SELECT newest.id FROM outbox_operator_note AS newest ORDER BY newest.id DESC OFFSET greatest($3 - 1, 0) LIMIT 1
        ))
    ORDER BY log.id
    LIMIT $4
),
old AS MATERIALIZED (
    SELECT log.id
    FROM outbox_operator_note AS log
    JOIN seen ON seen.id = log.id
    WHERE seen.is_old
    ORDER BY log.id
    FOR UPDATE OF log SKIP LOCKED
),
removed AS (
    DELETE FROM outbox_operator_note AS log USING old WHERE log.id = old.id RETURNING log.*
),
archived AS (
    INSERT INTO outbox_operator_note_archive (
        id, run, action, parked_id, saga_id, consumer, message_id, event_type, operator, reason, noted_at
    )
    SELECT
        id, run, action, parked_id, saga_id, consumer, message_id, event_type, operator, reason, noted_at
    FROM removed
    WHERE $5::boolean
)
SELECT (SELECT max(id) FROM seen), (SELECT count(*) FROM seen), (SELECT count(*) FROM removed)

-- on sqlite
-- ?1 maximum time, ?2 only ids above, ?3 only ids up to, ?5 whether to archive the rows. Returns the number of deleted
-- rows.
INSERT INTO outbox_operator_note_archive (
    id, run, action, parked_id, saga_id, consumer, message_id, event_type, operator, reason, noted_at
)
SELECT
    id, run, action, parked_id, saga_id, consumer, message_id, event_type, operator, reason, noted_at
FROM outbox_operator_note AS log
WHERE ?5 AND log.noted_at < ?1 AND log.id > ?2 AND log.id <= ?3
    -- Notes are kept as long as their message.
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = log.parked_id);

DELETE FROM outbox_operator_note AS log
WHERE log.noted_at < ?1 AND log.id > ?2 AND log.id <= ?3
    -- Notes are kept as long as their message.
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = log.parked_id);

SELECT changes()

-- on mysql
-- The arguments and the result are those of retention_outbox.sql.
-- @result
SELECT max(id) AS up_to, count(*) FROM (
    SELECT id FROM outbox_operator_note AS own
    WHERE id > ?2 AND NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = own.parked_id)
        AND (?3 = 0 OR own.id < (SELECT min(id)
            FROM (SELECT id FROM outbox_operator_note ORDER BY id DESC LIMIT ?3) AS newest))
    ORDER BY id LIMIT ?4
) AS seen;
SELECT id FROM outbox_operator_note AS own FORCE INDEX (PRIMARY)
WHERE id > ?2 AND id <= ?found.up_to AND noted_at < utc_timestamp(6) - INTERVAL ?1 * 1000 MICROSECOND
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_message AS parked WHERE parked.id = own.parked_id);
SELECT own.id FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_operator_note AS own FORCE INDEX (PRIMARY) ON own.id = found.id
FOR UPDATE /*!80000 OF own */ SKIP LOCKED;
INSERT INTO outbox_operator_note_archive (
    id, run, action, parked_id, saga_id, consumer, message_id, event_type, operator, reason, noted_at
)
SELECT
    own.id, own.run, own.action, own.parked_id, own.saga_id, own.consumer, own.message_id, own.event_type,
    own.operator, own.reason, own.noted_at
FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_operator_note AS own FORCE INDEX (PRIMARY) ON own.id = found.id
WHERE ?5;
-- @result
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_operator_note AS own FORCE INDEX (PRIMARY) ON own.id = found.id
