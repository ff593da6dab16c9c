SET LOCAL check_function_bodies = false;

CREATE FUNCTION detach_former_ratings() RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    each text;
    rewritten text[] := ARRAY[
        'encounters', 'encounter_ratings', 'ratings', 'anonymous_ratings', 'rating_marks', 'matters', 'matter_entries',
        'rectifications', 'messages', 'published_messages', 'pictures'
    ];
BEGIN
    IF NOT EXISTS (SELECT FROM anonymous_ratings WHERE NOT is_detached) THEN
        RETURN;
    END IF;
    PERFORM lock_ratings();

    CREATE TEMP TABLE anonymous_encounters ON COMMIT DROP AS
    SELECT e.* FROM encounters e WHERE is_rated
        AND NOT EXISTS (SELECT FROM encounter_ratings r WHERE r.number = e.number AND r.encounter = e.sequence)
        AND NOT (event = 'case.closed' AND EXISTS (SELECT FROM ratings r WHERE r.number = e.number AND score IS NOT NULL)
            AND sequence = (SELECT min(sequence) FROM encounters c WHERE c.number = e.number AND event = 'case.closed'));

    -- a rating keeps its item and its hall only if at least five people have rated anonymously there
    CREATE TEMP TABLE shared ON COMMIT DROP AS
    SELECT department, region, item, hall, GROUPING(hall) = 1 AS is_item FROM anonymous_encounters
    GROUP BY GROUPING SETS ((department, region, item, hall), (department, region, item))
    HAVING count(DISTINCT applicant) >= 5;
    CREATE TEMP TABLE told ON COMMIT DROP AS
    SELECT id,
        CASE WHEN EXISTS (
            SELECT FROM shared s
            WHERE is_item AND (s.department, s.region, s.item) = (a.department, a.region, a.item)
        ) THEN item END AS item,
        CASE WHEN EXISTS (
            SELECT FROM shared s
            WHERE NOT is_item AND (s.department, s.region, s.item, s.hall) = (a.department, a.region, a.item, a.hall)
        ) THEN hall END AS hall
    FROM anonymous_ratings a WHERE NOT is_detached AND place IS NULL;

    UPDATE anonymous_ratings a SET item = told.item, hall = told.hall FROM told WHERE told.id = a.id;
    UPDATE matters m SET item = told.item, hall = told.hall FROM rectifications r JOIN told ON told.id = r.opinion
    WHERE r.id = m.id;
    UPDATE anonymous_ratings SET is_detached = true WHERE NOT is_detached;
    UPDATE matters SET asker = NULL WHERE is_anonymous;
    -- a mark does not say which rating it belongs to, so remove the item and the hall from all marks of anonymous
    -- ratings
    UPDATE rating_marks SET item = NULL, hall = NULL WHERE number IS NULL AND place IS NULL;
    UPDATE encounters e SET is_rated = false FROM anonymous_encounters a
    WHERE (e.number, e.sequence) = (a.number, a.sequence);

    -- When somebody rated anonymously, the former version cancelled the reminder to rate, and in some regions also the
    -- day on which the case is counted by default. So the missing rows of `schedule` show who has rated. Both events
    -- are scheduled again, as long after the invitation as for other cases. All these rows are written again in random
    -- order, too
    CREATE TEMP TABLE planned ON COMMIT DROP AS
    SELECT name, CASE name WHEN 'rating-default' THEN region END AS region, least(min(due_at), now()) AS first,
        mode() WITHIN GROUP (ORDER BY due_at - invited_at) AS delay
    FROM schedule JOIN ratings ON number = key WHERE name IN ('rating-reminder', 'rating-default') GROUP BY 1, 2;
    WITH others AS (
        -- leave out events that are being handled at this moment
        DELETE FROM schedule WHERE id IN (
            SELECT id FROM schedule WHERE name IN ('rating-reminder', 'rating-default') FOR UPDATE SKIP LOCKED
        )
        RETURNING name, key, due_at, next_at, attempts, data
    ), missing AS (
        SELECT name, number, invited_at + delay AS due_at, CASE name
            WHEN 'rating-default' THEN '{}'
            ELSE CAST(jsonb_build_object('channel', coalesce((
                SELECT channel FROM encounters e WHERE e.number = r.number AND event = 'case.closed' ORDER BY sequence LIMIT 1
            ), 'web')) AS text)
        END AS data
        FROM ratings r JOIN planned p ON p.region IS NULL OR p.region = r.region
        WHERE is_anonymous AND invited_at + delay >= first AND (name = 'rating-default' OR r.sequence = 1)
    )
    INSERT INTO schedule (name, key, due_at, next_at, attempts, data)
    SELECT * FROM (
        SELECT * FROM others UNION ALL SELECT name, number, due_at, due_at, 0, data FROM missing
    ) AS all_of_them ORDER BY random()
    ON CONFLICT DO NOTHING;
    -- If that day is over, the case must look as if it had been counted by default. So it is counted now. It is then
    -- subtracted from this month's count of the region, without its item, as the nightly work does after new anonymous
    -- ratings (`services.rating.defaults.take_out`)
    CREATE TEMP TABLE counted ON COMMIT DROP AS
    SELECT region, min(invited_at) AS first, max(invited_at) AS last FROM ratings
    WHERE by_default_at IS NOT NULL GROUP BY region;
    INSERT INTO figures (month, department, region, item, by_default)
    SELECT date_trunc('month', at AT TIME ZONE 'Asia/Shanghai'), department, region, shown, sum(more)
    FROM ratings r JOIN counted USING (region), LATERAL (VALUES (invited_at, item, 1), (now(), '', -1)) AS t (at, shown, more)
    WHERE by_default_at IS NULL AND is_anonymous AND invited_at BETWEEN counted.first AND counted.last
    GROUP BY 1, 2, 3, 4
    ON CONFLICT (month, department, region, item, hall, "window", channel, is_anonymous)
        DO UPDATE SET by_default = figures.by_default + excluded.by_default;
    UPDATE ratings r SET by_default_at = invited_at FROM counted
    WHERE r.region = counted.region
        AND (by_default_at IS NOT NULL OR (is_anonymous AND invited_at BETWEEN counted.first AND counted.last));
    -- delete the rows of cases that were rated before their invitation: no event was sent for them, so the next event
    -- must be the first of the case
    DELETE FROM ratings WHERE is_anonymous AND invited_at IS NULL;
    UPDATE ratings SET is_anonymous = false WHERE is_anonymous;

    -- move the counts of anonymous ratings to the next editions, without item, hall, window and channel, so that nobody
    -- can find single ratings by comparing the next edition with the last one
    INSERT INTO next_figures (month, department, region, item, score_1, score_2, score_3, score_4, score_5, opened,
        answered, unfounded, settled, in_time, satisfied, dissatisfied, silent)
    SELECT month, department, region, CASE WHEN item <> '' THEN '-' ELSE '' END, sum(score_1), sum(score_2),
        sum(score_3), sum(score_4), sum(score_5), sum(opened), sum(answered), sum(unfounded), sum(settled),
        sum(in_time), sum(satisfied), sum(dissatisfied), sum(silent)
    FROM figures WHERE is_anonymous GROUP BY 1, 2, 3, 4
    ON CONFLICT (month, department, region, item, hall, "window", channel) DO UPDATE SET
        score_1 = next_figures.score_1 + excluded.score_1, score_2 = next_figures.score_2 + excluded.score_2,
        score_3 = next_figures.score_3 + excluded.score_3, score_4 = next_figures.score_4 + excluded.score_4,
        score_5 = next_figures.score_5 + excluded.score_5, opened = next_figures.opened + excluded.opened,
        answered = next_figures.answered + excluded.answered, unfounded = next_figures.unfounded + excluded.unfounded,
        settled = next_figures.settled + excluded.settled, in_time = next_figures.in_time + excluded.in_time,
        satisfied = next_figures.satisfied + excluded.satisfied,
        dissatisfied = next_figures.dissatisfied + excluded.dissatisfied, silent = next_figures.silent + excluded.silent;
    DELETE FROM figures WHERE is_anonymous;

    -- remove the accounts from the events that told people about an answer to their anonymous rating
    UPDATE outbox SET body = regexp_replace(body, '("account" *: *)"[^"]*"', '\1"-"')
    WHERE routing_key LIKE 'rater.%' AND position IS NOT NULL;
    IF FOUND THEN
        ANALYZE outbox;
    END IF;

    ALTER TABLE ratings DISABLE TRIGGER USER;
    FOREACH each IN ARRAY rewritten LOOP
        EXECUTE format('CREATE TEMP TABLE %I ON COMMIT DROP AS SELECT * FROM %I ORDER BY random()', 'new_' || each, each);
    END LOOP;
    TRUNCATE encounters, encounter_ratings, ratings, anonymous_raters, anonymous_ratings, rating_marks, matters,
        matter_entries, rectifications, messages, published_messages, pictures;
    FOREACH each IN ARRAY rewritten LOOP
        EXECUTE format('INSERT INTO %I SELECT * FROM %I', each, 'new_' || each);
        -- renew the statistics, because the former ones of `matters` have samples of accounts that no row has any more
        EXECUTE format('ANALYZE %I', each);
    END LOOP;
    ALTER TABLE ratings ENABLE TRIGGER USER;
