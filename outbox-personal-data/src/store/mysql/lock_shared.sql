SELECT id FROM personal_store WHERE id = 1 LOCK IN SHARE MODE
