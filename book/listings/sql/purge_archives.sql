DELETE FROM outbox_message_archive WHERE archived_at < now() - interval '1 year';
DELETE FROM outbox_journal_archive WHERE archived_at < now() - interval '1 year';
DELETE FROM inbox_message_archive WHERE archived_at < now() - interval '1 year';
DELETE FROM outbox_discarded_archive WHERE archived_at < now() - interval '1 year';
DELETE FROM outbox_operator_note_archive WHERE archived_at < now() - interval '1 year';
