SELECT compatible_from, master_id FROM personal_store
