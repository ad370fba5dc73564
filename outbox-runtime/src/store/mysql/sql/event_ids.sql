-- Finds events by one condition, see `EventLookup`: ?1 its name, ?2 whether they are scheduled, ?3 only ids above, ?4
-- only ids below, ?5 maximum number. Optional conditions, or NULL: ?6 event type, ?7 aggregate id, ?8 correlation id,
-- ?9 message id. Returns ids, the highest first.
SELECT id FROM (
    SELECT id FROM outbox_message
    WHERE ?1 = 'scan' AND NOT ?2 AND id > ?3 AND id < ?4
        AND (?6 IS NULL OR event_type = ?6) AND (?7 IS NULL OR aggregate_id = ?7)
        AND (?8 IS NULL OR correlation_id = ?8) AND (?9 IS NULL OR message_id = ?9)
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled
    WHERE ?1 = 'scan' AND ?2 AND id > ?3 AND id < ?4
        AND (?6 IS NULL OR event_type = ?6) AND (?7 IS NULL OR aggregate_id = ?7)
        AND (?8 IS NULL OR correlation_id = ?8) AND (?9 IS NULL OR message_id = ?9)
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'window' AND NOT ?2 AND id > ?3 AND id < ?4
        ORDER BY id DESC LIMIT 1 OFFSET ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'window' AND ?2 AND id > ?3 AND id < ?4
        ORDER BY id DESC LIMIT 1 OFFSET ?5
) AS page
UNION ALL
SELECT log_id FROM (
    SELECT log_id FROM outbox_parked_message
    WHERE ?1 = 'parked' AND log_id > ?3 AND log_id < ?4
    ORDER BY log_id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'message_id' AND NOT ?2 AND message_id = ?9 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'message_id' AND ?2 AND message_id = ?9 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'correlation_id' AND NOT ?2 AND correlation_id = ?8 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'correlation_id' AND ?2 AND correlation_id = ?8 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_message WHERE ?1 = 'aggregate_id' AND NOT ?2 AND aggregate_id = ?7 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
UNION ALL
SELECT id FROM (
    SELECT id FROM outbox_scheduled WHERE ?1 = 'aggregate_id' AND ?2 AND aggregate_id = ?7 AND id > ?3 AND id < ?4
    ORDER BY id DESC LIMIT ?5
) AS page
ORDER BY 1 DESC
LIMIT ?5
