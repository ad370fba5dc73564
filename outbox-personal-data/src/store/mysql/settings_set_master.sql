UPDATE personal_store SET master_id = ?
