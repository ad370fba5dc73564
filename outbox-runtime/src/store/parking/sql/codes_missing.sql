-- Returns the next 1,000 failed attempts after the id $1 that lack their code, and whose code a program needs: id, code
-- and replay. The previous release stores only the sentences of `stored_texts/`. No other statement reads them.

-- on postgres, sqlite, mysql
SELECT id, code, CASE WHEN code = 'replay' THEN substr(cause, 8, 32) END
FROM (
    SELECT id, cause, CASE
        WHEN cause LIKE 'replay %: the consumer group%s position at the broker was lost or rewound, %' THEN 'replay'
        WHEN cause LIKE 'a message with another id %' THEN 'reused_sequence'
        WHEN cause LIKE 'number % is early, %' THEN 'early'
        WHEN cause LIKE '%can%t decode the stored answer%' THEN 'undecodable_answer'
        WHEN cause LIKE '%the row is not a valid message%'
            AND (SELECT consumer FROM outbox_parked_message WHERE id = attempt.parked_id) = '@relay' THEN 'invalid_row'
        WHEN (cause LIKE 'the message could not be decoded%' OR cause LIKE 'it is no message that can be read%')
            AND (SELECT consumer FROM outbox_parked_message WHERE id = attempt.parked_id) = '' THEN 'invalid_message'
    END AS code
    FROM outbox_parked_attempt AS attempt
    WHERE attempt.id > $1 AND attempt.code IS NULL
) AS old
WHERE code IS NOT NULL
ORDER BY id
LIMIT 1000
