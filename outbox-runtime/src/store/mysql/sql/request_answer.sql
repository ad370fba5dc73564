-- ?1 id, ?2 fingerprint, ?3 operation, ?4 answer. If the row already has an answer, the NULL fails the commit.
INSERT INTO outbox_request (id, fingerprint, operation, answer) VALUES (?1, ?2, ?3, ?4)
ON DUPLICATE KEY UPDATE answer = CASE answer WHEN '' THEN ?4 END
