-- ANCHOR: orders
CREATE TABLE orders (
    id             bigint PRIMARY KEY,
    status         text   NOT NULL,
    ship_to_street text   NOT NULL,
    ship_to_city   text   NOT NULL,
    version        bigint NOT NULL
);

CREATE TABLE order_items (
    order_id bigint  NOT NULL REFERENCES orders,
    sku      text    NOT NULL,
    quantity integer NOT NULL,
    PRIMARY KEY (order_id, sku)
);
-- ANCHOR_END: orders
