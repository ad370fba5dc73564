SELECT master_id, count(*) FROM personal_key WHERE master_id IS NOT NULL GROUP BY master_id ORDER BY master_id