END
$$;

CREATE FUNCTION lock_ratings() RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
    former text := current_setting('lock_timeout');
BEGIN
    FOR attempt IN 1..200 LOOP
        -- After waiting for a second, PostgreSQL looks for deadlocks and may abort a transaction, so most attempts are
        -- shorter. But only then does it also stop an autovacuum that has a lock, so every tenth attempt is longer
        PERFORM set_config('lock_timeout', CASE WHEN attempt % 10 = 0 THEN '1500ms' ELSE '500ms' END, true);
        BEGIN
            LOCK TABLE encounters, encounter_ratings, ratings, anonymous_raters, anonymous_ratings, rating_marks, matters,
                matter_entries, rectifications, messages, published_messages, pictures, figures;
            PERFORM set_config('lock_timeout', former, true);
            RETURN;
        EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
            -- the locks are released now, so other transactions can finish
            PERFORM pg_sleep(0.2);
        END;
    END LOOP;
    RAISE lock_not_available USING MESSAGE = 'cannot lock the tables of ratings: other processes always use them';
END
$$;

CREATE FUNCTION notify_outbox() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN PERFORM pg_notify('outbox', ''); RETURN NULL; END $$;

CREATE FUNCTION update_figure_totals() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
            CASE TG_OP
                WHEN 'INSERT' THEN INSERT INTO figure_totals AS known (month, department, region, item, hall, served, score_1, score_2, score_3, score_4, score_5, opened, answered, unfounded, settled, in_time, satisfied, dissatisfied, silent)
        SELECT month, department, region, item, hall, sum(served), sum(score_1), sum(score_2), sum(score_3), sum(score_4), sum(score_5), sum(opened), sum(answered), sum(unfounded), sum(settled), sum(in_time), sum(satisfied), sum(dissatisfied), sum(silent) FROM (SELECT month, department, region, CASE item WHEN '' THEN '' ELSE '-' END AS item,
        CASE hall WHEN '-' THEN '-' ELSE '' END AS hall, 1 * served AS served, 1 * score_1 AS score_1, 1 * score_2 AS score_2, 1 * score_3 AS score_3, 1 * score_4 AS score_4, 1 * score_5 AS score_5, 1 * opened AS opened, 1 * answered AS answered, 1 * unfounded AS unfounded, 1 * settled AS settled, 1 * in_time AS in_time, 1 * satisfied AS satisfied, 1 * dissatisfied AS dissatisfied, 1 * silent AS silent FROM added) AS changes
        GROUP BY month, department, region, item, hall HAVING sum(served) <> 0 OR sum(score_1) <> 0 OR sum(score_2) <> 0 OR sum(score_3) <> 0 OR sum(score_4) <> 0 OR sum(score_5) <> 0 OR sum(opened) <> 0 OR sum(answered) <> 0 OR sum(unfounded) <> 0 OR sum(settled) <> 0 OR sum(in_time) <> 0 OR sum(satisfied) <> 0 OR sum(dissatisfied) <> 0 OR sum(silent) <> 0 ORDER BY month, department, region, item, hall
        ON CONFLICT (month, department, region, item, hall) DO UPDATE SET served = known.served + excluded.served, score_1 = known.score_1 + excluded.score_1, score_2 = known.score_2 + excluded.score_2, score_3 = known.score_3 + excluded.score_3, score_4 = known.score_4 + excluded.score_4, score_5 = known.score_5 + excluded.score_5, opened = known.opened + excluded.opened, answered = known.answered + excluded.answered, unfounded = known.unfounded + excluded.unfounded, settled = known.settled + excluded.settled, in_time = known.in_time + excluded.in_time, satisfied = known.satisfied + excluded.satisfied, dissatisfied = known.dissatisfied + excluded.dissatisfied, silent = known.silent + excluded.silent;
                WHEN 'UPDATE' THEN INSERT INTO figure_totals AS known (month, department, region, item, hall, served, score_1, score_2, score_3, score_4, score_5, opened, answered, unfounded, settled, in_time, satisfied, dissatisfied, silent)
        SELECT month, department, region, item, hall, sum(served), sum(score_1), sum(score_2), sum(score_3), sum(score_4), sum(score_5), sum(opened), sum(answered), sum(unfounded), sum(settled), sum(in_time), sum(satisfied), sum(dissatisfied), sum(silent) FROM (SELECT month, department, region, CASE item WHEN '' THEN '' ELSE '-' END AS item,
        CASE hall WHEN '-' THEN '-' ELSE '' END AS hall, 1 * served AS served, 1 * score_1 AS score_1, 1 * score_2 AS score_2, 1 * score_3 AS score_3, 1 * score_4 AS score_4, 1 * score_5 AS score_5, 1 * opened AS opened, 1 * answered AS answered, 1 * unfounded AS unfounded, 1 * settled AS settled, 1 * in_time AS in_time, 1 * satisfied AS satisfied, 1 * dissatisfied AS dissatisfied, 1 * silent AS silent FROM added UNION ALL SELECT month, department, region, CASE item WHEN '' THEN '' ELSE '-' END AS item,
        CASE hall WHEN '-' THEN '-' ELSE '' END AS hall, -1 * served AS served, -1 * score_1 AS score_1, -1 * score_2 AS score_2, -1 * score_3 AS score_3, -1 * score_4 AS score_4, -1 * score_5 AS score_5, -1 * opened AS opened, -1 * answered AS answered, -1 * unfounded AS unfounded, -1 * settled AS settled, -1 * in_time AS in_time, -1 * satisfied AS satisfied, -1 * dissatisfied AS dissatisfied, -1 * silent AS silent FROM removed) AS changes
        GROUP BY month, department, region, item, hall HAVING sum(served) <> 0 OR sum(score_1) <> 0 OR sum(score_2) <> 0 OR sum(score_3) <> 0 OR sum(score_4) <> 0 OR sum(score_5) <> 0 OR sum(opened) <> 0 OR sum(answered) <> 0 OR sum(unfounded) <> 0 OR sum(settled) <> 0 OR sum(in_time) <> 0 OR sum(satisfied) <> 0 OR sum(dissatisfied) <> 0 OR sum(silent) <> 0 ORDER BY month, department, region, item, hall
        ON CONFLICT (month, department, region, item, hall) DO UPDATE SET served = known.served + excluded.served, score_1 = known.score_1 + excluded.score_1, score_2 = known.score_2 + excluded.score_2, score_3 = known.score_3 + excluded.score_3, score_4 = known.score_4 + excluded.score_4, score_5 = known.score_5 + excluded.score_5, opened = known.opened + excluded.opened, answered = known.answered + excluded.answered, unfounded = known.unfounded + excluded.unfounded, settled = known.settled + excluded.settled, in_time = known.in_time + excluded.in_time, satisfied = known.satisfied + excluded.satisfied, dissatisfied = known.dissatisfied + excluded.dissatisfied, silent = known.silent + excluded.silent;
                ELSE INSERT INTO figure_totals AS known (month, department, region, item, hall, served, score_1, score_2, score_3, score_4, score_5, opened, answered, unfounded, settled, in_time, satisfied, dissatisfied, silent)
        SELECT month, department, region, item, hall, sum(served), sum(score_1), sum(score_2), sum(score_3), sum(score_4), sum(score_5), sum(opened), sum(answered), sum(unfounded), sum(settled), sum(in_time), sum(satisfied), sum(dissatisfied), sum(silent) FROM (SELECT month, department, region, CASE item WHEN '' THEN '' ELSE '-' END AS item,
        CASE hall WHEN '-' THEN '-' ELSE '' END AS hall, -1 * served AS served, -1 * score_1 AS score_1, -1 * score_2 AS score_2, -1 * score_3 AS score_3, -1 * score_4 AS score_4, -1 * score_5 AS score_5, -1 * opened AS opened, -1 * answered AS answered, -1 * unfounded AS unfounded, -1 * settled AS settled, -1 * in_time AS in_time, -1 * satisfied AS satisfied, -1 * dissatisfied AS dissatisfied, -1 * silent AS silent FROM removed) AS changes
        GROUP BY month, department, region, item, hall HAVING sum(served) <> 0 OR sum(score_1) <> 0 OR sum(score_2) <> 0 OR sum(score_3) <> 0 OR sum(score_4) <> 0 OR sum(score_5) <> 0 OR sum(opened) <> 0 OR sum(answered) <> 0 OR sum(unfounded) <> 0 OR sum(settled) <> 0 OR sum(in_time) <> 0 OR sum(satisfied) <> 0 OR sum(dissatisfied) <> 0 OR sum(silent) <> 0 ORDER BY month, department, region, item, hall
        ON CONFLICT (month, department, region, item, hall) DO UPDATE SET served = known.served + excluded.served, score_1 = known.score_1 + excluded.score_1, score_2 = known.score_2 + excluded.score_2, score_3 = known.score_3 + excluded.score_3, score_4 = known.score_4 + excluded.score_4, score_5 = known.score_5 + excluded.score_5, opened = known.opened + excluded.opened, answered = known.answered + excluded.answered, unfounded = known.unfounded + excluded.unfounded, settled = known.settled + excluded.settled, in_time = known.in_time + excluded.in_time, satisfied = known.satisfied + excluded.satisfied, dissatisfied = known.dissatisfied + excluded.dissatisfied, silent = known.silent + excluded.silent;
            END CASE;
            RETURN NULL;
        END $$;

