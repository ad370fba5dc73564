-- ?1 [{"name", "next", "last", "problem"}, ...]. Times are Unix seconds.
UPDATE rows_of(?1) AS given
STRAIGHT_JOIN outbox_recurring AS own FORCE INDEX (PRIMARY) ON own.name = given.name
SET own.next_at = TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.next SECOND,
    own.last_at = coalesce(TIMESTAMP '1970-01-01 00:00:00' + INTERVAL given.last SECOND, own.last_at),
    own.problem = given.problem
