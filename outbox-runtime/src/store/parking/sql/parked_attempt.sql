-- $1 id of a parked message, $2 attempt, $3 cause, $4 code, $5 replay.

-- not on postgres

-- on sqlite, mysql
INSERT INTO outbox_parked_attempt (parked_id, attempt, cause, code, replay_id) VALUES (?1, ?2, ?3, ?4, ?5)
