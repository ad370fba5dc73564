-- ?1 maximum time, ?2 only ids above, ?3 number of newest rows to keep, ?4 maximum number of rows to check, ?5 only ids
-- up to. Returns the last checked id, the number of checked rows, and ?1.
SELECT max(id), count(*), ?1
FROM (
    SELECT log.id
    FROM outbox_message AS log
    WHERE log.id > ?2
        AND log.id <= (SELECT min(min(shard.position), ?5) FROM outbox_shard AS shard)
        AND (?3 = 0 OR log.id < (
            SELECT newest.id FROM outbox_message AS newest ORDER BY newest.id DESC LIMIT 1 OFFSET max(?3 - 1, 0)
        ))
    ORDER BY log.id
    LIMIT ?4
)
