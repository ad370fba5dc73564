-- The 256 rows of `outbox_slot` supply the numbers.
INSERT INTO accounts
SELECT a.slot * 256 + b.slot, 0, 'somebody', ? FROM outbox_slot a, outbox_slot b WHERE a.slot * 256 + b.slot < ?