CREATE TABLE alembic_version (
    version_num character varying(32) NOT NULL
);

CREATE TABLE anonymous_raters (
    rating text NOT NULL,
    account text NOT NULL,
    number text NOT NULL,
    encounter integer NOT NULL,
    until timestamp with time zone NOT NULL
);
ALTER TABLE ONLY anonymous_raters ALTER COLUMN rating SET STATISTICS 0;
ALTER TABLE ONLY anonymous_raters ALTER COLUMN account SET STATISTICS 0;
ALTER TABLE ONLY anonymous_raters ALTER COLUMN number SET STATISTICS 0;
ALTER TABLE ONLY anonymous_raters ALTER COLUMN encounter SET STATISTICS 0;
ALTER TABLE ONLY anonymous_raters ALTER COLUMN until SET STATISTICS 0;

CREATE TABLE anonymous_ratings (
    id text NOT NULL,
    code_hash text NOT NULL,
    score smallint NOT NULL,
    about text NOT NULL,
    reasons text[] NOT NULL,
    comment text,
    department text NOT NULL,
    region text NOT NULL,
    item text,
    hall text,
    place text,
    month date NOT NULL,
    is_detached boolean DEFAULT false NOT NULL,
    encrypted_comment bytea,
    is_for_batch boolean DEFAULT false NOT NULL,
    batch_month date,
    CONSTRAINT anonymous_ratings_comment_check CHECK ((length(comment) <= 1000)),
    CONSTRAINT anonymous_ratings_month_check CHECK ((EXTRACT(day FROM month) = (1)::numeric)),
    CONSTRAINT anonymous_ratings_score_check CHECK (((score >= 1) AND (score <= 5)))
);

