-- ?1 id of a call. Returns the provider's newest answers to calls with its name, without very large ones.
SELECT answer
FROM inbox_call
WHERE name = (SELECT own.name FROM inbox_call AS own WHERE own.id = ?1)
    AND state = 'answered'
    AND octet_length(answer) <= 65536
ORDER BY id DESC
LIMIT 20
