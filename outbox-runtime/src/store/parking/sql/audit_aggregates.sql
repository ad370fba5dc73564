-- Returns the aggregates in the first 5 notes of the run $1.

-- on postgres, sqlite, mysql
SELECT aggregate_type, aggregate_id -- only postgres, mysql
SELECT CAST(aggregate_type AS TEXT), CAST(aggregate_id AS TEXT) -- only sqlite
FROM (
    SELECT id, aggregate_type, aggregate_id FROM outbox_operator_note
    -- BETWEEN makes the planner read the index in order, whatever its statistics say. -- only postgres
    WHERE run BETWEEN (SELECT $1::uuid) AND (SELECT $1::uuid) -- only postgres
    WHERE run = ?1 -- only sqlite, mysql
    ORDER BY run, id LIMIT 5
) AS note
WHERE aggregate_id IS NOT NULL
ORDER BY id
