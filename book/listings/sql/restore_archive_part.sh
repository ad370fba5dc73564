pg_restore "$PART.dump" --dbname "$DATABASE_URL" --no-owner --single-transaction &&
psql "$DATABASE_URL" -Atc \
    "SELECT event_type, payload FROM messaging.$PART WHERE correlation_id = 'order-7'"
