SELECT COALESCE(MAX(read_until), 0) FROM shadow_progress
