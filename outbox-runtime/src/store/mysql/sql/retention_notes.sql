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
