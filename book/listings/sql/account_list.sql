CREATE TABLE account_list_v2 (
    account_id    bigint PRIMARY KEY,
    cents         bigint NOT NULL DEFAULT 0,
    name          text,
    name_sequence bigint NOT NULL DEFAULT 0
);
