-- $1 consumer, $2 a JSON array with the rows of move_streams_read.sql. The higher number of a stream stays.

-- on postgres
INSERT INTO inbox_sequence (consumer, stream, number, aggregate, occurred_at)
SELECT
    $1, value ->> 0, (value ->> 1)::bigint, value ->> 2,
    timestamptz 'epoch' + (value ->> 3)::bigint * interval '1 microsecond'
FROM json_array_elements($2::text::json)
ON CONFLICT (consumer, stream) DO UPDATE
SET number = excluded.number, aggregate = excluded.aggregate, occurred_at = excluded.occurred_at
WHERE coalesce(inbox_sequence.number < excluded.number, true)

-- on sqlite
INSERT INTO inbox_sequence (consumer, stream, number, aggregate, occurred_at)
SELECT
    ?1, value ->> 0, value ->> 1, value ->> 2, (value ->> 3) / 1000
FROM json_each(?2)
WHERE true
ON CONFLICT (consumer, stream) DO UPDATE
SET number = excluded.number, aggregate = excluded.aggregate, occurred_at = excluded.occurred_at
WHERE coalesce(inbox_sequence.number < excluded.number, true)

-- on mysql
INSERT INTO inbox_sequence (consumer, stream, number, aggregate, occurred_at)
SELECT
    ?1, given.stream, given.number, given.aggregate,
    TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.occurred_at MICROSECOND
FROM json_table(?2, '$[*]' COLUMNS (
    stream LONGTEXT CHARACTER SET utf8mb4 PATH '$[0]', number BIGINT PATH '$[1]',
    aggregate LONGTEXT CHARACTER SET utf8mb4 PATH '$[2]', occurred_at BIGINT PATH '$[3]'
)) AS given
ON DUPLICATE KEY UPDATE
    aggregate = if(inbox_sequence.number >= given.number, inbox_sequence.aggregate, given.aggregate),
    occurred_at = if(
        inbox_sequence.number >= given.number,
        inbox_sequence.occurred_at,
        TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.occurred_at MICROSECOND
    ),
    number = if(inbox_sequence.number >= given.number, inbox_sequence.number, given.number)
