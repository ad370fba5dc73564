CREATE TRIGGER incident BEFORE INSERT ON inventory_stock WHEN NEW.sku = 'SKU-031'
BEGIN
    SELECT RAISE(ABORT, 'SKU-031 is locked for stocktaking');
END;
