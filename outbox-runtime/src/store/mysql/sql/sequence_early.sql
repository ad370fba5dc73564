-- Records that a message is early. ?1 consumer, ?2 stream, ?3 its number. Returns the stream's number.
INSERT INTO inbox_sequence (consumer, stream, highest_early) VALUES (?1, ?2, ?3)
ON DUPLICATE KEY UPDATE highest_early = if(highest_early > ?3, highest_early, ?3);
SELECT number FROM inbox_sequence WHERE consumer = ?1 AND stream = ?2
