-- ANCHOR: names
CREATE TABLE account_names (
    account_id bigint PRIMARY KEY,
    name       text   NOT NULL
);
-- ANCHOR_END: names

CREATE TABLE account_names_v2 (
    account_id bigint PRIMARY KEY,
    name       text   NOT NULL,
    renames    bigint NOT NULL
);

CREATE TABLE account_balances (
    account_id bigint PRIMARY KEY,
    cents      bigint NOT NULL
);
