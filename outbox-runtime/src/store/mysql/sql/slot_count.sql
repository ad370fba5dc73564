-- Returns the number of missing slots.
SELECT 256 - count(*) FROM outbox_slot WHERE slot BETWEEN 0 AND 255
