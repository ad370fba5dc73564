CREATE TABLE invoices (
    order_id  uuid   PRIMARY KEY REFERENCES orders,
    cents     bigint NOT NULL,
    booked_on date,
    version   bigint NOT NULL
);
