-- Lets consumers read the outbox with `DatabaseBroker`. Other programs work without this migration.

-- It has a row from the first start with that broker. `position` is where a new consumer group starts: the relay has
-- published the events up to it in another way. `first_id` is the id of the first event ever, if that is known.
CREATE TABLE outbox_start (
    only_row INTEGER NOT NULL PRIMARY KEY CHECK (only_row = 1),
    position INTEGER NOT NULL,
    first_id INTEGER
);

-- How far each reader has handled the four shards of a partition: every event up to `position` is handled or parked.
--   consumer       empty for the group. Otherwise, this consumer of the group reads the history
--   state          reading; joined: the consumer has caught up; forgotten: an operator has ended the reader
--   epoch          the fencing token. It increases with each subscription
--   inbox          identifies the database of the group
--   active_until   an instance reads until then
--   anchor_id      the highest row that was read when the position was stored, with `anchor_message_id`
CREATE TABLE outbox_subscription (
    consumer_group    TEXT    NOT NULL,
    consumer          TEXT    NOT NULL,
    partition         INTEGER NOT NULL,
    state             TEXT    NOT NULL DEFAULT 'reading',
    position          INTEGER NOT NULL,
    epoch             INTEGER NOT NULL DEFAULT 0,
    inbox             INTEGER,
    active_until      INTEGER,
    anchor_id         INTEGER,
    anchor_message_id BLOB,
    PRIMARY KEY (consumer_group, consumer, partition)
) WITHOUT ROWID;

INSERT INTO outbox_migration (version, name, compatible_from) VALUES (15, 'subscriptions', 1);
