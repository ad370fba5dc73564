-- The tables of a shop, before it uses outbox-runtime.
CREATE TABLE customers (
    id      uuid    PRIMARY KEY,
    city    text    NOT NULL,
    blocked boolean NOT NULL DEFAULT false
);

CREATE TABLE orders (
    id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    customer_id uuid   NOT NULL REFERENCES customers,
    status      text   NOT NULL DEFAULT 'placed',
    total_cents bigint NOT NULL
);

-- ANCHOR: outbox
CREATE TABLE order_event (
    id         bigint  GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    order_id   bigint  NOT NULL REFERENCES orders,
    event_type text    NOT NULL,
    payload    text    NOT NULL,
    is_sent    boolean NOT NULL DEFAULT false
);
-- ANCHOR_END: outbox
