-- $1 consumer, $2 a JSON array with the rows of move_sagas_read.sql.

-- on postgres
INSERT INTO inbox_saga (saga, key, id, status, state, state_version, progress, started_at, ended_at, version)
SELECT
    $1, value ->> 0, value ->> 1, value ->> 2, value ->> 3, (value ->> 4)::bigint, value ->> 5,
    timestamptz 'epoch' + (value ->> 6)::bigint * interval '1 microsecond',
    timestamptz 'epoch' + (value ->> 7)::bigint * interval '1 microsecond', (value ->> 8)::bigint
FROM json_array_elements($2::text::json)
ON CONFLICT DO NOTHING

-- on sqlite
INSERT INTO inbox_saga (saga, key, id, status, state, state_version, progress, started_at, ended_at, version)
SELECT
    ?1, value ->> 0, value ->> 1, value ->> 2, value ->> 3, value ->> 4, value ->> 5, (value ->> 6) / 1000,
    (value ->> 7) / 1000, value ->> 8
FROM json_each(?2)
WHERE true
ON CONFLICT DO NOTHING

-- on mysql
INSERT INTO inbox_saga (
    saga, `key`, id, status, state, state_version, progress, started_at, ended_at, version
)
SELECT
    ?1, given.`key`, given.id, given.status, given.state, given.state_version, given.progress,
    TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.started_at MICROSECOND,
    TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.ended_at MICROSECOND, given.version
FROM json_table(?2, '$[*]' COLUMNS (
    `key` LONGTEXT CHARACTER SET utf8mb4 PATH '$[0]', id LONGTEXT CHARACTER SET utf8mb4 PATH '$[1]',
    status LONGTEXT CHARACTER SET utf8mb4 PATH '$[2]', state LONGTEXT CHARACTER SET utf8mb4 PATH '$[3]',
    state_version BIGINT PATH '$[4]', progress LONGTEXT CHARACTER SET utf8mb4 PATH '$[5]',
    started_at BIGINT PATH '$[6]', ended_at BIGINT PATH '$[7]', version BIGINT PATH '$[8]'
)) AS given
ON DUPLICATE KEY UPDATE saga = inbox_saga.saga
