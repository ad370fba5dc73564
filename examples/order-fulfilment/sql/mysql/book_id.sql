-- A random id for the file name of the payment server's book, so that a new database gets a new book.
CREATE TABLE IF NOT EXISTS payment_book (only_row INTEGER PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO payment_book VALUES (1, left(sha2(uuid(), 256), 12)) ON DUPLICATE KEY UPDATE id = id;
