-- Whether the tables exist, the database is in memory, and handlers lock it.
SELECT EXISTS (
    SELECT 1 FROM information_schema.tables WHERE table_schema = database() AND table_name = 'personal_store'
), false, false
