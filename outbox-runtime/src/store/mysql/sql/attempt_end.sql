-- ?1 consumer, ?2 message id. Also deletes old rows, whose messages were handled by an instance that did not watch.
SELECT consumer, message_id FROM inbox_attempt WHERE (consumer = ?1 AND message_id = ?2)
    OR started_at < utc_timestamp(6) - INTERVAL 7 DAY ORDER BY 1, 2;
DELETE own FROM rows_of(?found) AS found
STRAIGHT_JOIN inbox_attempt AS own FORCE INDEX (PRIMARY) ON own.consumer = found.consumer
    AND own.message_id = unhex(found.message_id)
