-- Returns a statement for each table of this database that names files in the store. Such a statement returns the ids of
-- the files, whether their bytes must be there, and their cases. It works with the databases of all services and releases.
SELECT statement
FROM (
    VALUES
        ('attachments', $$SELECT id::text, status IN ('received', 'clean'), coalesce(number, joint) FROM attachments$$),
        -- to_jsonb, because older databases lack the column
        ('blank_forms', $$SELECT coalesce(to_jsonb(b) ->> 'copy_of', id::text), bool_or(discard_at IS NULL), NULL FROM blank_forms b GROUP BY 1$$),
        ('page_jobs', $$SELECT id::text, false, NULL FROM page_jobs$$),
        ('result_seals', $$SELECT id::text, sha256 IS NOT NULL, (SELECT number FROM results r WHERE r.id = s.result) FROM result_seals s WHERE asked_at IS NOT NULL$$),
        ('proof_seals', $$SELECT id::text, sha256 IS NOT NULL, NULL FROM proof_seals WHERE asked_at IS NOT NULL$$),
        ('withdrawn_seals', $$SELECT id::text, true, (SELECT number FROM results r WHERE r.id = s.result) FROM withdrawn_seals s$$),
        ('bulletin_files', $$SELECT id::text, part IS NOT NULL AND abandoned_at IS NULL, NULL FROM bulletin_files$$),
        ('pictures', $$SELECT id::text, part IS NOT NULL AND NOT is_unwanted, NULL FROM pictures$$)
) AS known (name, statement)
WHERE to_regclass(name) IS NOT NULL
