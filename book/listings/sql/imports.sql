CREATE TABLE imports (
    id     bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    status text   NOT NULL DEFAULT 'waiting' -- then running, and done or failed
);

CREATE TABLE imported_products (
    import_id bigint NOT NULL REFERENCES imports,
    name      text   NOT NULL
);
