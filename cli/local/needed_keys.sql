-- Returns the statement that lists the keys which a service's data needs. In release 0.8 only `cases` has this table.
SELECT 'SELECT kind, id FROM encryption_keys WHERE used_since IS NOT NULL AND lost_at IS NULL'
WHERE to_regclass('encryption_keys') IS NOT NULL
