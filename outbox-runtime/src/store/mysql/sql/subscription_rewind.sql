-- ?1 the highest position that stays. The new epoch makes each reader start again.
UPDATE outbox_start SET position = least(position, ?1);
UPDATE outbox_subscription SET position = least(position, ?1), epoch = epoch + 1, anchor_id = NULL
