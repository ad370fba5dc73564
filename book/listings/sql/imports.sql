CREATE TABLE imports (
    id  bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    job text -- the handle of its job
);

CREATE TABLE imported_products (
    import_id bigint NOT NULL REFERENCES imports,
    name      text   NOT NULL
);
