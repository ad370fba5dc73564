-- ?1 table. Locks a row for it until the transaction ends.
INSERT INTO outbox_counter (name, last_id) VALUES (concat('turn of ', ?1), 0) ON DUPLICATE KEY UPDATE last_id = 0
