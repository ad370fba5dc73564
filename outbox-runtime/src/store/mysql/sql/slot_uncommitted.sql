-- ?1 ranges of ids. At READ UNCOMMITTED, it returns the slots of their writers. MariaDB unlocks a slot at `XA PREPARE`.
SELECT DISTINCT writer_slot FROM outbox_message FORCE INDEX (PRIMARY) WHERE id_in(?1)
