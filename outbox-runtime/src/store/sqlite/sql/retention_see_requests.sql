-- ?1 maximum time, ?3 number of newest rows to keep. Returns the time before which rows can be deleted, as the third
-- column.
SELECT NULL, NULL, CASE WHEN ?3 = 0 THEN ?1 ELSE min(?1, (
    SELECT claimed_at FROM outbox_request ORDER BY claimed_at DESC LIMIT 1 OFFSET max(?3 - 1, 0)
)) END
