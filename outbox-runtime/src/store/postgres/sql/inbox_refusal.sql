-- $1 consumer, $2 idempotency key, $3 lane. Returns why a reservation failed: whether the message was already handled, and
-- whether its lane is parked. If both are false, the lane was released in the meantime.
SELECT
    EXISTS (SELECT FROM inbox_message WHERE consumer = $1 AND idempotency_key = $2),
    EXISTS (SELECT FROM outbox_parked_lane WHERE consumer = $1 AND lane = $3)
