-- A part of the statement of a commit. Unlike an update, it needs no scan, whose predicate lock would make serializable
-- requests conflict. If the row already has an answer, the NULL fails the commit.
INSERT INTO outbox_request AS own (id, fingerprint, operation, answer) VALUES ({arguments})
ON CONFLICT (id) DO UPDATE SET answer = CASE own.answer WHEN '' THEN excluded.answer END
