-- Finds messages by one condition, see `ParkedLookup`: $1 its name, $2 only positions above, $3 maximum number. Returns
-- positions and ids.

-- on postgres
-- Its values: $4 text, $5 message id, $6 cause id, $7 minimum age and $8 maximum age in seconds, $9 whether they are
-- discarded. Conditions without an index end at the id $10. Row comparisons and subqueries make the planner read each
-- index in order, whatever its statistics say.
SELECT id, id FROM outbox_parked_message WHERE $1::text = 'message_id' AND message_id = $5 AND id > $2
UNION ALL
SELECT id, id FROM (
    SELECT id, substr(consumer, 1, 200) COLLATE "C" AS key FROM outbox_parked_message
    WHERE $1 = 'consumer' AND (substr(consumer, 1, 200) COLLATE "C", id) > ((SELECT substr($4, 1, 200)), $2)
    ORDER BY key, id LIMIT $3
) AS found
WHERE key = substr($4, 1, 200)
UNION ALL
SELECT id, id FROM (
    SELECT id, substr(event_type, 1, 200) COLLATE "C" AS key FROM outbox_parked_message
    WHERE $1 = 'event_type' AND (substr(event_type, 1, 200) COLLATE "C", id) > ((SELECT substr($4, 1, 200)), $2)
    ORDER BY key, id LIMIT $3
) AS found
WHERE key = substr($4, 1, 200)
UNION ALL
SELECT id, id FROM (
    SELECT id, substr(aggregate_id, 1, 200) COLLATE "C" AS key FROM outbox_parked_message
    WHERE $1 = 'aggregate_id' AND (substr(aggregate_id, 1, 200) COLLATE "C", id) > ((SELECT substr($4, 1, 200)), $2)
    ORDER BY key, id LIMIT $3
) AS found
WHERE key = substr($4, 1, 200)
UNION ALL
SELECT id, id FROM (
    SELECT id, substr(correlation_id, 1, 200) COLLATE "C" AS key FROM outbox_parked_message
    WHERE $1 = 'correlation_id' AND (substr(correlation_id, 1, 200) COLLATE "C", id) > ((SELECT substr($4, 1, 200)), $2)
    ORDER BY key, id LIMIT $3
) AS found
WHERE key = substr($4, 1, 200)
UNION ALL
-- The first message of a lane is `failed_id`, unless two instances parked messages at the same moment.
SELECT failed.failed_id, (
    SELECT parked.id FROM outbox_parked_message AS parked
    WHERE parked.consumer = failed.consumer AND parked.lane = failed.lane
    ORDER BY parked.id LIMIT 1
)
FROM (
    SELECT failed_id, consumer, lane FROM (
        SELECT failed_id, consumer, lane, cause_id FROM outbox_parked_lane
        WHERE $1 = 'cause_id' AND attempts > 0 AND failed_id > 0 AND (cause_id, failed_id) > ((SELECT $6::bigint), $2)
        ORDER BY cause_id, failed_id LIMIT (SELECT $3)
    ) AS found
    WHERE cause_id = $6
    UNION ALL
    SELECT * FROM (
        SELECT failed_id, consumer, lane FROM outbox_parked_lane
        WHERE $1 IN ('dead', 'failed') AND waits_for IN ('operator', 'other_release') AND failed_id > (SELECT $2)
        ORDER BY failed_id LIMIT (SELECT $3)
    ) AS found
    UNION ALL
    SELECT * FROM (
        SELECT failed_id, consumer, lane FROM outbox_parked_lane
        WHERE $1 IN ('retrying', 'failed') AND waits_for = 'retry' AND attempts > 0 AND failed_id > (SELECT $2)
        ORDER BY failed_id LIMIT (SELECT $3)
    ) AS found
    -- Keeps the estimated cost low.
    LIMIT 2 * $3
) AS failed
UNION ALL
SELECT parked_id, parked_id FROM (
    SELECT parked_id FROM outbox_parked_attempt
    WHERE $1 = 'cause' AND parked_id > $2 AND parked_id <= $10::bigint AND strpos(lower(cause COLLATE "default"), lower($4)) > 0
    ORDER BY parked_id LIMIT $3
) AS found
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message
    WHERE $1 = 'scan' AND id > $2 AND id <= $10
        AND ($4 IS NULL OR aggregate_type = $4)
        AND ($7::float8 IS NULL OR parked_at <= statement_timestamp() - $7 * interval '1 second')
        AND ($8::float8 IS NULL OR parked_at >= statement_timestamp() - $8 * interval '1 second')
        AND ($9::boolean IS NULL OR $9 = (discarded_at IS NOT NULL))
    ORDER BY id LIMIT $3
) AS found
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message AS parked
    WHERE $1 = 'not_dead' AND id > $2 AND id <= $10 AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_lane
        WHERE failed_id = parked.id AND failed_id > $2 AND failed_id <= $10
            AND waits_for IN ('operator', 'other_release')
    )
    ORDER BY id LIMIT $3
) AS found
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message WHERE $1 = 'window' AND id > $2 ORDER BY id OFFSET $3 - 1 LIMIT 1
) AS found
ORDER BY 1
LIMIT $3

