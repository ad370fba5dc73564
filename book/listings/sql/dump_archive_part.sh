psql "$DATABASE_URL" -c "SET lock_timeout = '5s';
    ALTER TABLE outbox_message_archive DETACH PARTITION $PART" &&
pg_dump "$DATABASE_URL" --table "$PART" --format custom --file "$PART.dump" &&
pg_restore "$PART.dump" --file /dev/null &&
psql "$DATABASE_URL" -c "DROP TABLE $PART"
