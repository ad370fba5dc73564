CREATE TABLE orders (
    id      uuid   PRIMARY KEY,
    email   text   NOT NULL,
    cents   bigint NOT NULL,
    status  text   NOT NULL,
    version bigint NOT NULL
);
CREATE TABLE ledger (order_id uuid NOT NULL, cents bigint NOT NULL);
CREATE TABLE payouts (id uuid PRIMARY KEY, cents bigint NOT NULL, status text NOT NULL, receipt text);
