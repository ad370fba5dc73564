UPDATE personal_store SET master_id = $1
