-- Stores where new groups start, unless that is known. Parked events are below the positions, so there must be none.
-- Returns whether it is stored.

-- on postgres, sqlite
INSERT INTO outbox_start (only_row, position)
SELECT true, (SELECT min(position) FROM outbox_shard)
WHERE NOT EXISTS (SELECT FROM outbox_start) AND NOT EXISTS (SELECT FROM outbox_parked_lane WHERE consumer = '@relay') -- only postgres
WHERE NOT EXISTS (SELECT 1 FROM outbox_start) AND NOT EXISTS (SELECT 1 FROM outbox_parked_lane WHERE consumer = '@relay') -- only sqlite
ON CONFLICT DO NOTHING;

SELECT EXISTS (SELECT FROM outbox_start) -- only postgres
SELECT EXISTS (SELECT 1 FROM outbox_start) -- only sqlite

-- on mysql
-- @try
INSERT INTO outbox_start (only_row, position)
SELECT true, (SELECT min(position) FROM outbox_shard)
FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM outbox_start)
    AND NOT EXISTS (SELECT 1 FROM outbox_parked_lane WHERE consumer = '@relay');
SELECT EXISTS (SELECT 1 FROM outbox_start)
