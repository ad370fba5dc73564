-- ?1 consumer, ?2 its reservations, ?3 their lanes, ?4 their ids. Like inbox_reserve.sql. It inserts all rows or none.
INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, token, content)
SELECT ?1, given.key, unhex(given.message_id), given.event_type, given.token, given.content FROM rows_of(?2) AS given
WHERE last_insert_id(connection_id()) IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_lane WHERE consumer = ?1 AND lane IN (?3))
    AND NOT EXISTS (SELECT 1 FROM inbox_cancellation WHERE message_id IN (?4) AND consumer = ?1)
    AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_message FORCE INDEX (outbox_parked_message_id) WHERE message_id IN (?4) AND lane IS NULL
            AND consumer IN (?1, '', '@relay')
    )
