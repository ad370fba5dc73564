SELECT id FROM personal_store WHERE id = 1 FOR UPDATE
