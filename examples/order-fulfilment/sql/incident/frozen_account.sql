CREATE TRIGGER incident BEFORE INSERT ON payment_accounts WHEN NEW.customer_id = 'C-056'
BEGIN
    SELECT RAISE(ABORT, 'the account of C-056 is frozen by the fraud check');
END;