CREATE TABLE answer_codes (
    code_hash text NOT NULL,
    number text NOT NULL,
    encounter integer
);

CREATE TABLE burst_checks (
    id bigint NOT NULL,
    checked_at timestamp with time zone NOT NULL,
    auditor text NOT NULL,
    place text NOT NULL,
    kind text NOT NULL,
    ratings integer NOT NULL,
    is_counted boolean NOT NULL
);

ALTER TABLE burst_checks ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME burst_checks_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE calendar_in_force (
    id boolean DEFAULT true NOT NULL,
    revision integer NOT NULL,
    digest text NOT NULL,
    CONSTRAINT calendar_in_force_id_check CHECK (id)
);

CREATE TABLE changes (
    id bigint NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    kind text NOT NULL,
    name text NOT NULL,
    what text NOT NULL,
    changed_by text
);

ALTER TABLE changes ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME changes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE city_copy (
    edition bigint NOT NULL,
    part integer NOT NULL,
    parts integer NOT NULL,
    content text NOT NULL
);

CREATE TABLE conversions (
    name text NOT NULL,
    cursor text DEFAULT ''::text NOT NULL,
    converted bigint DEFAULT 0 NOT NULL,
    unreadable bigint DEFAULT 0 NOT NULL,
    finished_at timestamp with time zone
);

CREATE TABLE converted_tables (
    name text NOT NULL,
    rewritten_at timestamp with time zone
);

CREATE TABLE dead_letter_listings (
    queue text NOT NULL,
    requested_at timestamp with time zone,
    listed_at timestamp with time zone,
    total bigint DEFAULT 0 NOT NULL,
    letters jsonb DEFAULT '[]'::jsonb NOT NULL
);

CREATE TABLE encounter_ratings (
    number text NOT NULL,
    encounter integer NOT NULL,
    score smallint NOT NULL,
    about text NOT NULL,
    served_by text,
    reasons text[] NOT NULL,
    comment text,
    channel text NOT NULL,
    rated_at timestamp with time zone NOT NULL,
    sequence integer NOT NULL,
    encrypted_comment bytea,
    CONSTRAINT encounter_ratings_comment_check CHECK ((length(comment) <= 1000)),
    CONSTRAINT encounter_ratings_score_check CHECK (((score >= 1) AND (score <= 5))),
    CONSTRAINT encounter_ratings_sequence_check CHECK ((sequence > 0)),
    CONSTRAINT encounter_ratings_served_by_check CHECK ((length(served_by) <= 60))
);

CREATE TABLE encounters (
    number text NOT NULL,
    sequence integer NOT NULL,
    event text NOT NULL,
    item text NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    kind text NOT NULL,
    applicant text NOT NULL,
    channel text NOT NULL,
    hall text,
    at timestamp with time zone NOT NULL,
    is_rated boolean DEFAULT false NOT NULL,
    kept_at timestamp with time zone,
    responsible text,
    township text,
    is_external boolean DEFAULT false NOT NULL,
    CONSTRAINT encounters_sequence_check CHECK ((sequence > 0))
);

CREATE TABLE encryption_keys (
    kind text NOT NULL,
    id text NOT NULL,
    used_since timestamp with time zone,
    claimed_at timestamp with time zone,
    verified_at timestamp with time zone,
    lost_at timestamp with time zone,
    files_left bigint
);

CREATE TABLE figure_totals (
    month date NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    hall text NOT NULL,
    served bigint NOT NULL,
    score_1 bigint NOT NULL,
    score_2 bigint NOT NULL,
    score_3 bigint NOT NULL,
    score_4 bigint NOT NULL,
    score_5 bigint NOT NULL,
    opened bigint NOT NULL,
    answered bigint NOT NULL,
    unfounded bigint NOT NULL,
    settled bigint NOT NULL,
    in_time bigint NOT NULL,
    satisfied bigint NOT NULL,
    dissatisfied bigint NOT NULL,
    silent bigint NOT NULL
);

CREATE TABLE figures (
    month date NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    item text DEFAULT ''::text NOT NULL,
    hall text DEFAULT ''::text NOT NULL,
    "window" text DEFAULT ''::text NOT NULL,
    channel text DEFAULT ''::text NOT NULL,
    is_anonymous boolean DEFAULT false NOT NULL,
    served bigint DEFAULT 0 NOT NULL,
    score_1 bigint DEFAULT 0 NOT NULL,
    score_2 bigint DEFAULT 0 NOT NULL,
    score_3 bigint DEFAULT 0 NOT NULL,
    score_4 bigint DEFAULT 0 NOT NULL,
    score_5 bigint DEFAULT 0 NOT NULL,
    opened bigint DEFAULT 0 NOT NULL,
    answered bigint DEFAULT 0 NOT NULL,
    unfounded bigint DEFAULT 0 NOT NULL,
    settled bigint DEFAULT 0 NOT NULL,
    in_time bigint DEFAULT 0 NOT NULL,
    satisfied bigint DEFAULT 0 NOT NULL,
    dissatisfied bigint DEFAULT 0 NOT NULL,
    silent bigint DEFAULT 0 NOT NULL,
    by_default bigint DEFAULT 0 NOT NULL,
    CONSTRAINT figures_month_check CHECK ((EXTRACT(day FROM month) = (1)::numeric))
)
WITH (fillfactor='70');

