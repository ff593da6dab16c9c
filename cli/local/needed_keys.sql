-- Returns the statement that lists the keys which a service's data needs. Older releases have no such table.
SELECT 'SELECT kind, id FROM encryption_keys WHERE used_since IS NOT NULL AND lost_at IS NULL'
WHERE to_regclass('encryption_keys') IS NOT NULL
