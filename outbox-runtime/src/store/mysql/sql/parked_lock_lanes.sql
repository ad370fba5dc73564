-- ?1 lanes. Locks and returns those that are not in use. It also takes the lock of park_hold.sql.
SELECT lane.consumer, lane.lane FROM rows_of(?1) AS given
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (PRIMARY) ON lane.consumer = given.consumer
    AND lane.lane = given.lane
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED;
SELECT lane.lane FROM rows_of(?found) AS found
STRAIGHT_JOIN outbox_parked_lane AS lane FORCE INDEX (outbox_parked_lane_name) ON lane.consumer = found.consumer
    AND lane.lane = found.lane
FOR UPDATE /*!80000 OF lane */ SKIP LOCKED