CREATE TABLE held_back_ratings (
    code_hash text NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE history (
    dropped bigint NOT NULL
);

CREATE TABLE inbox_conflicts (
    source text NOT NULL,
    subject text NOT NULL,
    sequence bigint NOT NULL,
    noticed_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE inbox_cursor (
    source text NOT NULL,
    subject text NOT NULL,
    sequence bigint NOT NULL,
    event_id text
);

CREATE TABLE inbox_parked (
    source text NOT NULL,
    subject text NOT NULL,
    sequence bigint NOT NULL,
    body text NOT NULL,
    parked_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE matter_entries (
    matter text NOT NULL,
    sequence integer NOT NULL,
    at timestamp with time zone NOT NULL,
    action text NOT NULL,
    role text NOT NULL,
    department text,
    actor text,
    text text,
    encrypted_text bytea,
    CONSTRAINT matter_entries_text_check CHECK ((length(text) <= 4000))
);

CREATE TABLE matter_staff (
    subject text NOT NULL,
    department text NOT NULL,
    name text NOT NULL
);

CREATE TABLE matters (
    id text NOT NULL,
    kind text NOT NULL,
    topic text NOT NULL,
    status text NOT NULL,
    region text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    department text,
    reviewer text,
    item text,
    hall text,
    number text,
    asker text,
    is_anonymous boolean NOT NULL,
    handler text,
    due_on date,
    due_stage smallint NOT NULL,
    outcome text,
    closed_at timestamp with time zone,
    sequence integer NOT NULL,
    channel text,
    "window" text,
    counted_for text,
    township text,
    counted_fix text,
    CONSTRAINT matters_check CHECK ((reviewer <> department)),
    CONSTRAINT matters_check1 CHECK (((closed_at IS NULL) = (outcome IS NULL))),
    CONSTRAINT matters_check2 CHECK (((NOT is_anonymous) OR (number IS NULL))),
    CONSTRAINT matters_kind_check CHECK ((kind = ANY (ARRAY['rectification'::text, 'message'::text]))),
    CONSTRAINT matters_sequence_check CHECK ((sequence > 0))
);

CREATE TABLE messages (
    id text NOT NULL,
    publication text NOT NULL,
    latitude double precision,
    longitude double precision,
    address text,
    is_handed_on boolean NOT NULL,
    is_prolonged boolean NOT NULL,
    merged_into text,
    competent text,
    score smallint,
    request_key text,
    request text,
    is_at_front_office boolean DEFAULT false NOT NULL,
    own_due_on date,
    own_due_stage smallint DEFAULT 0 NOT NULL,
    encrypted_latitude bytea,
    encrypted_longitude bytea,
    encrypted_address bytea,
    encrypted_competent bytea,
    encrypted_request bytea,
    is_objection boolean DEFAULT false NOT NULL,
    is_restricted boolean DEFAULT false NOT NULL,
    CONSTRAINT messages_address_check CHECK ((length(address) <= 200)),
    CONSTRAINT messages_check CHECK ((merged_into <> id)),
    CONSTRAINT messages_check1 CHECK (((latitude IS NULL) = (longitude IS NULL))),
    CONSTRAINT messages_competent_check CHECK ((length(competent) <= 200)),
    CONSTRAINT messages_latitude_check CHECK (((latitude >= ('-90'::integer)::double precision) AND (latitude <= (90)::double precision))),
    CONSTRAINT messages_longitude_check CHECK (((longitude >= ('-180'::integer)::double precision) AND (longitude <= (180)::double precision))),
    CONSTRAINT messages_publication_check CHECK ((publication = ANY (ARRAY['private'::text, 'wished'::text, 'published'::text, 'refused'::text]))),
    CONSTRAINT messages_score_check CHECK (((score >= 1) AND (score <= 5)))
);

CREATE TABLE next_figures (
    month date NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    item text DEFAULT ''::text NOT NULL,
    hall text DEFAULT ''::text NOT NULL,
    "window" text DEFAULT ''::text NOT NULL,
    channel text DEFAULT ''::text NOT NULL,
    served bigint DEFAULT 0 NOT NULL,
    score_1 bigint DEFAULT 0 NOT NULL,
    score_2 bigint DEFAULT 0 NOT NULL,
    score_3 bigint DEFAULT 0 NOT NULL,
    score_4 bigint DEFAULT 0 NOT NULL,
    score_5 bigint DEFAULT 0 NOT NULL,
    opened bigint DEFAULT 0 NOT NULL,
    answered bigint DEFAULT 0 NOT NULL,
    unfounded bigint DEFAULT 0 NOT NULL,
    settled bigint DEFAULT 0 NOT NULL,
    in_time bigint DEFAULT 0 NOT NULL,
    satisfied bigint DEFAULT 0 NOT NULL,
    dissatisfied bigint DEFAULT 0 NOT NULL,
    silent bigint DEFAULT 0 NOT NULL,
    by_default bigint DEFAULT 0 NOT NULL
);

CREATE TABLE outbox (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    subject text NOT NULL,
    sequence bigint NOT NULL,
    routing_key text NOT NULL,
    body text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    "position" bigint,
    other_keys text[],
    CONSTRAINT outbox_sequence_check1 CHECK ((sequence > 0))
)
PARTITION BY RANGE (created_at);

ALTER TABLE outbox ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME outbox_id_seq1
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE pictures (
    id uuid NOT NULL,
    begun_at timestamp with time zone,
    part text,
    length bigint,
    sha256 text,
    matter text,
    entry integer,
    place smallint,
    is_unwanted boolean DEFAULT false NOT NULL,
    CONSTRAINT pictures_check CHECK ((num_nulls(part, length, sha256) = ANY (ARRAY[0, 3]))),
    CONSTRAINT pictures_check1 CHECK ((num_nulls(matter, entry, place) = ANY (ARRAY[0, 3]))),
    CONSTRAINT pictures_check2 CHECK (((matter IS NULL) = (begun_at IS NOT NULL)))
);

CREATE TABLE place_batches (
    venue text NOT NULL,
    first_month date NOT NULL,
    last_month date NOT NULL,
    good integer NOT NULL,
    bad integer NOT NULL
);

CREATE TABLE places (
    id text NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    hall text,
    name jsonb NOT NULL,
    removed_at timestamp with time zone,
    place_kind text,
    is_published boolean DEFAULT false NOT NULL,
    township_name text DEFAULT ''::text NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    merged_into text
);

CREATE TABLE process_starts (
    process text NOT NULL,
    commit text NOT NULL,
    settings jsonb NOT NULL
);

CREATE TABLE published_messages (
    id text NOT NULL,
    kind text NOT NULL,
    department text NOT NULL,
    received_on date NOT NULL,
    answered_on date NOT NULL,
    entries jsonb NOT NULL,
    words text NOT NULL,
    published_at timestamp with time zone NOT NULL
);

CREATE TABLE queue_dead_letters (
    queue text NOT NULL,
    handled bigint NOT NULL,
    except_last bigint NOT NULL,
    positions bigint[] NOT NULL,
    are_lost boolean DEFAULT false NOT NULL
);

CREATE TABLE queue_positions (
    queue text NOT NULL,
    "position" bigint NOT NULL,
    waiting bigint NOT NULL,
    looked_at timestamp with time zone NOT NULL,
    handled bigint DEFAULT 0 NOT NULL,
    except_last bigint DEFAULT 0 NOT NULL
);

CREATE TABLE queue_requests (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    queue text NOT NULL,
    action text NOT NULL,
    events text[],
    body text,
    requested_at timestamp with time zone DEFAULT now() NOT NULL,
    finished_at timestamp with time zone,
    done bigint DEFAULT 0 NOT NULL,
    CONSTRAINT queue_requests_action_check CHECK ((action = ANY (ARRAY['retry'::text, 'drop'::text, 'send'::text]))),
    CONSTRAINT queue_requests_check CHECK (((action = 'send'::text) = (body IS NOT NULL)))
);

CREATE TABLE rate_limits (
    rule text NOT NULL,
    key_hash text NOT NULL,
    full_at timestamp with time zone NOT NULL
);

CREATE TABLE rated_anonymously (
    mark text NOT NULL
);

CREATE TABLE rated_parts (
    number text NOT NULL,
    joint_item text NOT NULL
);

CREATE TABLE rating_marks (
    id text NOT NULL,
    kind text NOT NULL,
    day date NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    item text,
    hall text,
    place text,
    number text,
    encounter integer,
    score_before smallint,
    score smallint NOT NULL,
    CONSTRAINT rating_marks_kind_check CHECK ((kind = ANY (ARRAY['raised'::text, 'clerks-browser'::text, 'burst-of-window'::text, 'burst-of-browser'::text])))
);

CREATE TABLE ratings (
    number text NOT NULL,
    item text NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    kind text NOT NULL,
    applicant text NOT NULL,
    invited_at timestamp with time zone,
    score smallint,
    comment text,
    channel text,
    rated_at timestamp with time zone,
    sequence integer NOT NULL,
    is_anonymous boolean DEFAULT false NOT NULL,
    about text DEFAULT 'service'::text NOT NULL,
    served_by text,
    hall text,
    reasons text[] DEFAULT '{}'::text[] NOT NULL,
    by_default_at timestamp with time zone,
    responsible text,
    township text,
    encrypted_comment bytea,
    CONSTRAINT ratings_anonymous CHECK (((NOT is_anonymous) OR (score IS NULL))),
    CONSTRAINT ratings_begun CHECK (((invited_at IS NOT NULL) OR (rated_at IS NOT NULL) OR is_anonymous)),
    CONSTRAINT ratings_check CHECK (((score IS NULL) = (rated_at IS NULL))),
    CONSTRAINT ratings_comment_check CHECK ((length(comment) <= 1000)),
    CONSTRAINT ratings_score_check CHECK (((score >= 1) AND (score <= 5))),
    CONSTRAINT ratings_sequence_check CHECK ((sequence > 0)),
    CONSTRAINT ratings_served_by_check CHECK ((length(served_by) <= 60))
);

CREATE TABLE recently (
    key bytea NOT NULL,
    until timestamp with time zone NOT NULL
);

CREATE TABLE rectifications (
    id text NOT NULL,
    opinion text NOT NULL,
    score smallint NOT NULL,
    month date NOT NULL,
    reasons text[] NOT NULL,
    told integer NOT NULL,
    CONSTRAINT rectifications_score_check CHECK (((score >= 1) AND (score <= 5)))
);

CREATE TABLE replays (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    queue text NOT NULL,
    "position" bigint NOT NULL,
    until bigint,
    is_repeat boolean DEFAULT false NOT NULL,
    reason text NOT NULL,
    requested_at timestamp with time zone DEFAULT now() NOT NULL,
    finished_at timestamp with time zone,
    CONSTRAINT replays_check CHECK ((is_repeat = (until IS NOT NULL))),
    CONSTRAINT replays_position_check CHECK (("position" >= 0))
);

CREATE TABLE said_groups (
    month date NOT NULL,
    department text NOT NULL,
    area text NOT NULL,
    about text NOT NULL,
    topic text NOT NULL,
    people integer NOT NULL,
    is_listed boolean NOT NULL,
    sentences text[],
    said text[] NOT NULL,
    encrypted_sentences bytea,
    CONSTRAINT said_groups_about_check CHECK ((about = ANY (ARRAY['ratings'::text, 'messages'::text])))
);

CREATE TABLE said_months (
    month date NOT NULL,
    as_of date NOT NULL,
    CONSTRAINT said_months_month_check CHECK ((EXTRACT(day FROM month) = (1)::numeric))
);

CREATE TABLE schedule (
    id bigint NOT NULL,
    name text NOT NULL,
    key text NOT NULL,
    due_at timestamp with time zone NOT NULL,
    next_at timestamp with time zone NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    data text NOT NULL,
    traceparent text,
    correlation_id text
);

ALTER TABLE schedule ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME schedule_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE staff_posts (
    account text NOT NULL,
    roles text[] NOT NULL,
    department text,
    hall text,
    changed_at timestamp with time zone NOT NULL,
    left_at timestamp with time zone
);

CREATE TABLE waiting_ratings (
    id text NOT NULL,
    code_hash text NOT NULL,
    encounter text,
    account text,
    channel text NOT NULL,
    until timestamp with time zone NOT NULL,
    pressure jsonb NOT NULL,
    score smallint NOT NULL,
    about text NOT NULL,
    reasons text[] NOT NULL,
    comment text,
    department text NOT NULL,
    region text NOT NULL,
    item text,
    hall text,
    place text,
    month date NOT NULL,
    burst text,
    encrypted_comment bytea,
    is_external boolean DEFAULT false NOT NULL,
    CONSTRAINT waiting_ratings_check CHECK (((encounter IS NOT NULL) OR (account IS NULL))),
    CONSTRAINT waiting_ratings_comment_check CHECK ((length(comment) <= 1000)),
    CONSTRAINT waiting_ratings_month_check CHECK ((EXTRACT(day FROM month) = (1)::numeric)),
    CONSTRAINT waiting_ratings_score_check CHECK (((score >= 1) AND (score <= 5)))
)
WITH (autovacuum_vacuum_threshold='0', autovacuum_vacuum_scale_factor='0');
ALTER TABLE ONLY waiting_ratings ALTER COLUMN id SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN code_hash SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN encounter SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN account SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN channel SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN until SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN pressure SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN score SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN about SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN reasons SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN comment SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN department SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN region SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN item SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN hall SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN place SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN month SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN burst SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN encrypted_comment SET STATISTICS 0;
ALTER TABLE ONLY waiting_ratings ALTER COLUMN is_external SET STATISTICS 0;

INSERT INTO alembic_version VALUES ('0046');

INSERT INTO calendar_in_force VALUES (true, 0, '');

INSERT INTO history VALUES (0);

INSERT INTO schedule OVERRIDING SYSTEM VALUE VALUES (1, 'night', '', now(), now(), 0, '{}', NULL, NULL);

SELECT pg_catalog.setval('schedule_id_seq', 1, true);

ALTER TABLE ONLY alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);

ALTER TABLE ONLY anonymous_raters
    ADD CONSTRAINT anonymous_raters_number_encounter_key UNIQUE (number, encounter);

ALTER TABLE ONLY anonymous_raters
    ADD CONSTRAINT anonymous_raters_pkey PRIMARY KEY (rating);

ALTER TABLE ONLY anonymous_ratings
    ADD CONSTRAINT anonymous_ratings_code_hash_key UNIQUE (code_hash);

ALTER TABLE ONLY anonymous_ratings
    ADD CONSTRAINT anonymous_ratings_pkey PRIMARY KEY (id);

ALTER TABLE ONLY answer_codes
    ADD CONSTRAINT answer_codes_pkey PRIMARY KEY (code_hash);

ALTER TABLE ONLY burst_checks
    ADD CONSTRAINT burst_checks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY calendar_in_force
    ADD CONSTRAINT calendar_in_force_pkey PRIMARY KEY (id);

ALTER TABLE ONLY changes
    ADD CONSTRAINT changes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY city_copy
    ADD CONSTRAINT city_copy_pkey PRIMARY KEY (edition, part);

ALTER TABLE ONLY conversions
    ADD CONSTRAINT conversions_pkey PRIMARY KEY (name);

ALTER TABLE ONLY converted_tables
    ADD CONSTRAINT converted_tables_pkey PRIMARY KEY (name);

ALTER TABLE ONLY dead_letter_listings
    ADD CONSTRAINT dead_letter_listings_pkey PRIMARY KEY (queue);

ALTER TABLE ONLY encounter_ratings
    ADD CONSTRAINT encounter_ratings_pkey PRIMARY KEY (number, encounter);

ALTER TABLE ONLY encounters
    ADD CONSTRAINT encounters_pkey PRIMARY KEY (number, sequence);

ALTER TABLE ONLY encryption_keys
    ADD CONSTRAINT encryption_keys_pkey PRIMARY KEY (kind, id);

ALTER TABLE ONLY figure_totals
    ADD CONSTRAINT figure_totals_pkey PRIMARY KEY (month, department, region, item, hall);

ALTER TABLE ONLY figures
    ADD CONSTRAINT figures_pkey PRIMARY KEY (month, department, region, item, hall, "window", channel, is_anonymous);

ALTER TABLE ONLY held_back_ratings
    ADD CONSTRAINT held_back_ratings_pkey PRIMARY KEY (code_hash);

ALTER TABLE ONLY inbox_conflicts
    ADD CONSTRAINT inbox_conflicts_pkey PRIMARY KEY (source, subject, sequence);

ALTER TABLE ONLY inbox_cursor
    ADD CONSTRAINT inbox_cursor_pkey PRIMARY KEY (source, subject);

ALTER TABLE ONLY inbox_parked
    ADD CONSTRAINT inbox_parked_pkey PRIMARY KEY (source, subject, sequence);

ALTER TABLE ONLY matter_entries
    ADD CONSTRAINT matter_entries_pkey PRIMARY KEY (matter, sequence);

ALTER TABLE ONLY matter_staff
    ADD CONSTRAINT matter_staff_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY matters
    ADD CONSTRAINT matters_pkey PRIMARY KEY (id);

ALTER TABLE ONLY messages
    ADD CONSTRAINT messages_pkey PRIMARY KEY (id);

ALTER TABLE ONLY messages
    ADD CONSTRAINT messages_request_key_key UNIQUE (request_key);

ALTER TABLE ONLY next_figures
    ADD CONSTRAINT next_figures_pkey PRIMARY KEY (month, department, region, item, hall, "window", channel);

ALTER TABLE ONLY pictures
    ADD CONSTRAINT pictures_pkey PRIMARY KEY (id);

ALTER TABLE ONLY place_batches
    ADD CONSTRAINT place_batches_pkey PRIMARY KEY (venue, last_month);

ALTER TABLE ONLY places
    ADD CONSTRAINT places_pkey PRIMARY KEY (id);

ALTER TABLE ONLY process_starts
    ADD CONSTRAINT process_starts_pkey PRIMARY KEY (process);

ALTER TABLE ONLY published_messages
    ADD CONSTRAINT published_messages_pkey PRIMARY KEY (id);

ALTER TABLE ONLY queue_dead_letters
    ADD CONSTRAINT queue_dead_letters_pkey PRIMARY KEY (queue);

ALTER TABLE ONLY queue_positions
    ADD CONSTRAINT queue_positions_pkey PRIMARY KEY (queue);

ALTER TABLE ONLY queue_requests
    ADD CONSTRAINT queue_requests_pkey PRIMARY KEY (id);

ALTER TABLE ONLY rate_limits
    ADD CONSTRAINT rate_limits_pkey PRIMARY KEY (rule, key_hash);

ALTER TABLE ONLY rated_anonymously
    ADD CONSTRAINT rated_anonymously_pkey PRIMARY KEY (mark);

ALTER TABLE ONLY rated_parts
    ADD CONSTRAINT rated_parts_pkey PRIMARY KEY (number);

ALTER TABLE ONLY rating_marks
    ADD CONSTRAINT rating_marks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY ratings
    ADD CONSTRAINT ratings_pkey PRIMARY KEY (number);

ALTER TABLE ONLY recently
    ADD CONSTRAINT recently_pkey PRIMARY KEY (key);

ALTER TABLE ONLY rectifications
    ADD CONSTRAINT rectifications_pkey PRIMARY KEY (id);

ALTER TABLE ONLY replays
    ADD CONSTRAINT replays_pkey PRIMARY KEY (id);

ALTER TABLE ONLY said_groups
    ADD CONSTRAINT said_groups_pkey PRIMARY KEY (month, department, area, about, topic);

ALTER TABLE ONLY said_months
    ADD CONSTRAINT said_months_pkey PRIMARY KEY (month);

ALTER TABLE ONLY schedule
    ADD CONSTRAINT schedule_name_key_key UNIQUE (name, key);

ALTER TABLE ONLY schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (id);

ALTER TABLE ONLY staff_posts
    ADD CONSTRAINT staff_posts_pkey PRIMARY KEY (account);

ALTER TABLE ONLY waiting_ratings
    ADD CONSTRAINT waiting_ratings_code_hash_key UNIQUE (code_hash);

ALTER TABLE ONLY waiting_ratings
    ADD CONSTRAINT waiting_ratings_encounter_key UNIQUE (encounter);

ALTER TABLE ONLY waiting_ratings
    ADD CONSTRAINT waiting_ratings_pkey PRIMARY KEY (id);

CREATE INDEX anonymous_raters_until ON anonymous_raters USING btree (until);

CREATE INDEX anonymous_ratings_attached ON anonymous_ratings USING btree (id) WHERE (NOT is_detached);

CREATE INDEX anonymous_ratings_of_department ON anonymous_ratings USING btree (department, month, id);

CREATE INDEX anonymous_ratings_of_place ON anonymous_ratings USING btree (place, month) WHERE (place IS NOT NULL);

CREATE INDEX anonymous_ratings_plain ON anonymous_ratings USING btree (id) WHERE (comment IS NOT NULL);

CREATE INDEX burst_checks_checked_at ON burst_checks USING btree (checked_at);

CREATE INDEX changes_at ON changes USING btree (at);

CREATE INDEX encounter_ratings_plain ON encounter_ratings USING btree (number, encounter) WHERE (comment IS NOT NULL);

CREATE INDEX encounters_by_time ON encounters USING brin (at, kept_at);

CREATE INDEX matter_entries_plain ON matter_entries USING btree (matter, sequence) WHERE (text IS NOT NULL);

CREATE INDEX matters_closed ON matters USING btree (kind, department, closed_at, id) WHERE (closed_at IS NOT NULL);

CREATE INDEX matters_in_hand ON matters USING btree (handler, id) WHERE ((handler IS NOT NULL) AND (closed_at IS NULL));

CREATE INDEX matters_of_asker ON matters USING btree (asker, kind, created_at, id) WHERE (asker IS NOT NULL);

CREATE INDEX matters_of_case ON matters USING btree (number) WHERE (number IS NOT NULL);

CREATE INDEX matters_open ON matters USING btree (kind, department, COALESCE(due_on, 'infinity'::date), id) WHERE (closed_at IS NULL);

CREATE INDEX matters_to_review ON matters USING btree (kind, reviewer, COALESCE(due_on, 'infinity'::date), id) WHERE ((closed_at IS NULL) AND (reviewer IS NOT NULL));

CREATE INDEX messages_merged ON messages USING btree (merged_into) WHERE (merged_into IS NOT NULL);

CREATE INDEX messages_plain ON messages USING btree (id) WHERE ((latitude IS NOT NULL) OR (longitude IS NOT NULL) OR (address IS NOT NULL) OR (competent IS NOT NULL) OR (request IS NOT NULL));

CREATE INDEX outbox_unsent ON ONLY outbox USING btree (id) WHERE ("position" IS NULL);

CREATE INDEX pictures_of_matter ON pictures USING btree (matter) WHERE (matter IS NOT NULL);

CREATE INDEX pictures_unused ON pictures USING btree (begun_at) WHERE ((begun_at IS NOT NULL) OR is_unwanted);

CREATE INDEX places_merged ON places USING btree (merged_into) WHERE (merged_into IS NOT NULL);

CREATE INDEX places_of_department ON places USING btree (department, id) WHERE (removed_at IS NULL);

CREATE INDEX published_messages_latest ON published_messages USING btree (published_at, id);

CREATE INDEX queue_requests_open ON queue_requests USING btree (requested_at) WHERE (finished_at IS NULL);

CREATE INDEX rate_limits_full ON rate_limits USING btree (full_at);

CREATE INDEX rating_marks_by_day ON rating_marks USING btree (day, id);

CREATE INDEX ratings_by_item ON ratings USING btree (department, item, score) WHERE (score IS NOT NULL);

CREATE INDEX ratings_plain ON ratings USING btree (number) WHERE (comment IS NOT NULL);

CREATE INDEX rectifications_of_opinion ON rectifications USING btree (opinion);

CREATE INDEX replays_open ON replays USING btree (requested_at) WHERE (finished_at IS NULL);

CREATE INDEX said_groups_plain ON said_groups USING btree (month, department, area, about, topic) WHERE (sentences IS NOT NULL);

CREATE INDEX schedule_calendar ON schedule USING btree (name, COALESCE((((data)::jsonb ->> 'calendar'::text))::integer, 0)) WHERE (name = ANY (ARRAY['message-limit'::text, 'rectification-limit'::text, 'message-silence'::text]));

CREATE INDEX schedule_next ON schedule USING btree (name, next_at);

CREATE INDEX schedule_overdue ON schedule USING btree (name, due_at);

CREATE INDEX waiting_ratings_burst ON waiting_ratings USING btree (place, burst) WHERE (burst IS NOT NULL);

CREATE INDEX waiting_ratings_plain ON waiting_ratings USING btree (id) WHERE (comment IS NOT NULL);

CREATE INDEX waiting_ratings_until ON waiting_ratings USING btree (until);

CREATE TRIGGER outbox_inserted AFTER INSERT ON outbox FOR EACH STATEMENT EXECUTE FUNCTION notify_outbox();

CREATE TRIGGER total_deleted AFTER DELETE ON figures REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION update_figure_totals();

CREATE TRIGGER total_inserted AFTER INSERT ON figures REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_figure_totals();

CREATE TRIGGER total_updated AFTER UPDATE ON figures REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_figure_totals();

ALTER TABLE ONLY anonymous_raters
    ADD CONSTRAINT anonymous_raters_rating_fkey FOREIGN KEY (rating) REFERENCES anonymous_ratings(id) ON DELETE CASCADE;

ALTER TABLE ONLY anonymous_ratings
    ADD CONSTRAINT anonymous_ratings_place_fkey FOREIGN KEY (place) REFERENCES places(id);

ALTER TABLE ONLY encounter_ratings
    ADD CONSTRAINT encounter_ratings_number_encounter_fkey FOREIGN KEY (number, encounter) REFERENCES encounters(number, sequence);

ALTER TABLE ONLY matter_entries
    ADD CONSTRAINT matter_entries_matter_fkey FOREIGN KEY (matter) REFERENCES matters(id) ON DELETE CASCADE;

ALTER TABLE ONLY messages
    ADD CONSTRAINT messages_id_fkey FOREIGN KEY (id) REFERENCES matters(id) ON DELETE CASCADE;

ALTER TABLE ONLY messages
    ADD CONSTRAINT messages_merged_into_fkey FOREIGN KEY (merged_into) REFERENCES messages(id);

ALTER TABLE ONLY place_batches
    ADD CONSTRAINT place_batches_venue_fkey FOREIGN KEY (venue) REFERENCES places(id);

ALTER TABLE ONLY places
    ADD CONSTRAINT places_merged_into_fkey FOREIGN KEY (merged_into) REFERENCES places(id);

ALTER TABLE ONLY published_messages
    ADD CONSTRAINT published_messages_id_fkey FOREIGN KEY (id) REFERENCES messages(id) ON DELETE CASCADE;

ALTER TABLE ONLY rectifications
    ADD CONSTRAINT rectifications_id_fkey FOREIGN KEY (id) REFERENCES matters(id) ON DELETE CASCADE;

ALTER TABLE ONLY said_groups
    ADD CONSTRAINT said_groups_month_fkey FOREIGN KEY (month) REFERENCES said_months(month) ON DELETE CASCADE;

ALTER TABLE ONLY waiting_ratings
    ADD CONSTRAINT waiting_ratings_place_fkey FOREIGN KEY (place) REFERENCES places(id);
