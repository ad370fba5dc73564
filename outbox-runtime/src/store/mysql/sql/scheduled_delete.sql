-- ?1 event type, ?2 business key. It computes the primary key as the table's default does.
DELETE FROM outbox_scheduled WHERE row_key = unhex(left(sha2(concat(char_length(?1), ':', ?1, ?2), 256), 32))
