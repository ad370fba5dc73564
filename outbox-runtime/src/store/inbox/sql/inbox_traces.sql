-- $1 consumer, $2 message id. Returns until when retention has removed keys, or NULL, and whether an operator has
-- discarded the message.

-- on postgres, sqlite, mysql
SELECT
    (SELECT known.removed_until FROM inbox_retention AS known),
    EXISTS (
        SELECT FROM outbox_parked_message AS parked -- only postgres
        SELECT 1 FROM outbox_parked_message AS parked -- only sqlite, mysql
        WHERE parked.message_id = $2 AND parked.discarded_at IS NOT NULL AND parked.consumer IN ('@relay', $1)
    )
