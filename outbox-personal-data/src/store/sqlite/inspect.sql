-- Whether the tables exist, the database is in memory, and handlers lock it.
SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = 'personal_store'),
       EXISTS (SELECT 1 FROM pragma_database_list WHERE name = 'main' AND file = ''),
       EXISTS (SELECT 1 FROM sqlite_schema WHERE name LIKE '%outbox_message')