-- on sqlite, mysql
-- Its values: ?4 text, ?5 message id, ?6 cause id, ?7 minimum age and ?8 maximum age in milliseconds, ?9 whether they
-- are discarded. Conditions without an index end at the id ?10.
SELECT id, id FROM outbox_parked_message WHERE ?1 = 'message_id' AND message_id = ?5 AND id > ?2 -- only sqlite
SELECT id AS place, id FROM outbox_parked_message WHERE ?1 = 'message_id' AND message_id = ?5 AND id > ?2 -- only mysql
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message
    WHERE ?1 = 'consumer' AND substr(consumer, 1, 200) = substr(?4, 1, 200) AND id > ?2 -- only sqlite
    WHERE ?1 = 'consumer' AND consumer = ?4 AND id > ?2 -- only mysql
    ORDER BY id LIMIT ?3
) AS found
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message
    WHERE ?1 = 'event_type' AND substr(event_type, 1, 200) = substr(?4, 1, 200) AND id > ?2 -- only sqlite
    WHERE ?1 = 'event_type' AND event_type = ?4 AND id > ?2 -- only mysql
    ORDER BY id LIMIT ?3
) AS found
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message
    WHERE ?1 = 'aggregate_id' AND substr(aggregate_id, 1, 200) = substr(?4, 1, 200) AND id > ?2 -- only sqlite
    WHERE ?1 = 'aggregate_id' AND aggregate_id = ?4 AND id > ?2 -- only mysql
    ORDER BY id LIMIT ?3
) AS found
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message
    WHERE ?1 = 'correlation_id' AND substr(correlation_id, 1, 200) = substr(?4, 1, 200) AND id > ?2 -- only sqlite
    WHERE ?1 = 'correlation_id' AND correlation_id = ?4 AND id > ?2 -- only mysql
    ORDER BY id LIMIT ?3
) AS found
UNION ALL
-- The first message of a lane is `failed_id`, unless two instances parked messages at the same moment.
SELECT failed.failed_id, (
    SELECT parked.id FROM outbox_parked_message AS parked -- only sqlite
    SELECT parked.id FROM outbox_parked_message AS parked FORCE INDEX (outbox_parked_message_lane) -- only mysql
    WHERE parked.consumer = failed.consumer AND parked.lane = failed.lane
    ORDER BY parked.id LIMIT 1
)
FROM (
    SELECT failed_id, consumer, lane FROM (
        SELECT failed_id, consumer, lane FROM outbox_parked_lane
        WHERE ?1 = 'cause_id' AND attempts > 0 AND cause_id = ?6 AND failed_id > ?2
        ORDER BY failed_id LIMIT ?3
    ) AS found
    UNION ALL
    SELECT * FROM (
        SELECT failed_id, consumer, lane FROM outbox_parked_lane
        WHERE ?1 IN ('dead', 'failed') AND waits_for IN ('operator', 'other_release') AND failed_id > ?2
        ORDER BY failed_id LIMIT ?3
    ) AS found
    UNION ALL
    SELECT * FROM (
        SELECT failed_id, consumer, lane FROM outbox_parked_lane
        WHERE ?1 IN ('retrying', 'failed') AND waits_for = 'retry' AND attempts > 0 AND failed_id > ?2
        ORDER BY failed_id LIMIT ?3
    ) AS found
) AS failed
UNION ALL
SELECT parked_id, parked_id FROM (
    SELECT parked_id FROM outbox_parked_attempt
    WHERE ?1 = 'cause' AND parked_id > ?2 AND parked_id <= ?10 AND instr(lower(cause), lower(?4)) > 0
    ORDER BY parked_id LIMIT ?3
) AS found
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message
    WHERE ?1 = 'scan' AND id > ?2 AND id <= ?10
        AND (?4 IS NULL OR aggregate_type = ?4)
        AND (?7 IS NULL OR parked_at <= CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?7) -- only sqlite
        AND (?8 IS NULL OR parked_at >= CAST(unixepoch('subsec') * 1000 AS INTEGER) - ?8) -- only sqlite
        AND (?7 IS NULL OR parked_at <= utc_timestamp(6) - INTERVAL ?7 * 1000 MICROSECOND) -- only mysql
        AND (?8 IS NULL OR parked_at >= utc_timestamp(6) - INTERVAL ?8 * 1000 MICROSECOND) -- only mysql
        AND (?9 IS NULL OR ?9 = (discarded_at IS NOT NULL))
    ORDER BY id LIMIT ?3
) AS found
UNION ALL
SELECT id, id FROM (
    SELECT id FROM outbox_parked_message AS parked
    WHERE ?1 = 'not_dead' AND id > ?2 AND id <= ?10 AND NOT EXISTS (
        SELECT 1 FROM outbox_parked_lane
        WHERE failed_id = parked.id AND waits_for IN ('operator', 'other_release')
    )
    ORDER BY id LIMIT ?3
) AS found
UNION ALL
SELECT id, id FROM ( -- only sqlite
    SELECT id FROM outbox_parked_message WHERE ?1 = 'window' AND id > ?2 ORDER BY id LIMIT 1 OFFSET ?3 - 1 -- only sqlite
) AS found -- only sqlite
SELECT max(id), max(id) FROM ( -- only mysql
    SELECT id FROM outbox_parked_message WHERE ?1 = 'window' AND id > ?2 ORDER BY id LIMIT ?3 -- only mysql
) AS found HAVING count(*) = ?3 -- only mysql
ORDER BY 1
LIMIT ?3
