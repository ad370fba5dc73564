-- A loose index scan takes one step for each master key, so that a start does not read all keys.
SELECT master_id FROM personal_key GROUP BY master_id HAVING master_id IS NOT NULL
