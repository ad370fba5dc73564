-- Counts the messages of the consumer $1 in the lanes from $2 to $3, after $3 up to $4, and after $4 up to $5.

-- on postgres, sqlite
SELECT
    count(*) FILTER (WHERE lane <= $3),
    count(*) FILTER (WHERE lane > $3 AND lane <= $4),
    count(*) FILTER (WHERE lane > $4)
FROM outbox_parked_message
WHERE consumer = $1 AND lane BETWEEN $2 AND $5

-- on mysql
SELECT
    count(CASE WHEN lane <= ?3 THEN 1 END),
    count(CASE WHEN lane > ?3 AND lane <= ?4 THEN 1 END),
    count(CASE WHEN lane > ?4 THEN 1 END)
FROM outbox_parked_message
WHERE consumer = ?1 AND lane BETWEEN ?2 AND ?5
