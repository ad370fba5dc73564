-- The values enclose the subjects that consist of one id and any tenant.
SELECT EXISTS (SELECT 1 FROM personal_key WHERE subject > ? AND subject < ?)
