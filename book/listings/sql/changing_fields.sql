-- ANCHOR: tables
CREATE TABLE orders (
    id        bigint PRIMARY KEY,
    status    text   NOT NULL,
    placed_on date   NOT NULL,
    fax       text   NOT NULL,
    version   bigint NOT NULL
);
-- ANCHOR_END: tables

-- ANCHOR: optional
SET LOCAL lock_timeout = '2s';
ALTER TABLE orders ADD COLUMN note text;
-- ANCHOR_END: optional

-- ANCHOR: required
ALTER TABLE orders ADD COLUMN currency text NOT NULL DEFAULT ('EUR');
-- ANCHOR_END: required

-- ANCHOR: nullable
ALTER TABLE orders ADD COLUMN due_on date;
-- ANCHOR_END: nullable

-- ANCHOR: backfill
UPDATE orders SET due_on = placed_on + 30, version = version + 1
WHERE due_on IS NULL
AND id IN (SELECT id FROM orders WHERE due_on IS NULL LIMIT 1000);
-- ANCHOR_END: backfill

-- ANCHOR: not_null
ALTER TABLE orders ALTER COLUMN due_on SET NOT NULL;
-- ANCHOR_END: not_null

-- ANCHOR: copy
UPDATE orders SET remark = note, version = version + 1
WHERE id IN (SELECT id FROM orders WHERE remark IS DISTINCT FROM note LIMIT 1000);
-- ANCHOR_END: copy

-- ANCHOR: default
ALTER TABLE orders ALTER COLUMN fax SET DEFAULT '';
-- ANCHOR_END: default

-- ANCHOR: drop
ALTER TABLE orders DROP COLUMN fax;
-- ANCHOR_END: drop

-- ANCHOR: variant
UPDATE orders SET status = 'placed', version = version + 1
WHERE status = 'on_hold';
-- ANCHOR_END: variant
