CREATE TABLE buyers (
    id      INTEGER PRIMARY KEY,
    login   TEXT    NOT NULL UNIQUE,
    version INTEGER NOT NULL
);

CREATE TABLE payment_methods (
    id          INTEGER PRIMARY KEY,
    buyer_id    INTEGER NOT NULL REFERENCES buyers,
    token       TEXT    NOT NULL,
    spent_cents INTEGER NOT NULL,
    UNIQUE (buyer_id, token)
);

CREATE TABLE orders (
    id                INTEGER PRIMARY KEY,
    buyer_id          INTEGER NOT NULL REFERENCES buyers,
    payment_method_id INTEGER NOT NULL REFERENCES payment_methods,
    ship_to_street    TEXT    NOT NULL,
    ship_to_city      TEXT    NOT NULL,
    status            TEXT    NOT NULL,
    version           INTEGER NOT NULL
);

CREATE TABLE line_items (
    id          INTEGER PRIMARY KEY,
    order_id    INTEGER NOT NULL REFERENCES orders,
    sku         TEXT    NOT NULL,
    price_cents INTEGER NOT NULL,
    quantity    INTEGER NOT NULL
);
CREATE INDEX line_items_order ON line_items (order_id);
