-- $1 ids of parked messages that `parked_lock.sql` has left out. Locks and returns those whose running call stops after a
-- discard: each instance with their consumer says that the call has `on_unknown = repeat`. Does not wait.

-- on postgres, sqlite, mysql
SELECT parked.id, parked.consumer, parked.lane -- only mysql
SELECT parked.id -- only postgres, sqlite
FROM outbox_parked_message AS parked
JOIN outbox_parked_lane AS lane ON lane.consumer = parked.consumer AND lane.lane = parked.lane
JOIN inbox_call AS made ON made.id = parked.call_id AND made.state = 'running'
WHERE parked.id = ANY ($1::bigint[]) -- only postgres
WHERE parked.id IN (SELECT value FROM json_each(?1)) -- only sqlite
WHERE parked.id IN (?1) -- only mysql
    AND (
        SELECT min(CASE WHEN own.may_repeat THEN 1 ELSE 0 END)
        FROM outbox_lease AS lease
        LEFT JOIN inbox_handler AS own ON own.instance = lease.owner AND own.call_name = made.name
        WHERE lease.role = 'consumer'
            AND lease.ends_at > statement_timestamp() -- only postgres
            AND lease.ends_at > CAST(unixepoch('subsec') * 1000 AS INTEGER) -- only sqlite
            AND lease.ends_at > utc_timestamp(6) -- only mysql
            AND EXISTS (
                SELECT 1 FROM inbox_consumer AS listed
                WHERE listed.consumer = parked.consumer AND listed.event_type = parked.event_type
                    AND listed.id = ANY (lease.handlers) -- only postgres
                    AND listed.id IN (SELECT value FROM json_each(lease.handlers)) -- only sqlite
                    AND json_contains(lease.handlers, concat(listed.id)) -- only mysql
            )
    ) = 1
FOR NO KEY UPDATE OF lane SKIP LOCKED -- only postgres
ORDER BY parked.id; -- only mysql
SELECT found.id FROM rows_of(?found) AS found -- only mysql
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = found.consumer AND lane.lane = found.lane -- only mysql
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED -- only mysql
