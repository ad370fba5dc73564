CREATE TABLE unique_jobs (
    key       text   PRIMARY KEY,
    number    bigint NOT NULL DEFAULT 1, -- of the newest job with this key
    queued_at timestamptz DEFAULT now()  -- NULL once that job has started
);
