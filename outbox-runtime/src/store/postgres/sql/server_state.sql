-- Returns when the server started, and whether it is a standby or the connection is read-only.
SELECT extract(epoch FROM pg_postmaster_start_time())::text, current_setting('transaction_read_only') = 'on'
