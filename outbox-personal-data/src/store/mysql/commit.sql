COMMIT;
SET wait_timeout = @personal_idle
