-- ?1 table, ?2 database, ?3 its highest id, ?4 number of ids. Reserves them, and returns the last one. Rows with higher
-- ids may have been deleted, which AUTO_INCREMENT remembers.
SELECT greatest(CAST(?3 AS SIGNED), CAST(coalesce(max(auto_increment), 1) AS SIGNED) - 1, 0) AS used
FROM information_schema.tables WHERE table_schema = ?2 AND table_name = ?1;
INSERT INTO outbox_counter (name, last_id)
VALUES (concat(?2, '.', ?1), last_insert_id(CAST(?found.used AS UNSIGNED) + CAST(?4 AS UNSIGNED)))
ON DUPLICATE KEY UPDATE
    last_id = last_insert_id(greatest(last_id, CAST(?found.used AS UNSIGNED)) + CAST(?4 AS UNSIGNED));
SELECT last_insert_id()
