SELECT set_config('statement_timeout', current_setting('outbox.statement_timeout'), true)
