-- Finds events by one condition, see `EventLookup`: $1 its name, $2 whether they are scheduled, $3 only ids above, $4
-- only ids below, $5 maximum number. Optional conditions, or NULL: $6 event type, $7 aggregate id, $8 correlation id,
-- $9 message id. Returns ids, the highest first.

-- on postgres
-- Row comparisons, BETWEEN and subqueries make the planner read each index in order, whatever its statistics say.
SELECT id FROM (
    SELECT id FROM outbox_message
    WHERE $1::text = 'scan' AND NOT $2::boolean AND id > $3::bigint AND id < $4::bigint
        AND ($6::text IS NULL OR event_type = $6) AND ($7::text IS NULL OR aggregate_id = $7)
        AND ($8::text IS NULL OR correlation_id = $8) AND ($9::uuid IS NULL OR message_id = $9)
    ORDER BY id DESC LIMIT $5::bigint
) AS found
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled
    WHERE $1 = 'scan' AND $2 AND id > $3 AND id < $4
        AND ($6 IS NULL OR event_type = $6) AND ($7 IS NULL OR aggregate_id = $7)
        AND ($8 IS NULL OR correlation_id = $8) AND ($9 IS NULL OR message_id = $9)
    ORDER BY id DESC LIMIT $5
) AS found
UNION ALL
(SELECT id FROM outbox_message WHERE $1 = 'window' AND NOT $2 AND id > $3 AND id < $4 ORDER BY id DESC OFFSET $5 LIMIT 1)
UNION ALL
(SELECT id FROM outbox_scheduled WHERE $1 = 'window' AND $2 AND id > $3 AND id < $4 ORDER BY id DESC OFFSET $5 LIMIT 1)
UNION ALL
(
    SELECT log_id FROM outbox_parked_message
    WHERE $1 = 'parked' AND log_id > $3 AND log_id < $4
    ORDER BY log_id DESC LIMIT $5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE $1 = 'message_id' AND NOT $2 AND message_id = $9
    UNION ALL
    SELECT id FROM outbox_scheduled WHERE $1 = 'message_id' AND $2 AND message_id = $9
    UNION ALL
    -- This index is not ordered by id. The caller scans if a correlation id has more than 10,000 events.
    (
        SELECT id FROM outbox_message
        WHERE $1 = 'correlation_id' AND NOT $2 AND correlation_id IS NOT NULL
            AND left(correlation_id, 255) COLLATE "C" BETWEEN (SELECT left($8, 255)) AND (SELECT left($8, 255))
        ORDER BY left(correlation_id, 255) COLLATE "C" LIMIT 10001
    )
    UNION ALL
    (
        SELECT id FROM outbox_scheduled
        WHERE $1 = 'correlation_id' AND $2 AND correlation_id IS NOT NULL
            AND left(correlation_id, 255) COLLATE "C" BETWEEN (SELECT left($8, 255)) AND (SELECT left($8, 255))
        ORDER BY left(correlation_id, 255) COLLATE "C" LIMIT 10001
    )
    UNION ALL
    SELECT id FROM (
        (
            SELECT id, left(aggregate_id, 255) COLLATE "C" AS key FROM outbox_message
            WHERE $1 = 'aggregate_id' AND NOT $2 AND aggregate_id IS NOT NULL
                AND (left(aggregate_id, 255) COLLATE "C", id) < ((SELECT left($7, 255)), $4)
            ORDER BY key DESC, id DESC LIMIT $5
        )
        UNION ALL
        (
            SELECT id, left(aggregate_id, 255) COLLATE "C" AS key FROM outbox_scheduled
            WHERE $1 = 'aggregate_id' AND $2 AND aggregate_id IS NOT NULL
                AND (left(aggregate_id, 255) COLLATE "C", id) < ((SELECT left($7, 255)), $4)
            ORDER BY key DESC, id DESC LIMIT $5
        )
    ) AS found
    WHERE key = left($7, 255)
    -- Keeps the range below from selecting the primary key.
    OFFSET 0
) AS found
WHERE id > $3 AND id < $4
ORDER BY 1 DESC
LIMIT $5

-- on sqlite
SELECT id FROM (
    SELECT id FROM outbox_message
    WHERE ?1 = 'scan' AND NOT ?2 AND id > ?3 AND id < ?4
        AND (?6 IS NULL OR event_type = ?6) AND (?7 IS NULL OR aggregate_id = ?7)
        AND (?8 IS NULL OR correlation_id = ?8) AND (?9 IS NULL OR message_id = ?9)
    ORDER BY id DESC LIMIT ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled
    WHERE ?1 = 'scan' AND ?2 AND id > ?3 AND id < ?4
        AND (?6 IS NULL OR event_type = ?6) AND (?7 IS NULL OR aggregate_id = ?7)
        AND (?8 IS NULL OR correlation_id = ?8) AND (?9 IS NULL OR message_id = ?9)
    ORDER BY id DESC LIMIT ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'window' AND NOT ?2 AND id > ?3 AND id < ?4 ORDER BY id DESC LIMIT 1 OFFSET ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'window' AND ?2 AND id > ?3 AND id < ?4 ORDER BY id DESC LIMIT 1 OFFSET ?5
)
UNION ALL
SELECT log_id FROM (
    SELECT log_id FROM outbox_parked_message
    WHERE ?1 = 'parked' AND log_id > ?3 AND log_id < ?4
    ORDER BY log_id DESC LIMIT ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'message_id' AND NOT ?2 AND message_id = ?9 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'message_id' AND ?2 AND message_id = ?9 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'correlation_id' AND NOT ?2 AND correlation_id = ?8 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'correlation_id' AND ?2 AND correlation_id = ?8 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'aggregate_id' AND NOT ?2 AND aggregate_id = ?7 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
)
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'aggregate_id' AND ?2 AND aggregate_id = ?7 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
)
ORDER BY 1 DESC
LIMIT ?5

-- on mysql
SELECT id FROM (
    SELECT id FROM outbox_message
    WHERE ?1 = 'scan' AND NOT ?2 AND id > ?3 AND id < ?4
        AND (?6 IS NULL OR event_type = ?6) AND (?7 IS NULL OR aggregate_id = ?7)
        AND (?8 IS NULL OR correlation_id = ?8) AND (?9 IS NULL OR message_id = ?9)
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled
    WHERE ?1 = 'scan' AND ?2 AND id > ?3 AND id < ?4
        AND (?6 IS NULL OR event_type = ?6) AND (?7 IS NULL OR aggregate_id = ?7)
        AND (?8 IS NULL OR correlation_id = ?8) AND (?9 IS NULL OR message_id = ?9)
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'window' AND NOT ?2 AND id > ?3 AND id < ?4
        ORDER BY id DESC LIMIT 1 OFFSET ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'window' AND ?2 AND id > ?3 AND id < ?4
        ORDER BY id DESC LIMIT 1 OFFSET ?5
) AS page
UNION ALL
SELECT log_id FROM (
    SELECT log_id FROM outbox_parked_message
    WHERE ?1 = 'parked' AND log_id > ?3 AND log_id < ?4
    ORDER BY log_id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'message_id' AND NOT ?2 AND message_id = ?9 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'message_id' AND ?2 AND message_id = ?9 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'correlation_id' AND NOT ?2 AND correlation_id = ?8 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'correlation_id' AND ?2 AND correlation_id = ?8 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'aggregate_id' AND NOT ?2 AND aggregate_id = ?7 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'aggregate_id' AND ?2 AND aggregate_id = ?7 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
ORDER BY 1 DESC
LIMIT ?5
