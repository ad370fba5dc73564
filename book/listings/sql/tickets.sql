CREATE TABLE tickets (
    id          bigint PRIMARY KEY,
    customer_id bigint NOT NULL,
    title       text   NOT NULL,
    version     bigint NOT NULL
);

CREATE TABLE ticket_list (
    id          bigint PRIMARY KEY,
    customer_id bigint NOT NULL,
    title       text   NOT NULL
);

-- ANCHOR: history
CREATE TABLE ticket_history (
    customer_id bigint      NOT NULL,
    ticket_id   bigint      NOT NULL,
    sequence    bigint      NOT NULL,
    occurred_at timestamptz NOT NULL,
    user_id     text,
    summary     text        NOT NULL,
    PRIMARY KEY (customer_id, ticket_id, sequence)
);
-- ANCHOR_END: history

-- ANCHOR: changes
CREATE TABLE changes (customer_id bigint PRIMARY KEY, counter bigint NOT NULL);
-- ANCHOR_END: changes
