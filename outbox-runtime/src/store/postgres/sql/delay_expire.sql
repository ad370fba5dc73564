-- Deletes the delays that are older than a day.
DELETE FROM inbox_delay WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM inbox_delay
    WHERE minute < (extract(epoch FROM statement_timestamp()) / 60)::bigint - 1441
    FOR UPDATE SKIP LOCKED
))
