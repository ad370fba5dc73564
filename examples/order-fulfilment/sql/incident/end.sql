DROP TRIGGER incident;
