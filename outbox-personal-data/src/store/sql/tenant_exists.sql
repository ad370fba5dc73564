-- $1 and $2 enclose the subjects that consist of one id and any tenant.
SELECT EXISTS (SELECT 1 FROM personal_key WHERE subject > $1 AND subject < $2)
