-- Returns a statement for each table of this database that names files in the store. Such a statement returns the ids of
-- the files, and whether their bytes must be there. The databases of all services can be asked, also older ones.
SELECT statement
FROM (
    VALUES
        ('attachments', $$SELECT id::text, status IN ('received', 'clean') FROM attachments$$),
        -- to_jsonb, because older databases lack the column
        ('blank_forms', $$SELECT coalesce(to_jsonb(b) ->> 'copy_of', id::text), bool_or(discard_at IS NULL) FROM blank_forms b GROUP BY 1$$),
        ('result_seals', $$SELECT id::text, sha256 IS NOT NULL FROM result_seals WHERE asked_at IS NOT NULL$$),
        ('withdrawn_seals', $$SELECT id::text, true FROM withdrawn_seals$$),
        ('bulletin_files', $$SELECT id::text, part IS NOT NULL AND abandoned_at IS NULL FROM bulletin_files$$),
        ('pictures', $$SELECT id::text, part IS NOT NULL AND NOT is_unwanted FROM pictures$$)
) AS known (name, statement)
WHERE to_regclass(name) IS NOT NULL
