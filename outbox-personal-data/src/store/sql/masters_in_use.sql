-- One step in the index for each master key, so that a start does not read all keys.
WITH RECURSIVE used (master_id) AS (
    SELECT min(master_id) FROM personal_key WHERE master_id IS NOT NULL
    UNION ALL
    SELECT (SELECT min(master_id) FROM personal_key WHERE master_id > used.master_id)
    FROM used
    WHERE used.master_id IS NOT NULL
)
SELECT master_id FROM used WHERE master_id IS NOT NULL
