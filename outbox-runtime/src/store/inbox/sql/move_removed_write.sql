-- $2 a JSON array with the row of move_removed_read.sql. Without it, a republished event whose key the old service has
-- removed would not be refused.

-- on postgres
INSERT INTO inbox_retention AS known (removed_until)
SELECT timestamptz 'epoch' + value::bigint * interval '1 microsecond'
FROM json_array_elements_text($2::text::json)
-- PostgreSQL needs the type of the unused argument.
CROSS JOIN (SELECT $1::text) AS unused
ON CONFLICT (only_row) DO UPDATE SET removed_until = greatest(known.removed_until, excluded.removed_until)

-- on sqlite
INSERT INTO inbox_retention (only_row, removed_until)
SELECT 1, value / 1000 FROM json_each(?2) WHERE true
ON CONFLICT (only_row) DO UPDATE SET removed_until = max(removed_until, excluded.removed_until)

-- on mysql
INSERT INTO inbox_retention (only_row, removed_until)
SELECT 1, TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.micros MICROSECOND
FROM json_table(?2, '$[*]' COLUMNS (micros BIGINT PATH '$')) AS given
ON DUPLICATE KEY UPDATE removed_until = greatest(removed_until, VALUES(removed_until))
