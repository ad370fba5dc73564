-- The status is what users see: waiting, running, done or failed.
CREATE TABLE imports (
    id     bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    club   text   NOT NULL,
    status text   NOT NULL DEFAULT 'waiting'
);

CREATE TABLE imported_members (
    import bigint NOT NULL REFERENCES imports,
    name   text   NOT NULL
);

CREATE TABLE rankings (
    member bigint PRIMARY KEY,
    points bigint NOT NULL
);

CREATE TABLE exports (
    id      bigint  GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    is_done boolean NOT NULL DEFAULT false
);

CREATE TABLE exported_points (
    export bigint NOT NULL REFERENCES exports,
    member bigint NOT NULL,
    points bigint NOT NULL
);

CREATE TABLE campaigns (
    id        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    remaining bigint NOT NULL
);

-- The keys of the calls whose own transaction has committed.
CREATE TABLE finished_calls (
    key text PRIMARY KEY
);
