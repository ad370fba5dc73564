-- ?1 consumer or NULL, ?2 stream or NULL, ?3 whether only streams with parked messages, ?4 consumer and ?5 stream after
-- which to begin, ?6 maximum number of streams, ?7 maximum number of messages to count. The lanes of a stream begin
-- with ?8, its name and ?9, and end in hexadecimal digits. Returns the first of them too.
SELECT consumer, stream FROM inbox_sequence AS own
WHERE (?1 IS NULL OR consumer = ?1) AND (?2 IS NULL OR stream = ?2) AND (consumer > ?4 OR consumer = ?4 AND stream > ?5)
    AND (NOT ?3 OR EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.consumer = own.consumer AND parked.lane BETWEEN concat(?8, own.stream, ?9)
            AND concat(?8, own.stream, ?9, 'g')
    ))
ORDER BY consumer, stream LIMIT ?6;
-- @each
SELECT own.consumer, own.stream, own.number, own.changed_at, waiting.messages, waiting.lane
FROM inbox_sequence AS own
CROSS JOIN (
    SELECT count(*) AS messages, min(lane) AS lane FROM (
        SELECT parked.lane FROM outbox_parked_message AS parked
        WHERE parked.consumer = ?found.consumer AND parked.lane BETWEEN concat(?8, ?found.stream, ?9)
            AND concat(?8, ?found.stream, ?9, 'g')
        ORDER BY parked.lane LIMIT ?7
    ) AS counted
) AS waiting
WHERE own.consumer = ?found.consumer AND own.stream = ?found.stream
