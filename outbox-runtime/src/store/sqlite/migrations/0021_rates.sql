-- Stores the rate limits of external calls. Times are in microseconds. Only calls with `rate_limit` need this migration.

-- The token bucket of each call.
CREATE TABLE inbox_rate (
    name TEXT PRIMARY KEY,
    token_at INTEGER NOT NULL
) STRICT;

-- The turn of each parked message that has got no token.
CREATE TABLE inbox_rate_turn (
    parked_id INTEGER PRIMARY KEY,
    consumer TEXT NOT NULL,
    attempts INTEGER NOT NULL,
    name TEXT NOT NULL,
    spacing INTEGER NOT NULL,
    turn_at INTEGER NOT NULL,
    UNIQUE (name, spacing, turn_at)
) STRICT;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (21, 'rates', 1);
