-- No standby can hold back this database, so there are no findings.
SELECT false, '', '', '' LIMIT 0
