-- The shop.
CREATE TABLE IF NOT EXISTS orders (
    id          text   PRIMARY KEY,
    total_cents bigint NOT NULL,
    version     bigint NOT NULL
);

-- Billing. An event that took effect twice would have two lines.
CREATE TABLE IF NOT EXISTS invoice_lines (
    order_id text   NOT NULL,
    line     bigint NOT NULL,
    cents    bigint NOT NULL,
    PRIMARY KEY (order_id, line)
);
