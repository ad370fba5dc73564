-- Whether an erased key has the same first 20 digits as this key id, and so the same subject.
SELECT EXISTS (SELECT 1 FROM personal_key WHERE key_id LIKE concat(left(?, 20), '%') AND erased_at IS NOT NULL)
