CREATE TABLE member_exports (
    id     bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    member bigint NOT NULL REFERENCES members,
    title  text   NOT NULL,
    job    text, -- the handle of its job
    file   text  -- its result
);

CREATE INDEX ON member_exports (member, id);
