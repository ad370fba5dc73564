CREATE TABLE orders (id bigint PRIMARY KEY, cents bigint NOT NULL, version bigint NOT NULL);
CREATE TABLE invoices (order_id bigint PRIMARY KEY);
