-- $1 consumer or NULL, $2 stream or NULL, $3 whether only streams with parked messages, $4 consumer and $5 stream after
-- which to begin, $6 maximum number of streams, $7 maximum number of messages to count. The lanes of a stream begin
-- with $8, its name and $9, and end in hexadecimal digits. Returns the first of them too.
WITH stream AS NOT MATERIALIZED (
    SELECT own.*, $8::text || own.stream || $9::text AS lanes FROM inbox_sequence AS own
)
SELECT
    stream.consumer,
    stream.stream,
    stream.number,
    stream.changed_at,
    (
        SELECT count(*) FROM (
            SELECT 1 FROM outbox_parked_message AS parked
            WHERE parked.consumer = stream.consumer AND parked.lane BETWEEN stream.lanes AND stream.lanes || 'g'
            LIMIT $7::bigint
        ) AS counted
    ),
    (
        SELECT min(parked.lane) FROM outbox_parked_message AS parked
        WHERE parked.consumer = stream.consumer AND parked.lane BETWEEN stream.lanes AND stream.lanes || 'g'
    )
FROM stream
WHERE ($1::text IS NULL OR stream.consumer = $1)
    AND ($2::text IS NULL OR stream.stream = $2)
    AND (stream.consumer, stream.stream) > ($4::text, $5::text)
    AND (NOT $3::boolean OR EXISTS (
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.consumer = stream.consumer AND parked.lane BETWEEN stream.lanes AND stream.lanes || 'g'
    ))
ORDER BY stream.consumer, stream.stream
LIMIT $6::bigint
