psql "$DATABASE_URL" -c "SET lock_timeout = '5s'; DO \$\$ BEGIN
    IF (SELECT relispartition FROM pg_class WHERE oid = 'messaging.$PART'::regclass) THEN
        ALTER TABLE messaging.outbox_message_archive DETACH PARTITION messaging.$PART;
    END IF; END \$\$" &&
pg_dump "$DATABASE_URL" --table "messaging.$PART" --format custom --file "$PART.dump" &&
pg_restore "$PART.dump" --file /dev/null &&
cp "$PART.dump" "${STORAGE:?}/" &&
psql "$DATABASE_URL" -c "DROP TABLE messaging.$PART"
