-- $1 consumer or NULL, $2 stream or NULL, $3 whether only streams with parked messages, $4 consumer and $5 stream after
-- which to begin, $6 maximum number of streams, $7 maximum number of messages to count. The lanes of a stream begin
-- with $8, its name and $9, and end in hexadecimal digits. Returns the first of them too.

-- on postgres, sqlite
WITH stream AS NOT MATERIALIZED (
    SELECT own.*, $8::text || own.stream || $9::text AS lanes FROM inbox_sequence AS own -- only postgres
    SELECT own.*, ?8 || own.stream || ?9 AS lanes FROM inbox_sequence AS own -- only sqlite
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
            LIMIT $7::bigint -- only postgres
            LIMIT ?7 -- only sqlite
        ) AS counted
    ),
    (
        SELECT min(parked.lane) FROM outbox_parked_message AS parked
        WHERE parked.consumer = stream.consumer AND parked.lane BETWEEN stream.lanes AND stream.lanes || 'g'
    )
FROM stream
WHERE ($1::text IS NULL OR stream.consumer = $1) -- only postgres
    AND ($2::text IS NULL OR stream.stream = $2) -- only postgres
    AND (stream.consumer, stream.stream) > ($4::text, $5::text) -- only postgres
    AND (NOT $3::boolean OR EXISTS ( -- only postgres
WHERE (?1 IS NULL OR stream.consumer = ?1) -- only sqlite
    AND (?2 IS NULL OR stream.stream = ?2) -- only sqlite
    AND (stream.consumer, stream.stream) > (?4, ?5) -- only sqlite
    AND (NOT ?3 OR EXISTS ( -- only sqlite
        SELECT 1 FROM outbox_parked_message AS parked
        WHERE parked.consumer = stream.consumer AND parked.lane BETWEEN stream.lanes AND stream.lanes || 'g'
    ))
ORDER BY stream.consumer, stream.stream
LIMIT $6::bigint -- only postgres
LIMIT ?6 -- only sqlite

-- on mysql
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
