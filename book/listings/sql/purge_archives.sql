DELETE FROM messaging.outbox_message_archive WHERE archived_at < now() - interval '1 year';
DELETE FROM messaging.outbox_journal_archive WHERE archived_at < now() - interval '1 year';
DELETE FROM messaging.inbox_message_archive WHERE archived_at < now() - interval '1 year';
DELETE FROM messaging.outbox_discarded_archive WHERE archived_at < now() - interval '1 year';
DELETE FROM messaging.outbox_operator_note_archive WHERE archived_at < now() - interval '1 year';
