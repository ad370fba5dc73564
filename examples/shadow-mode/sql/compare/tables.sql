-- Times are microseconds since 1970.
CREATE TABLE IF NOT EXISTS shadow_message (
    arrival      bigint PRIMARY KEY,     -- the order in which the recorder received the messages
    id           text   NOT NULL UNIQUE, -- the same for each redelivery
    stream       text   NOT NULL CHECK (stream IN ('direct', 'outbox')),
    event_key    text   NOT NULL,        -- of an unreadable message: where to find it
    event_type   text   NOT NULL,        -- with the schema version
    ordering_key text   NOT NULL,        -- type and id of the aggregate; empty without one
    payload      text   NOT NULL,
    problem      text,                   -- why the message is unreadable
    published_at bigint NOT NULL
);

-- The recorder has read all messages that were published before this time.
CREATE TABLE IF NOT EXISTS shadow_progress (
    id         bigint PRIMARY KEY CHECK (id = 1),
    read_until bigint NOT NULL
);
