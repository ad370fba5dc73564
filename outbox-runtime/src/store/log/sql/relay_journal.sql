-- $1 instance, $2 and $3 the old and the new position, $4 number of published messages.

-- not on postgres

-- on sqlite, mysql
INSERT INTO outbox_journal (instance, from_position, to_position, messages) VALUES (?1, ?2, ?3, ?4)
