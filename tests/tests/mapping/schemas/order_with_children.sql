-- After an article on messaging transactions at popit.kr (2019); the children's columns and the version are added.

CREATE TABLE orders (
    id         varchar(255) PRIMARY KEY,
    created_at timestamp    NOT NULL,
    version    bigint       NOT NULL
);

CREATE TABLE line_item (
    id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    order_id   varchar(255)  NOT NULL REFERENCES orders,
    product_id varchar(255)  NOT NULL,
    price      numeric(19,2) NOT NULL,
    quantity   integer       NOT NULL
);

CREATE TABLE payment_information (
    id       bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    order_id varchar(255)  NOT NULL REFERENCES orders,
    method   varchar(255)  NOT NULL,
    amount   numeric(19,2) NOT NULL
);

CREATE TABLE shipping_address (
    id        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    order_id  varchar(255) NOT NULL UNIQUE REFERENCES orders,
    recipient varchar(255) NOT NULL,
    zip_code  varchar(255) NOT NULL,
    address   varchar(255) NOT NULL
);
