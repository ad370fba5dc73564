-- $1 id of a parked message, $2 consumer, $3 number of claims, $4 name and $5 spacing of its call, $6 time of the turn.

-- on postgres, sqlite
INSERT INTO inbox_rate_turn (parked_id, consumer, attempts, name, spacing, turn_at) VALUES ($1, $2, $3, $4, $5, $6)
ON CONFLICT (parked_id) DO UPDATE SET consumer = $2, attempts = $3, name = $4, spacing = $5, turn_at = $6

-- on mysql
INSERT INTO inbox_rate_turn (parked_id, consumer, attempts, name, spacing, turn_at) VALUES (?1, ?2, ?3, ?4, ?5, ?6)
ON DUPLICATE KEY UPDATE consumer = ?2, attempts = ?3, name = ?4, spacing = ?5, turn_at = ?6
