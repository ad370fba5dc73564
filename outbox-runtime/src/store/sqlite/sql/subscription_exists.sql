-- ?1 the table `outbox_start`. Returns whether it exists.
SELECT EXISTS (SELECT 1 FROM pragma_table_info(?1, 'main'))
