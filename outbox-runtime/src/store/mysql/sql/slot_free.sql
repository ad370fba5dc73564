-- Returns the slots that no writer holds. It leaves out the current and the next one, so that no writer waits for it.
-- @primary
SELECT slot FROM outbox_slot
    WHERE (slot + 256 - timestampdiff(MICROSECOND, '2000-01-01', utc_timestamp(6)) DIV 100000 % 256) % 256 > 1;
SELECT own.slot FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_slot AS own FORCE INDEX (PRIMARY) ON own.slot = found.slot
FOR UPDATE /*!80000 OF own */ SKIP LOCKED
