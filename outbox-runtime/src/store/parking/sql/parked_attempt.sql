-- $1 id of a parked message, $2 attempt, $3 cause.

-- not on postgres

-- on sqlite, mysql
INSERT INTO outbox_parked_attempt (parked_id, attempt, cause) VALUES (?1, ?2, ?3)
