-- The argument `unique` of a job needs no table. `member_exports` stays, because it has the results of earlier exports.
DROP TABLE unique_jobs;
