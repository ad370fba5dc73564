SELECT id, stream, event_key, event_type, ordering_key, payload, problem, published_at
FROM shadow_message
ORDER BY event_key, arrival
