-- $1 the highest position that stays. The new epoch makes each reader start again.

-- on postgres, mysql
UPDATE outbox_start SET position = least(position, $1);

UPDATE outbox_subscription SET position = least(position, $1), epoch = epoch + 1, anchor_id = NULL

-- on sqlite
UPDATE outbox_start SET position = min(position, ?1);

UPDATE outbox_subscription SET position = min(position, ?1), epoch = epoch + 1, anchor_id = NULL
