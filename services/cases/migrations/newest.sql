SET LOCAL check_function_bodies = false;

CREATE FUNCTION code_in_part(case_number text, code text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
        DECLARE
            stem text := split_part(code, '--', 1);
            codes jsonb := (
                SELECT p.documents FROM cases c JOIN joint_parts p USING (joint, item) WHERE c.number = case_number
            );
        BEGIN
            RETURN coalesce(
                (SELECT min(key) FROM jsonb_each_text(codes) WHERE value = stem) || substr(code, length(stem) + 1),
                CASE WHEN codes ? stem THEN '-' || code ELSE code END
            );
        END
        $$;

CREATE FUNCTION count_anew() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
            UPDATE counted_answers SET made_by = '', hashes = '{}' WHERE number = NEW.number;
            RETURN NULL;
        END $$;

CREATE FUNCTION date_handovers(in_force jsonb, at timestamp with time zone) RETURNS void
    LANGUAGE sql
    AS $$
            UPDATE handover_periods SET until = at WHERE until IS NULL
                AND jsonb_build_array(department, region, item, successor)
                    NOT IN (SELECT jsonb_array_elements(in_force));
            INSERT INTO handover_periods (department, region, item, successor, since)
            SELECT value ->> 0, value ->> 1, value ->> 2, value ->> 3, at FROM jsonb_array_elements(in_force)
            EXCEPT SELECT department, region, item, successor, at FROM handover_periods WHERE until IS NULL;
        $$;

CREATE FUNCTION drop_partner_delivery() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
            IF NEW.subscription IN (SELECT id FROM subscriptions WHERE owner IN (SELECT partner FROM filing_agreements)) THEN
                RETURN NULL;
            END IF;
            RETURN NEW;
        END $$;

CREATE FUNCTION has_plain_text(note text, details jsonb) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE COST 1000
    AS $_$ BEGIN
        RETURN (
            note NOT IN ('', '[encrypted]')
            OR details ->> 'tracking' NOT IN ('', '[encrypted]')
            OR details ->> 'former_step' NOT IN ('', '[encrypted]')
            OR details #>> '{appointment,place}' NOT IN ('', '[encrypted]')
            OR details #>> '{appointment,who}' NOT IN ('', '[encrypted]')
            OR details @? '$.missing[*].text ? (@ != null && @ != "" && @ != "[encrypted]" && @ != "收款账户")'
        ) IS TRUE;
    END $_$;

CREATE FUNCTION last_day_of_case(text) RETURNS date
    LANGUAGE plpgsql STABLE PARALLEL SAFE
    AS $_$
    BEGIN
        RETURN (SELECT valid_until FROM results WHERE number = $1 AND status = 'valid');
    END $_$;

CREATE FUNCTION look_at_seal() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        UPDATE result_seals SET tries = 0,
            next_at = CASE
                WHEN next_at IS NULL OR sha256 IS NOT NULL THEN now()
                WHEN asked_at IS NULL THEN next_at
                ELSE least(next_at, now() + interval '3 minutes')
            END,
            due_since = CASE WHEN next_at IS NOT NULL AND asked_at IS NULL THEN due_since ELSE now() END
        WHERE result = NEW.id;
        RETURN NULL;
    END $$;

CREATE FUNCTION mask_details(details jsonb) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $_$
    DECLARE
        path text[];
    BEGIN
        FOR path IN
            VALUES (ARRAY['tracking']), ('{former_step}'), ('{appointment,place}'), ('{appointment,who}')
            UNION ALL SELECT ARRAY['missing', CAST(place - 1 AS text), 'text']
            FROM jsonb_path_query(details, '$.missing[*]') WITH ORDINALITY AS missing (thing, place)
            WHERE thing ->> 'text' <> '收款账户'
        LOOP
            IF details #>> path <> '' THEN
                details := jsonb_set(details, path, '"[encrypted]"');
            END IF;
        END LOOP;
        RETURN details;
    END $_$;

CREATE FUNCTION mask_text(typed text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT CASE WHEN typed <> '' THEN '[encrypted]' ELSE typed END $$;

CREATE FUNCTION next_case_number(day date) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
    body text := to_char(day, 'YYYYMMDD') || lpad(nextval('case_serial')::text, 9, '0');
    total integer := 0;
    digit integer;
BEGIN
    FOR place IN 1..length(body) LOOP
        digit := substr(body, place, 1)::integer;
        IF (length(body) - place) % 2 = 0 THEN
            digit := digit * 2 - CASE WHEN digit > 4 THEN 9 ELSE 0 END;
        END IF;
        total := total + digit;
    END LOOP;
    RETURN body || ((10 - total % 10) % 10)::text;
END $$;

CREATE FUNCTION note_agent() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
                UPDATE cases SET agents = concat_ws(' ', agents, NEW.actor_subject) WHERE number = NEW.number
                    AND NEW.actor_subject <> ALL (string_to_array(coalesce(agents, ''), ' '));
                RETURN NULL;
            END $$;

CREATE FUNCTION note_handovers() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN PERFORM date_handovers((SELECT jsonb_agg(jsonb_build_array(department, region, item, successor)) FROM successors), now()); RETURN NULL; END $$;

CREATE FUNCTION notify_outbox() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN PERFORM pg_notify('outbox', ''); RETURN NULL; END $$;

CREATE FUNCTION record_case_file_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
            IF TG_TABLE_NAME = 'result_seals' THEN
                INSERT INTO case_file_changes SELECT number, now() FROM results WHERE id = NEW.result;
            ELSE
                INSERT INTO case_file_changes SELECT number, now() FROM cases
                WHERE number = NEW.number AND status IN ('not_accepted', 'withdrawn', 'lapsed', 'closed');
            END IF;
            RETURN NULL;
        END $$;

CREATE FUNCTION refuse_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    DECLARE
        masked record := OLD;
    BEGIN
        masked.note := mask_text(OLD.note);
        masked.details := mask_details(OLD.details);
        IF TG_OP = 'UPDATE' AND NEW IS NOT DISTINCT FROM masked
            AND EXISTS (SELECT FROM case_texts WHERE key = 'entry ' || OLD.number || ' ' || OLD.sequence)
        THEN
            RETURN NEW;
        END IF;
        RAISE EXCEPTION 'the case history is append-only';
    END $$;

CREATE FUNCTION refuse_change_of_item() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN RAISE EXCEPTION 'a version of an item stays as it was published'; END $$;

CREATE FUNCTION reindex_holder() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
            UPDATE case_holders SET made_by = '' WHERE number = NEW.number;
            RETURN NULL;
        END $$;

CREATE FUNCTION result_state_of_case(text) RETURNS text
    LANGUAGE plpgsql STABLE PARALLEL SAFE
    AS $_$
    DECLARE
        newest record;
    BEGIN
        SELECT status, end_reason, holder, paper, valid_until INTO newest
        FROM results WHERE number = $1 ORDER BY serial DESC LIMIT 1;
        IF newest.status = 'superseded' THEN
            RETURN 'replaced';
        ELSIF newest.status = 'revoked' THEN
            RETURN CASE newest.end_reason WHEN 'at-request' THEN 'cancelled' ELSE 'revoked' END;
        ELSIF newest.valid_until IS NULL THEN
            RETURN NULL;
        END IF;
        RETURN (
            SELECT 'renewing' FROM cases JOIN results AS held ON held.number = split_part(cases.held_licence, '-', 1)
            WHERE cases.applicant = newest.holder AND cases.held_licence IS NOT NULL AND cases.decision IS NULL
                AND cases.status IN
                    ('submitted', 'accepted', 'provisionally_accepted', 'correction_requested', 'suspended')
                AND held.paper = newest.paper AND held.valid_until = newest.valid_until
                AND (held.number = $1 OR held.status = 'superseded')
            LIMIT 1
        );
    END $_$;

CREATE FUNCTION signing_revision_of(text) RETURNS text
    LANGUAGE plpgsql STABLE PARALLEL SAFE
    AS $_$
        BEGIN
            RETURN (
                SELECT revision FROM signing_rules
                WHERE EXISTS (SELECT FROM signing_rules WHERE department = $1)
                    OR EXISTS (SELECT FROM successors WHERE $1 IN (department, successor))
                ORDER BY serial DESC LIMIT 1
            );
        END $_$;

CREATE FUNCTION township_of_case(text) RETURNS text
    LANGUAGE sql STABLE COST 1 PARALLEL SAFE
    AS $_$ SELECT left(region, 9) FROM cases WHERE number = $1 AND is_for_township AND length(region) > 6 $_$;

CREATE FUNCTION update_decision_totals() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
                CASE TG_OP
                    WHEN 'INSERT' THEN 
            INSERT INTO decision_totals AS known (department, month, region, days, kept, count)
            SELECT coalesce(department, ''), month, region, days, kept, sum(count)
            FROM (SELECT department, region, days, kept, month AS month, 1 * count AS count FROM added) AS changes
            GROUP BY month, region, days, kept, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, days, kept
            ON CONFLICT (department, month, region, days, kept) DO UPDATE SET count = known.count + excluded.count
        ;
                    WHEN 'UPDATE' THEN 
            INSERT INTO decision_totals AS known (department, month, region, days, kept, count)
            SELECT coalesce(department, ''), month, region, days, kept, sum(count)
            FROM (SELECT department, region, days, kept, month AS month, 1 * count AS count FROM added UNION ALL SELECT department, region, days, kept, month AS month, -1 * count AS count FROM removed) AS changes
            GROUP BY month, region, days, kept, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, days, kept
            ON CONFLICT (department, month, region, days, kept) DO UPDATE SET count = known.count + excluded.count
        ;
                    ELSE 
            INSERT INTO decision_totals AS known (department, month, region, days, kept, count)
            SELECT coalesce(department, ''), month, region, days, kept, sum(count)
            FROM (SELECT department, region, days, kept, month AS month, -1 * count AS count FROM removed) AS changes
            GROUP BY month, region, days, kept, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, days, kept
            ON CONFLICT (department, month, region, days, kept) DO UPDATE SET count = known.count + excluded.count
        ;
                END CASE;
                RETURN NULL;
            END $$;

CREATE FUNCTION update_document_totals() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
                CASE TG_OP
                    WHEN 'INSERT' THEN 
            INSERT INTO document_totals AS known (department, month, region, outcome, count)
            SELECT coalesce(department, ''), month, region, outcome, sum(count)
            FROM (SELECT department, region, outcome, month AS month, 1 * count AS count FROM added) AS changes
            GROUP BY month, region, outcome, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, outcome
            ON CONFLICT (department, month, region, outcome) DO UPDATE SET count = known.count + excluded.count
        ;
                    WHEN 'UPDATE' THEN 
            INSERT INTO document_totals AS known (department, month, region, outcome, count)
            SELECT coalesce(department, ''), month, region, outcome, sum(count)
            FROM (SELECT department, region, outcome, month AS month, 1 * count AS count FROM added UNION ALL SELECT department, region, outcome, month AS month, -1 * count AS count FROM removed) AS changes
            GROUP BY month, region, outcome, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, outcome
            ON CONFLICT (department, month, region, outcome) DO UPDATE SET count = known.count + excluded.count
        ;
                    ELSE 
            INSERT INTO document_totals AS known (department, month, region, outcome, count)
            SELECT coalesce(department, ''), month, region, outcome, sum(count)
            FROM (SELECT department, region, outcome, month AS month, -1 * count AS count FROM removed) AS changes
            GROUP BY month, region, outcome, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, outcome
            ON CONFLICT (department, month, region, outcome) DO UPDATE SET count = known.count + excluded.count
        ;
                END CASE;
                RETURN NULL;
            END $$;

CREATE FUNCTION update_event_totals() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
                CASE TG_OP
                    WHEN 'INSERT' THEN 
            INSERT INTO event_totals AS known (department, month, region, event, channel, count)
            SELECT coalesce(department, ''), month, region, event, channel, sum(count)
            FROM (SELECT department, region, event, channel, month AS month, 1 * count AS count FROM added) AS changes
            GROUP BY month, region, event, channel, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, event, channel
            ON CONFLICT (department, month, region, event, channel) DO UPDATE SET count = known.count + excluded.count
        ;
                    WHEN 'UPDATE' THEN 
            INSERT INTO event_totals AS known (department, month, region, event, channel, count)
            SELECT coalesce(department, ''), month, region, event, channel, sum(count)
            FROM (SELECT department, region, event, channel, month AS month, 1 * count AS count FROM added UNION ALL SELECT department, region, event, channel, month AS month, -1 * count AS count FROM removed) AS changes
            GROUP BY month, region, event, channel, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, event, channel
            ON CONFLICT (department, month, region, event, channel) DO UPDATE SET count = known.count + excluded.count
        ;
                    ELSE 
            INSERT INTO event_totals AS known (department, month, region, event, channel, count)
            SELECT coalesce(department, ''), month, region, event, channel, sum(count)
            FROM (SELECT department, region, event, channel, month AS month, -1 * count AS count FROM removed) AS changes
            GROUP BY month, region, event, channel, ROLLUP (department)
            HAVING sum(count) <> 0
            ORDER BY 1, month, region, event, channel
            ON CONFLICT (department, month, region, event, channel) DO UPDATE SET count = known.count + excluded.count
        ;
                END CASE;
                RETURN NULL;
            END $$;

CREATE FUNCTION update_external_totals() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
                CASE TG_OP
                    WHEN 'INSERT' THEN 
            INSERT INTO external_totals AS known (department, month, region, count)
            SELECT coalesce(department, ''), month, region, sum(count)
            FROM (SELECT department, region, CAST(date_trunc('month', submitted_at AT TIME ZONE 'Asia/Shanghai') AS date) AS month, 1 * 1 AS count FROM added) AS changes
            GROUP BY month, region, department
            HAVING sum(count) <> 0
            ORDER BY 1, month, region
            ON CONFLICT (department, month, region) DO UPDATE SET count = known.count + excluded.count
        ;
                    WHEN 'UPDATE' THEN 
            INSERT INTO external_totals AS known (department, month, region, count)
            SELECT coalesce(department, ''), month, region, sum(count)
            FROM (SELECT department, region, CAST(date_trunc('month', submitted_at AT TIME ZONE 'Asia/Shanghai') AS date) AS month, 1 * 1 AS count FROM added UNION ALL SELECT department, region, CAST(date_trunc('month', submitted_at AT TIME ZONE 'Asia/Shanghai') AS date) AS month, -1 * 1 AS count FROM removed) AS changes
            GROUP BY month, region, department
            HAVING sum(count) <> 0
            ORDER BY 1, month, region
            ON CONFLICT (department, month, region) DO UPDATE SET count = known.count + excluded.count
        ;
                    ELSE 
            INSERT INTO external_totals AS known (department, month, region, count)
            SELECT coalesce(department, ''), month, region, sum(count)
            FROM (SELECT department, region, CAST(date_trunc('month', submitted_at AT TIME ZONE 'Asia/Shanghai') AS date) AS month, -1 * 1 AS count FROM removed) AS changes
            GROUP BY month, region, department
            HAVING sum(count) <> 0
            ORDER BY 1, month, region
            ON CONFLICT (department, month, region) DO UPDATE SET count = known.count + excluded.count
        ;
                END CASE;
                RETURN NULL;
            END $$;

CREATE FUNCTION wake() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN PERFORM pg_notify(TG_TABLE_NAME, ''); RETURN NULL; END $$;

CREATE TABLE abandoned_seals (
    id uuid NOT NULL,
    identifier text,
    reason text NOT NULL,
    withdrawn_at timestamp with time zone NOT NULL,
    next_at timestamp with time zone NOT NULL
);

CREATE TABLE absent_documents (
    id uuid NOT NULL,
    draft uuid,
    number text,
    document text NOT NULL,
    reason bytea NOT NULL
);

CREATE TABLE account_differences (
    number text NOT NULL,
    item text NOT NULL,
    fields text[] NOT NULL
);

CREATE TABLE agreements (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    grantee text NOT NULL,
    reference text NOT NULL,
    filter jsonb NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    made_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone
);

CREATE TABLE alembic_version (
    version_num character varying(32) NOT NULL
);

CREATE TABLE attachments (
    id uuid NOT NULL,
    applicant text NOT NULL,
    draft uuid,
    number text,
    document text NOT NULL,
    name bytea NOT NULL,
    length bigint NOT NULL,
    received bigint DEFAULT 0 NOT NULL,
    parts jsonb DEFAULT '[]'::jsonb NOT NULL,
    status text DEFAULT 'uploading'::text NOT NULL,
    fault text,
    media_type text,
    sha256 bytea,
    channel text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    checking_until timestamp with time zone,
    joint text,
    metadata bytea,
    answers integer,
    added_by text,
    sent_with text,
    uploaded_by text,
    is_private boolean DEFAULT false NOT NULL,
    is_swept boolean DEFAULT false NOT NULL,
    is_reused boolean DEFAULT false NOT NULL,
    is_imported boolean DEFAULT false NOT NULL,
    CONSTRAINT attachments_check CHECK ((received <= length)),
    CONSTRAINT attachments_check1 CHECK (((draft IS NULL) OR (number IS NULL))),
    CONSTRAINT attachments_length_check CHECK ((length >= 0)),
    CONSTRAINT attachments_status_check CHECK ((status = ANY (ARRAY['uploading'::text, 'received'::text, 'clean'::text, 'refused'::text, 'abandoned'::text])))
);

CREATE TABLE automatic_stops (
    item text NOT NULL
);

CREATE TABLE blank_forms (
    id uuid NOT NULL,
    item text NOT NULL,
    document text NOT NULL,
    kind text NOT NULL,
    name text NOT NULL,
    added_by text NOT NULL,
    part text,
    length integer,
    media_type text,
    sha256 text,
    discard_at timestamp with time zone,
    copy_of uuid
);

CREATE TABLE calendar_in_force (
    id boolean DEFAULT true NOT NULL,
    revision integer NOT NULL,
    digest text NOT NULL,
    CONSTRAINT calendar_in_force_id_check CHECK (id)
);

CREATE TABLE case_addresses (
    number text NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE case_figures (
    department text NOT NULL,
    month date NOT NULL,
    item text NOT NULL,
    channel text NOT NULL,
    event text NOT NULL,
    days smallint NOT NULL,
    kept smallint NOT NULL,
    count bigint NOT NULL
);

CREATE TABLE case_figures_counted (
    id boolean DEFAULT true NOT NULL,
    "position" bigint NOT NULL,
    CONSTRAINT case_figures_counted_id_check CHECK (id)
);

CREATE TABLE case_file_changes (
    number text NOT NULL,
    at timestamp with time zone NOT NULL
);

CREATE TABLE case_filers (
    number text NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE case_form_versions (
    id uuid NOT NULL,
    number text,
    sequence integer,
    part_entry bigint,
    content bytea NOT NULL,
    CONSTRAINT case_form_versions_check CHECK ((((number IS NULL) = (sequence IS NULL)) AND ((number IS NULL) <> (part_entry IS NULL))))
);

CREATE TABLE case_forms (
    id uuid NOT NULL,
    key text NOT NULL,
    content bytea,
    request bytea
);

CREATE TABLE case_history (
    number text NOT NULL,
    sequence integer NOT NULL,
    at timestamp with time zone NOT NULL,
    event text NOT NULL,
    channel text NOT NULL,
    actor text NOT NULL,
    actor_subject text NOT NULL,
    note text,
    details jsonb,
    hall text,
    responsible text
);

CREATE TABLE case_holders (
    number text NOT NULL,
    made_by text NOT NULL,
    hashes text[] NOT NULL
);

CREATE TABLE case_notes (
    id bigint NOT NULL,
    number text NOT NULL,
    at timestamp with time zone NOT NULL,
    author text NOT NULL,
    role text NOT NULL,
    department text,
    text text NOT NULL,
    words text[],
    hashed_with text
);

ALTER TABLE case_notes ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME case_notes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE case_notices (
    id uuid NOT NULL,
    number text NOT NULL,
    sequence integer NOT NULL,
    content bytea NOT NULL,
    code_hash bytea
);

CREATE TABLE case_references (
    owner text NOT NULL,
    reference text NOT NULL,
    found_by text NOT NULL,
    number text NOT NULL,
    added_at timestamp with time zone NOT NULL
);

CREATE TABLE case_reservations (
    number text NOT NULL,
    sequence integer NOT NULL,
    officer text NOT NULL,
    until timestamp with time zone NOT NULL
);

CREATE SEQUENCE case_serial
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    MAXVALUE 999999999
    CACHE 1;

CREATE TABLE case_staff (
    subject text NOT NULL,
    department text NOT NULL,
    seen_at timestamp with time zone NOT NULL,
    name text,
    area text DEFAULT ''::text NOT NULL,
    is_system boolean DEFAULT false NOT NULL,
    username text,
    represents text DEFAULT ''::text NOT NULL,
    township text
);

CREATE TABLE case_texts (
    key text NOT NULL,
    number text NOT NULL,
    content bytea
);

CREATE TABLE cases (
    number text NOT NULL,
    item text NOT NULL,
    item_version integer NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    kind text NOT NULL,
    applicant text NOT NULL,
    channel text NOT NULL,
    submitted_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    status text NOT NULL,
    status_before_correction text,
    decision text,
    sequence integer NOT NULL,
    form jsonb,
    idempotency_key text,
    request_digest bytea DEFAULT '\x'::bytea NOT NULL,
    step text,
    handler text,
    assignee text,
    asked_at timestamp with time zone,
    answer_by date,
    delivered_by text,
    reopened_at timestamp with time zone,
    clock_from date,
    promised_left integer,
    statutory_left integer,
    due_on date,
    statutory_due_on date,
    due_stage smallint DEFAULT 0 NOT NULL,
    is_beyond_statute boolean DEFAULT false NOT NULL,
    is_due_tentative boolean DEFAULT false NOT NULL,
    joint text,
    filed_hall text,
    papers text,
    answer_from date,
    answer_days integer,
    language text,
    system text,
    partner text,
    advisers text,
    appointment_on date,
    reach text,
    agents text,
    is_identified boolean DEFAULT false NOT NULL,
    step_sequence integer,
    step_ends_from date,
    barred_officer text,
    question text,
    stated_code text,
    stated_company text,
    joint_item text,
    call_task text,
    collection text,
    is_for_township boolean DEFAULT false NOT NULL,
    is_automatic boolean DEFAULT false NOT NULL,
    referral_reasons text,
    origins jsonb,
    for_whom bytea,
    held_licence text,
    form_revision integer DEFAULT 0 NOT NULL,
    begun_from text,
    promised_extension integer DEFAULT 0 NOT NULL,
    statutory_extension integer DEFAULT 0 NOT NULL,
    is_by_representative boolean DEFAULT false NOT NULL,
    held_until date,
    signing_floor integer DEFAULT 1 NOT NULL,
    is_proposed boolean DEFAULT false NOT NULL,
    has_paper boolean DEFAULT false NOT NULL,
    CONSTRAINT cases_applicant_check CHECK ((applicant <> ''::text)),
    CONSTRAINT cases_check CHECK (((status = 'correction_requested'::text) = (status_before_correction IS NOT NULL))),
    CONSTRAINT cases_check1 CHECK (((status = 'closed'::text) = (decision IS NOT NULL))),
    CONSTRAINT cases_decision_check CHECK ((decision = ANY (ARRAY['approved'::text, 'refused'::text]))),
    CONSTRAINT cases_sequence_check CHECK ((sequence > 0)),
    CONSTRAINT cases_status_check CHECK ((status = ANY (ARRAY['submitted'::text, 'accepted'::text, 'provisionally_accepted'::text, 'correction_requested'::text, 'suspended'::text, 'not_accepted'::text, 'withdrawn'::text, 'lapsed'::text, 'closed'::text])))
);

CREATE TABLE catalogue_revision (
    id boolean DEFAULT true NOT NULL,
    revision bigint NOT NULL,
    CONSTRAINT catalogue_revision_id_check CHECK (id)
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

CREATE TABLE checked_forms (
    id text NOT NULL,
    form json NOT NULL,
    proposal json NOT NULL,
    questions integer NOT NULL
);

CREATE TABLE city_announcement (
    id boolean DEFAULT true NOT NULL,
    edition bigint NOT NULL,
    revision bigint NOT NULL,
    digest text NOT NULL,
    announced_at timestamp with time zone NOT NULL,
    CONSTRAINT city_announcement_id_check CHECK (id)
);

CREATE TABLE city_pictures (
    digest text NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE city_versions (
    revision integer NOT NULL,
    directory jsonb,
    is_declared boolean NOT NULL,
    undeclared_halls text[] NOT NULL,
    site jsonb NOT NULL,
    saved_at timestamp with time zone NOT NULL,
    saved_by text NOT NULL,
    verified_identity text
);

CREATE TABLE clerk_enquiries (
    day date NOT NULL,
    clerk text NOT NULL,
    hall text,
    enquiries integer NOT NULL
);

CREATE TABLE closed_account_cases (
    number text NOT NULL,
    account text NOT NULL
);

CREATE TABLE companies (
    account text NOT NULL,
    credit_code text NOT NULL,
    name text NOT NULL,
    former_names text[] DEFAULT '{}'::text[] NOT NULL,
    address text NOT NULL,
    is_deregistered boolean NOT NULL,
    members text[] NOT NULL,
    version integer NOT NULL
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

CREATE TABLE counted_answers (
    number text NOT NULL,
    made_by text NOT NULL,
    hashes text[] NOT NULL
);

CREATE TABLE counters (
    hall text NOT NULL,
    day date NOT NULL,
    number integer NOT NULL,
    clerk text NOT NULL,
    lines text[] NOT NULL,
    ticket uuid,
    state text DEFAULT 'open'::text NOT NULL,
    active_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE counting_position (
    id boolean DEFAULT true NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    carried_month date DEFAULT '-infinity'::date NOT NULL,
    carried_position bigint DEFAULT 0 NOT NULL,
    CONSTRAINT counting_position_id_check CHECK (id)
);

CREATE TABLE dead_letter_listings (
    queue text NOT NULL,
    requested_at timestamp with time zone,
    listed_at timestamp with time zone,
    total bigint DEFAULT 0 NOT NULL,
    letters jsonb DEFAULT '[]'::jsonb NOT NULL
);

CREATE TABLE decision_counts (
    department text NOT NULL,
    month date NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    days smallint NOT NULL,
    kept smallint NOT NULL,
    count integer NOT NULL
);

CREATE TABLE decision_grounds (
    result uuid NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE decision_totals (
    department text NOT NULL,
    month date NOT NULL,
    region text NOT NULL,
    days smallint NOT NULL,
    kept smallint NOT NULL,
    count integer NOT NULL
);

CREATE TABLE declaration_checks (
    number text NOT NULL,
    applicant text NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    due_on date NOT NULL,
    outcome text,
    checked_at timestamp with time zone,
    checked_by text,
    CONSTRAINT declaration_checks_check CHECK ((((outcome IS NULL) = (checked_at IS NULL)) AND ((outcome IS NULL) = (checked_by IS NULL)))),
    CONSTRAINT declaration_checks_outcome_check CHECK ((outcome = ANY (ARRAY['confirmed'::text, 'untrue'::text])))
);

CREATE TABLE declarations (
    number text NOT NULL,
    document text NOT NULL,
    words smallint NOT NULL,
    declared_at timestamp with time zone NOT NULL,
    declared_by text NOT NULL,
    role text NOT NULL,
    channel text NOT NULL,
    hall text,
    demanded_at timestamp with time zone
);

CREATE TABLE declined_offers (
    subject text NOT NULL,
    item text NOT NULL,
    declined_at timestamp with time zone NOT NULL
);

CREATE TABLE document_figures (
    month date NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    document text NOT NULL,
    outcome text NOT NULL,
    count integer NOT NULL
);

CREATE TABLE document_figures_counted (
    id boolean NOT NULL,
    "position" bigint NOT NULL,
    CONSTRAINT document_figures_counted_id_check CHECK (id)
);

CREATE TABLE document_links (
    name text NOT NULL,
    item text NOT NULL,
    types text[] NOT NULL,
    holder text NOT NULL,
    confirmed_by text NOT NULL,
    confirmed_at timestamp with time zone NOT NULL,
    own_in text[] DEFAULT '{}'::text[] NOT NULL,
    parts jsonb DEFAULT '[]'::jsonb NOT NULL
);

CREATE TABLE document_outcomes (
    number text NOT NULL,
    month date NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    document text NOT NULL,
    outcome text NOT NULL
);

CREATE TABLE document_totals (
    department text NOT NULL,
    month date NOT NULL,
    region text NOT NULL,
    outcome text NOT NULL,
    count integer NOT NULL
);

CREATE TABLE document_type_sources (
    type text NOT NULL,
    national_code text,
    department text
);

CREATE TABLE document_types (
    code text NOT NULL,
    name jsonb NOT NULL,
    held_by text,
    CONSTRAINT document_types_held_by_check CHECK ((held_by = ANY (ARRAY['person'::text, 'company'::text, 'either'::text])))
);

CREATE TABLE draft_handovers (
    draft uuid NOT NULL,
    applicant text NOT NULL,
    token_hash bytea NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE drafts (
    id uuid NOT NULL,
    applicant text NOT NULL,
    item text NOT NULL,
    item_version integer NOT NULL,
    revision integer NOT NULL,
    channel text NOT NULL,
    content bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL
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

CREATE TABLE erasures (
    id uuid NOT NULL,
    number text NOT NULL,
    target text NOT NULL,
    place jsonb NOT NULL,
    reason text NOT NULL,
    status text NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    asked_by text,
    decided_at timestamp with time zone,
    decided_by text,
    erased_at timestamp with time zone,
    sent_with text,
    CONSTRAINT erasures_take_two CHECK (((status <> ALL (ARRAY['agreed'::text, 'erased'::text])) OR ((asked_by <> decided_by) IS TRUE)))
);

CREATE TABLE event_counts (
    department text NOT NULL,
    month date NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    channel text NOT NULL,
    event text NOT NULL,
    count integer NOT NULL
);

CREATE TABLE event_totals (
    department text NOT NULL,
    month date NOT NULL,
    region text NOT NULL,
    event text NOT NULL,
    channel text NOT NULL,
    count integer NOT NULL
);

CREATE TABLE evidence (
    id uuid NOT NULL,
    number text,
    document text NOT NULL,
    paper text NOT NULL,
    source_kind text NOT NULL,
    source text NOT NULL,
    applicant text NOT NULL,
    item text NOT NULL,
    status text NOT NULL,
    sequence integer NOT NULL,
    asks smallint NOT NULL,
    consented_at timestamp with time zone,
    consented_until timestamp with time zone,
    asked_at timestamp with time zone,
    due_at timestamp with time zone,
    answered_at timestamp with time zone,
    valid_until date,
    origin text,
    origin_id text,
    was_late boolean NOT NULL,
    content bytea,
    draft uuid,
    asks_before smallint DEFAULT 0 NOT NULL,
    is_instant boolean DEFAULT false NOT NULL,
    objection bytea,
    CONSTRAINT evidence_check CHECK (((status <> ALL (ARRAY['asked'::text, 'overdue'::text])) OR (due_at IS NOT NULL))),
    CONSTRAINT evidence_origin_check CHECK ((origin = ANY (ARRAY['certificate'::text, 'evidence'::text, 'joint'::text]))),
    CONSTRAINT evidence_owner CHECK (((num_nonnulls(number, draft) = 1) OR ((num_nonnulls(number, draft) = 0) AND (status = 'ended'::text) AND (content IS NULL)))),
    CONSTRAINT evidence_source_kind_check CHECK ((source_kind = ANY (ARRAY['department'::text, 'organisation'::text]))),
    CONSTRAINT evidence_status_check CHECK ((status = ANY (ARRAY['wanted'::text, 'asked'::text, 'provided'::text, 'used'::text, 'declined'::text, 'not-found'::text, 'needs-citizen'::text, 'overdue'::text, 'ended'::text])))
);

CREATE TABLE evidence_checks (
    id uuid NOT NULL,
    evidence uuid NOT NULL,
    compared_at timestamp with time zone NOT NULL,
    outcomes jsonb NOT NULL,
    reason bytea
);

CREATE TABLE evidence_consents (
    id uuid NOT NULL,
    evidence uuid NOT NULL,
    applicant text NOT NULL,
    given_by text NOT NULL,
    channel text NOT NULL,
    given_at timestamp with time zone NOT NULL,
    until timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    end_reason text,
    is_for_all boolean DEFAULT false NOT NULL,
    CONSTRAINT evidence_consents_check CHECK (((ended_at IS NULL) = (end_reason IS NULL))),
    CONSTRAINT evidence_consents_end_reason_check CHECK ((end_reason = ANY (ARRAY['withdrawn'::text, 'asked-anew'::text, 'case-ended'::text, 'draft-ended'::text, 'answers-changed'::text])))
);

CREATE TABLE evidence_to_recheck (
    number text NOT NULL,
    doubted_at timestamp with time zone,
    sequence integer
);

CREATE TABLE external_cases (
    number text NOT NULL,
    key bytea NOT NULL,
    client text NOT NULL,
    applicant text NOT NULL,
    sub_hash bytea NOT NULL,
    item text NOT NULL,
    site jsonb NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    kind text NOT NULL,
    version bigint NOT NULL,
    status text NOT NULL,
    decision text,
    steps jsonb NOT NULL,
    is_notified boolean NOT NULL,
    is_rated boolean NOT NULL,
    submitted_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    closed_at timestamp with time zone,
    has_rectification boolean NOT NULL,
    reviewer text,
    sequence integer NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE external_totals (
    department text NOT NULL,
    month date NOT NULL,
    region text NOT NULL,
    count integer NOT NULL
);

CREATE TABLE fairness_counted (
    id boolean DEFAULT true NOT NULL,
    "position" bigint NOT NULL,
    CONSTRAINT fairness_counted_id_check CHECK (id)
);

CREATE TABLE fairness_figures (
    department text NOT NULL,
    month date NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    trait text NOT NULL,
    value text NOT NULL,
    decided bigint NOT NULL,
    corrected bigint NOT NULL,
    refused bigint NOT NULL,
    at_counter bigint NOT NULL,
    days bigint NOT NULL
);

CREATE TABLE filing_agreements (
    partner text NOT NULL,
    reference text NOT NULL,
    name jsonb NOT NULL,
    items text[] NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    made_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone
);

CREATE TABLE finding_figures (
    department text NOT NULL,
    month date NOT NULL,
    kind text NOT NULL,
    item text NOT NULL,
    what text NOT NULL,
    region text NOT NULL,
    version integer NOT NULL,
    days smallint NOT NULL,
    has_ended boolean NOT NULL,
    count integer NOT NULL
);

CREATE TABLE findings (
    number text NOT NULL,
    kind text NOT NULL,
    what text NOT NULL,
    month date NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    version integer NOT NULL,
    days smallint NOT NULL,
    has_ended boolean NOT NULL
);

CREATE TABLE findings_counted (
    id boolean DEFAULT true NOT NULL,
    "position" bigint NOT NULL,
    older text NOT NULL,
    CONSTRAINT findings_counted_id_check CHECK (id)
);

CREATE TABLE finished_releases (
    version text NOT NULL,
    finished_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE form_confirmations (
    id uuid NOT NULL,
    number text NOT NULL,
    document text NOT NULL,
    sequence integer NOT NULL,
    at timestamp with time zone NOT NULL,
    is_current boolean NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE form_drafts (
    department text NOT NULL,
    file text NOT NULL,
    revision integer NOT NULL,
    status text NOT NULL,
    proposal json,
    previous json,
    unreadable text NOT NULL,
    questions integer NOT NULL,
    doubts integer NOT NULL,
    authors text[] NOT NULL,
    review json NOT NULL
);

CREATE TABLE form_layouts (
    sha256 text NOT NULL,
    layout json NOT NULL
);

CREATE TABLE form_links (
    item text NOT NULL,
    document text NOT NULL,
    file_name text NOT NULL,
    file text NOT NULL,
    form text NOT NULL,
    published_at timestamp with time zone NOT NULL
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

CREATE TABLE former_filters (
    id bigint DEFAULT nextval('outbox_id_seq1'::regclass) NOT NULL,
    queue text NOT NULL,
    patterns text[] NOT NULL,
    agreement uuid,
    until bigint,
    changed_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE guide_imports (
    id uuid NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    options jsonb NOT NULL,
    content bytea NOT NULL,
    status text NOT NULL,
    done integer DEFAULT 0 NOT NULL,
    total integer DEFAULT 0 NOT NULL,
    heartbeat_at timestamp with time zone DEFAULT now() NOT NULL,
    report jsonb,
    differences json[]
);

CREATE TABLE hall_days (
    hall text NOT NULL,
    day date NOT NULL,
    version integer DEFAULT 1 NOT NULL,
    numbers jsonb DEFAULT '{}'::jsonb NOT NULL,
    calls jsonb DEFAULT '{}'::jsonb NOT NULL,
    closed boolean DEFAULT false NOT NULL,
    visits jsonb DEFAULT '{}'::jsonb NOT NULL
);

CREATE TABLE handover_periods (
    id integer NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    successor text NOT NULL,
    since timestamp with time zone NOT NULL,
    until timestamp with time zone
);

ALTER TABLE handover_periods ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME handover_periods_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE history (
    dropped bigint NOT NULL
);

CREATE TABLE import_withdrawals (
    code text NOT NULL,
    version integer NOT NULL
);

CREATE TABLE imported_guides (
    code text NOT NULL,
    newest json NOT NULL,
    seen json NOT NULL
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

CREATE TABLE item_draft_history (
    code text NOT NULL,
    revision integer NOT NULL,
    source json NOT NULL
);

CREATE TABLE item_drafts (
    code text NOT NULL,
    department text NOT NULL,
    regions text[] NOT NULL,
    source json NOT NULL,
    base json,
    base_versions jsonb NOT NULL,
    revision integer NOT NULL,
    status text NOT NULL,
    authors text[] NOT NULL,
    saved_by text NOT NULL,
    saved_at timestamp with time zone NOT NULL,
    field text NOT NULL,
    review json
);

CREATE TABLE item_scheduled_changes (
    code text NOT NULL,
    revision integer NOT NULL,
    department text NOT NULL,
    source json NOT NULL,
    base json NOT NULL,
    base_versions jsonb NOT NULL,
    authors text[] NOT NULL,
    review json NOT NULL
);

CREATE TABLE item_versions (
    code text NOT NULL,
    version integer NOT NULL,
    origin text NOT NULL,
    content jsonb NOT NULL,
    digest bytea NOT NULL,
    published_at timestamp with time zone NOT NULL,
    source json,
    CONSTRAINT item_versions_origin_check CHECK ((origin = ANY (ARRAY['shipped'::text, 'file'::text, 'import'::text]))),
    CONSTRAINT item_versions_version_check CHECK ((version > 0))
);

CREATE TABLE joint_cases (
    number text NOT NULL,
    item text NOT NULL,
    item_version integer NOT NULL,
    applicant text NOT NULL,
    channel text NOT NULL,
    submitted_at timestamp with time zone NOT NULL,
    idempotency_key text,
    request_digest text DEFAULT ''::text NOT NULL
);

CREATE TABLE joint_declarations (
    joint text NOT NULL,
    document text NOT NULL,
    words smallint NOT NULL,
    declared_at timestamp with time zone NOT NULL,
    declared_by text NOT NULL,
    role text NOT NULL,
    channel text NOT NULL,
    hall text
);

CREATE TABLE joint_part_history (
    id bigint NOT NULL,
    joint text NOT NULL,
    item text NOT NULL,
    at timestamp with time zone NOT NULL,
    event text NOT NULL,
    channel text NOT NULL,
    actor text NOT NULL,
    actor_subject text NOT NULL,
    hall text
);

ALTER TABLE joint_part_history ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME joint_part_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE joint_parts (
    joint text NOT NULL,
    "position" smallint NOT NULL,
    item text NOT NULL,
    item_version integer NOT NULL,
    needs text[] NOT NULL,
    form jsonb,
    number text,
    withdrawn_at timestamp with time zone,
    seen text[] DEFAULT '{}'::text[] NOT NULL,
    documents jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT joint_parts_check CHECK (((form IS NULL) OR ((number IS NULL) AND (withdrawn_at IS NULL)))),
    CONSTRAINT joint_parts_check1 CHECK (((number IS NULL) OR (withdrawn_at IS NULL)))
);

CREATE TABLE kiosks (
    hall text NOT NULL,
    device text NOT NULL,
    first_used_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone
);

CREATE TABLE last_backup (
    id boolean DEFAULT true NOT NULL,
    taken_at timestamp with time zone NOT NULL,
    CONSTRAINT last_backup_id_check CHECK (id)
);

CREATE TABLE listed_items (
    code text NOT NULL,
    list_name text NOT NULL
);

CREATE TABLE looked_up_cases (
    clerk text NOT NULL,
    number text NOT NULL,
    until timestamp with time zone NOT NULL
);

CREATE TABLE offer_lists (
    id uuid NOT NULL,
    item text NOT NULL,
    item_version integer NOT NULL,
    title text NOT NULL,
    last_day date NOT NULL,
    status text NOT NULL,
    row_count integer NOT NULL,
    totals jsonb NOT NULL,
    uploaded_by text NOT NULL,
    uploaded_at timestamp with time zone NOT NULL,
    approved_by text,
    approved_at timestamp with time zone,
    cancelled_by text,
    ticked text[],
    sheet_review jsonb,
    last_check jsonb
);

CREATE TABLE offer_unread_cells (
    id uuid NOT NULL,
    list uuid NOT NULL,
    page integer NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE offers (
    id uuid NOT NULL,
    list uuid NOT NULL,
    line integer NOT NULL,
    key_hash text NOT NULL,
    key_id text NOT NULL,
    content bytea NOT NULL,
    account text,
    number text,
    cancelled_by text,
    ticked_cases text[] DEFAULT '{}'::text[] NOT NULL,
    has_other_name boolean DEFAULT false NOT NULL
);

CREATE TABLE open_figures (
    department text NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    status text NOT NULL,
    due text NOT NULL,
    count integer NOT NULL
);

CREATE TABLE open_figures_counted (
    id boolean DEFAULT true NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT open_figures_counted_id_check CHECK (id)
);

CREATE TABLE opinions (
    id uuid NOT NULL,
    number text NOT NULL,
    question text NOT NULL,
    until date NOT NULL,
    asked_by text NOT NULL,
    asked_from text NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    department text NOT NULL,
    officer text,
    answer text,
    outcome text,
    ended_at timestamp with time zone,
    ended_by text
);

CREATE TABLE page_jobs (
    id uuid NOT NULL,
    started_by text NOT NULL,
    rights text NOT NULL,
    place text NOT NULL,
    sealed text NOT NULL,
    status text DEFAULT 'running'::text NOT NULL,
    stage text NOT NULL,
    done integer NOT NULL,
    total integer NOT NULL,
    started_at timestamp with time zone NOT NULL,
    heartbeat_at timestamp with time zone NOT NULL,
    discard_at timestamp with time zone NOT NULL,
    digest text,
    is_awaited boolean DEFAULT false NOT NULL
);

CREATE TABLE process_starts (
    process text NOT NULL,
    commit text NOT NULL,
    settings jsonb NOT NULL
);

CREATE TABLE progress_access (
    number text NOT NULL,
    renewals integer NOT NULL,
    is_open boolean NOT NULL,
    CONSTRAINT progress_access_renewals_check CHECK ((renewals >= 0))
);

CREATE TABLE proof_seals (
    id uuid NOT NULL,
    next_at timestamp with time zone,
    asked_at timestamp with time zone,
    attempts integer DEFAULT 0 NOT NULL,
    identifier text,
    fault text,
    media_type text,
    length integer,
    sha256 text,
    due_since timestamp with time zone DEFAULT now() NOT NULL,
    refused_since timestamp with time zone
);

CREATE TABLE proposals (
    id uuid NOT NULL,
    serial bigint NOT NULL,
    number text NOT NULL,
    action text NOT NULL,
    needs_review boolean NOT NULL,
    waits_for text NOT NULL,
    excluded text[] NOT NULL,
    sequence integer NOT NULL,
    proposed_by text NOT NULL,
    proposed_at timestamp with time zone NOT NULL,
    reviewed_by text,
    reviewed_at timestamp with time zone,
    ended_by text,
    ended_at timestamp with time zone,
    outcome text,
    cause text,
    content bytea
);

ALTER TABLE proposals ALTER COLUMN serial ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME proposals_serial_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE published_items (
    code text NOT NULL,
    version integer NOT NULL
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

CREATE TABLE recently (
    key bytea NOT NULL,
    until timestamp with time zone NOT NULL
);

CREATE TABLE record_counts (
    hour timestamp with time zone NOT NULL,
    registry text NOT NULL,
    enquiries integer NOT NULL,
    provided integer NOT NULL,
    failed integer NOT NULL,
    proofs integer NOT NULL,
    requests integer NOT NULL,
    milliseconds bigint NOT NULL
);

CREATE UNLOGGED TABLE record_enquiries (
    id uuid NOT NULL,
    account text NOT NULL,
    client text NOT NULL,
    clerk text,
    registry text NOT NULL,
    type text NOT NULL,
    period jsonb,
    status text NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    taken_until timestamp with time zone,
    content bytea,
    evidence uuid
);

CREATE TABLE record_proofs (
    id uuid NOT NULL,
    proof_number text NOT NULL,
    holder text NOT NULL,
    type text NOT NULL,
    heading jsonb NOT NULL,
    content bytea NOT NULL,
    code_hash bytea NOT NULL,
    shows_values boolean NOT NULL,
    issued_at timestamp with time zone NOT NULL,
    valid_until date NOT NULL,
    revoked_at timestamp with time zone
);

CREATE TABLE record_types (
    code text NOT NULL,
    version integer NOT NULL,
    description jsonb NOT NULL,
    saved_at timestamp with time zone NOT NULL
);

CREATE TABLE registries (
    name text NOT NULL,
    owner text NOT NULL,
    is_department boolean NOT NULL,
    url text NOT NULL,
    client_id text NOT NULL,
    kinds text[] NOT NULL,
    made_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    failures integer DEFAULT 0 NOT NULL,
    rests_until timestamp with time zone,
    record_types text[] DEFAULT '{}'::text[] NOT NULL,
    max_requests integer DEFAULT 4 NOT NULL,
    region text,
    at_counter boolean DEFAULT false NOT NULL,
    for_applications boolean DEFAULT false NOT NULL,
    gives_lists boolean DEFAULT false NOT NULL
);

CREATE TABLE registry_questions (
    id uuid NOT NULL,
    registry text NOT NULL,
    kind text NOT NULL,
    item text NOT NULL,
    keys bytea,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone,
    until timestamp with time zone NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    outcome text,
    finished_at timestamp with time zone,
    evidence uuid NOT NULL,
    number text NOT NULL,
    asks smallint NOT NULL,
    taken_until timestamp with time zone,
    accepts_list boolean DEFAULT false NOT NULL,
    CONSTRAINT registry_questions_check CHECK ((((outcome IS NULL) = (finished_at IS NULL)) AND ((outcome IS NULL) = (keys IS NOT NULL))))
);

CREATE TABLE removed_external_cases (
    key bytea NOT NULL,
    number text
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

CREATE TABLE result_documents (
    result uuid NOT NULL,
    language text NOT NULL,
    sha256 bytea NOT NULL,
    made_at timestamp with time zone NOT NULL,
    CONSTRAINT result_documents_sha256_check CHECK ((length(sha256) = 32))
);

CREATE TABLE result_downloads (
    id bigint NOT NULL,
    result uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    channel text NOT NULL,
    actor text NOT NULL,
    actor_subject text NOT NULL,
    language text NOT NULL,
    hall text
);

ALTER TABLE result_downloads ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME result_downloads_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE result_entries (
    number text NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE result_links (
    item text NOT NULL,
    situation text NOT NULL,
    effect text NOT NULL,
    type text NOT NULL,
    confirmed_by text NOT NULL,
    confirmed_at timestamp with time zone NOT NULL,
    is_unlimited boolean DEFAULT false NOT NULL,
    is_handed_back boolean DEFAULT false NOT NULL,
    is_printed boolean,
    record_type text DEFAULT ''::text NOT NULL,
    once_per text DEFAULT ''::text NOT NULL,
    benefit text DEFAULT ''::text NOT NULL
);

CREATE TABLE result_numbers (
    series text NOT NULL,
    last bigint NOT NULL,
    CONSTRAINT result_numbers_last_check CHECK ((last > 0))
);

CREATE TABLE result_seals (
    result uuid NOT NULL,
    id uuid NOT NULL,
    next_at timestamp with time zone,
    due_since timestamp with time zone NOT NULL,
    tries smallint DEFAULT 0 NOT NULL,
    asked_at timestamp with time zone,
    valid_until date,
    identifier text,
    fault text,
    media_type text,
    length integer,
    sha256 bytea,
    refused_since timestamp with time zone,
    CONSTRAINT result_seals_sha256_check CHECK ((length(sha256) = 32))
);

CREATE TABLE results (
    id uuid NOT NULL,
    number text NOT NULL,
    serial smallint NOT NULL,
    paper text NOT NULL,
    form text NOT NULL,
    decision text NOT NULL,
    holder text NOT NULL,
    item text NOT NULL,
    item_version integer NOT NULL,
    department text NOT NULL,
    issued_at timestamp with time zone NOT NULL,
    issued_on date NOT NULL,
    valid_until date,
    status text NOT NULL,
    ended_at timestamp with time zone,
    end_reason text,
    code_hash bytea NOT NULL,
    content bytea NOT NULL,
    replaced_by uuid,
    preferred_at timestamp with time zone,
    number_hashes text[],
    issuer_name jsonb,
    file_sha256 text,
    company jsonb,
    valid_from date,
    shape text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    value_hashes text[],
    region text NOT NULL,
    CONSTRAINT results_check1 CHECK (((status = 'valid'::text) = (ended_at IS NULL))),
    CONSTRAINT results_check2 CHECK (((form = 'decision'::text) OR (decision = 'approved'::text))),
    CONSTRAINT results_decision_check CHECK ((decision = ANY (ARRAY['approved'::text, 'refused'::text]))),
    CONSTRAINT results_form_check CHECK ((form = ANY (ARRAY['certificate'::text, 'decision'::text]))),
    CONSTRAINT results_serial_check CHECK ((serial >= 1)),
    CONSTRAINT results_status_check CHECK ((status = ANY (ARRAY['valid'::text, 'superseded'::text, 'revoked'::text])))
);

CREATE TABLE results_to_review (
    result uuid NOT NULL,
    reason text NOT NULL,
    other uuid NOT NULL,
    found_at timestamp with time zone NOT NULL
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

CREATE TABLE searches_in_vain (
    is_masked boolean NOT NULL,
    since date NOT NULL,
    department text NOT NULL,
    words text NOT NULL,
    count bigint NOT NULL
);

CREATE TABLE second_officer_requests (
    id uuid NOT NULL,
    number text NOT NULL,
    act text NOT NULL,
    reason text,
    note text NOT NULL,
    asked_by text NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    ended_at timestamp with time zone,
    ended_by text,
    outcome text
);

CREATE TABLE service_additions (
    item text NOT NULL,
    additions json NOT NULL
);

CREATE TABLE shared_lists (
    code text NOT NULL,
    entries jsonb NOT NULL
);

CREATE TABLE signing_rules (
    serial integer NOT NULL,
    revision text NOT NULL,
    department text NOT NULL,
    region text NOT NULL,
    level smallint NOT NULL,
    saved_at timestamp with time zone NOT NULL,
    saved_by text NOT NULL,
    reviewers jsonb NOT NULL,
    signers jsonb NOT NULL,
    services jsonb NOT NULL,
    handovers jsonb NOT NULL
);

CREATE TABLE source_agreements (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    source text NOT NULL,
    reference text NOT NULL,
    documents jsonb NOT NULL,
    items text[] NOT NULL,
    starts_at timestamp with time zone NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    made_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone
);

CREATE TABLE staff_posts (
    account text NOT NULL,
    roles text[] NOT NULL,
    department text,
    hall text,
    changed_at timestamp with time zone NOT NULL,
    left_at timestamp with time zone
);

CREATE TABLE standard_texts (
    id uuid NOT NULL,
    department text NOT NULL,
    item text,
    used_for text,
    texts jsonb NOT NULL,
    revision integer NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    changed_by text NOT NULL
);

CREATE TABLE step_records (
    id uuid NOT NULL,
    number text NOT NULL,
    step text NOT NULL,
    step_sequence integer NOT NULL,
    revision integer NOT NULL,
    author text NOT NULL,
    saved_at timestamp with time zone NOT NULL,
    content bytea NOT NULL
);

CREATE TABLE subscriptions (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    owner text NOT NULL,
    name text NOT NULL,
    filter jsonb NOT NULL,
    patterns text[] NOT NULL,
    delivery text NOT NULL,
    start text NOT NULL,
    agreement uuid,
    created_at timestamp with time zone NOT NULL,
    created_by text NOT NULL,
    ends_at timestamp with time zone,
    ended_at timestamp with time zone,
    end_reason text,
    removed_at timestamp with time zone,
    dead bigint DEFAULT 0 NOT NULL,
    dead_since timestamp with time zone,
    filter_changed_at timestamp with time zone,
    readers integer,
    CONSTRAINT subscriptions_check CHECK (((ended_at IS NULL) = (end_reason IS NULL))),
    CONSTRAINT subscriptions_delivery_check CHECK ((delivery = ANY (ARRAY['amqp'::text, 'webhook'::text]))),
    CONSTRAINT subscriptions_end_reason_check CHECK ((end_reason = ANY (ARRAY['owner'::text, 'agreement'::text, 'operator'::text])))
);

CREATE TABLE successors (
    department text NOT NULL,
    region text NOT NULL,
    item text NOT NULL,
    successor text NOT NULL,
    successor_name jsonb
);

CREATE TABLE system_choices (
    item text NOT NULL,
    system text NOT NULL
);

CREATE TABLE tickets (
    id uuid NOT NULL,
    hall text NOT NULL,
    line text NOT NULL,
    day date NOT NULL,
    state text NOT NULL,
    number text,
    starts_at timestamp with time zone,
    code text,
    account text,
    item text,
    draft text,
    case_number text,
    priority boolean DEFAULT false NOT NULL,
    counter integer,
    calls integer DEFAULT 0 NOT NULL,
    has_returned boolean DEFAULT false NOT NULL,
    booked_at timestamp with time zone,
    arrived_at timestamp with time zone,
    called_at timestamp with time zone,
    serving_at timestamp with time zone,
    ended_at timestamp with time zone,
    machine_key text,
    revision integer DEFAULT 0 NOT NULL,
    agent text,
    caller bytea,
    conflict text,
    needs_call boolean DEFAULT false NOT NULL,
    moves integer DEFAULT 0 NOT NULL,
    counter_label text,
    recalled_at timestamp with time zone
);

CREATE TABLE unique_checks (
    item text NOT NULL,
    fields text NOT NULL,
    after text
);

CREATE TABLE webhook_attempts (
    id bigint NOT NULL,
    subscription uuid NOT NULL,
    delivery bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    status_code integer,
    error text,
    milliseconds integer NOT NULL
);

ALTER TABLE webhook_attempts ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME webhook_attempts_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE webhook_deliveries (
    id bigint NOT NULL,
    subscription uuid NOT NULL,
    event_id text NOT NULL,
    replay text NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    sequence bigint NOT NULL,
    body text NOT NULL,
    status text DEFAULT 'pending'::text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone NOT NULL,
    next_attempt_at timestamp with time zone,
    finished_at timestamp with time zone,
    CONSTRAINT webhook_deliveries_check CHECK (((next_attempt_at IS NULL) OR (status = 'pending'::text))),
    CONSTRAINT webhook_deliveries_check1 CHECK (((finished_at IS NOT NULL) = (status = ANY (ARRAY['delivered'::text, 'failed'::text])))),
    CONSTRAINT webhook_deliveries_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'requested'::text, 'delivered'::text, 'failed'::text])))
);

ALTER TABLE webhook_deliveries ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME webhook_deliveries_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE webhooks (
    subscription uuid NOT NULL,
    url text NOT NULL,
    secret bytea NOT NULL,
    former_secret bytea,
    former_until timestamp with time zone,
    failures integer DEFAULT 0 NOT NULL,
    rests_until timestamp with time zone,
    disabled_at timestamp with time zone,
    resumed_at timestamp with time zone,
    paused_at timestamp with time zone,
    pause_ended_at timestamp with time zone,
    reported_until timestamp with time zone,
    CONSTRAINT webhooks_check CHECK (((former_secret IS NULL) = (former_until IS NULL)))
);

CREATE TABLE withdrawn_seals (
    id uuid NOT NULL,
    result uuid NOT NULL,
    sha256 bytea NOT NULL,
    length integer NOT NULL,
    media_type text NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL
);

INSERT INTO alembic_version VALUES ('0198');

INSERT INTO calendar_in_force VALUES (true, 0, '');

INSERT INTO case_figures_counted VALUES (true, 0);

INSERT INTO catalogue_revision VALUES (true, 0);

INSERT INTO counting_position VALUES (true, 0, '-infinity', 0);

INSERT INTO fairness_counted VALUES (true, 0);

INSERT INTO findings_counted VALUES (true, 0, '99');

INSERT INTO history VALUES (0);

INSERT INTO open_figures_counted VALUES (true, '-infinity');

ALTER TABLE ONLY abandoned_seals
    ADD CONSTRAINT abandoned_seals_pkey PRIMARY KEY (id);

ALTER TABLE ONLY absent_documents
    ADD CONSTRAINT absent_documents_draft_document_key UNIQUE (draft, document);

ALTER TABLE ONLY absent_documents
    ADD CONSTRAINT absent_documents_number_document_key UNIQUE (number, document);

ALTER TABLE ONLY absent_documents
    ADD CONSTRAINT absent_documents_pkey PRIMARY KEY (id);

ALTER TABLE ONLY account_differences
    ADD CONSTRAINT account_differences_pkey PRIMARY KEY (number, item);

ALTER TABLE ONLY agreements
    ADD CONSTRAINT agreements_grantee_reference_key UNIQUE (grantee, reference);

ALTER TABLE ONLY agreements
    ADD CONSTRAINT agreements_pkey PRIMARY KEY (id);

ALTER TABLE ONLY alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_pkey PRIMARY KEY (id);

ALTER TABLE ONLY automatic_stops
    ADD CONSTRAINT automatic_stops_pkey PRIMARY KEY (item);

ALTER TABLE ONLY blank_forms
    ADD CONSTRAINT blank_forms_pkey PRIMARY KEY (id);

ALTER TABLE ONLY calendar_in_force
    ADD CONSTRAINT calendar_in_force_pkey PRIMARY KEY (id);

ALTER TABLE ONLY case_addresses
    ADD CONSTRAINT case_addresses_pkey PRIMARY KEY (number);

ALTER TABLE ONLY case_figures_counted
    ADD CONSTRAINT case_figures_counted_pkey PRIMARY KEY (id);

ALTER TABLE ONLY case_figures
    ADD CONSTRAINT case_figures_pkey PRIMARY KEY (department, month, item, channel, event, days, kept);

ALTER TABLE ONLY case_filers
    ADD CONSTRAINT case_filers_pkey PRIMARY KEY (number);

ALTER TABLE ONLY case_form_versions
    ADD CONSTRAINT case_form_versions_number_sequence_key UNIQUE (number, sequence);

ALTER TABLE ONLY case_form_versions
    ADD CONSTRAINT case_form_versions_part_entry_key UNIQUE (part_entry);

ALTER TABLE ONLY case_form_versions
    ADD CONSTRAINT case_form_versions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY case_forms
    ADD CONSTRAINT case_forms_key_key UNIQUE (key);

ALTER TABLE ONLY case_forms
    ADD CONSTRAINT case_forms_pkey PRIMARY KEY (id);

ALTER TABLE ONLY case_history
    ADD CONSTRAINT case_history_pkey PRIMARY KEY (number, sequence);

ALTER TABLE ONLY case_holders
    ADD CONSTRAINT case_holders_pkey PRIMARY KEY (number);

ALTER TABLE ONLY case_notes
    ADD CONSTRAINT case_notes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY case_notices
    ADD CONSTRAINT case_notices_number_sequence_key UNIQUE (number, sequence);

ALTER TABLE ONLY case_notices
    ADD CONSTRAINT case_notices_pkey PRIMARY KEY (id);

ALTER TABLE ONLY case_references
    ADD CONSTRAINT case_references_pkey PRIMARY KEY (owner, reference);

ALTER TABLE ONLY case_reservations
    ADD CONSTRAINT case_reservations_pkey PRIMARY KEY (number);

ALTER TABLE ONLY case_staff
    ADD CONSTRAINT case_staff_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY case_texts
    ADD CONSTRAINT case_texts_pkey PRIMARY KEY (key);

ALTER TABLE ONLY cases
    ADD CONSTRAINT cases_applicant_idempotency_key_key UNIQUE (applicant, idempotency_key);

ALTER TABLE ONLY cases
    ADD CONSTRAINT cases_pkey PRIMARY KEY (number);

ALTER TABLE ONLY catalogue_revision
    ADD CONSTRAINT catalogue_revision_pkey PRIMARY KEY (id);

ALTER TABLE ONLY changes
    ADD CONSTRAINT changes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY checked_forms
    ADD CONSTRAINT checked_forms_pkey PRIMARY KEY (id);

ALTER TABLE ONLY city_announcement
    ADD CONSTRAINT city_announcement_pkey PRIMARY KEY (id);

ALTER TABLE ONLY city_pictures
    ADD CONSTRAINT city_pictures_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY city_versions
    ADD CONSTRAINT city_versions_pkey PRIMARY KEY (revision);

ALTER TABLE ONLY clerk_enquiries
    ADD CONSTRAINT clerk_enquiries_pkey PRIMARY KEY (day, clerk);

ALTER TABLE ONLY closed_account_cases
    ADD CONSTRAINT closed_account_cases_pkey PRIMARY KEY (number);

ALTER TABLE ONLY companies
    ADD CONSTRAINT companies_credit_code_key UNIQUE (credit_code);

ALTER TABLE ONLY companies
    ADD CONSTRAINT companies_pkey PRIMARY KEY (account);

ALTER TABLE ONLY conversions
    ADD CONSTRAINT conversions_pkey PRIMARY KEY (name);

ALTER TABLE ONLY converted_tables
    ADD CONSTRAINT converted_tables_pkey PRIMARY KEY (name);

ALTER TABLE ONLY counted_answers
    ADD CONSTRAINT counted_answers_pkey PRIMARY KEY (number);

ALTER TABLE ONLY counters
    ADD CONSTRAINT counters_hall_day_clerk_key UNIQUE (hall, day, clerk);

ALTER TABLE ONLY counters
    ADD CONSTRAINT counters_pkey PRIMARY KEY (hall, day, number);

ALTER TABLE ONLY counting_position
    ADD CONSTRAINT counting_position_pkey PRIMARY KEY (id);

ALTER TABLE ONLY dead_letter_listings
    ADD CONSTRAINT dead_letter_listings_pkey PRIMARY KEY (queue);

ALTER TABLE ONLY decision_counts
    ADD CONSTRAINT decision_counts_pkey PRIMARY KEY (department, month, region, item, days, kept) INCLUDE (count);

ALTER TABLE ONLY decision_grounds
    ADD CONSTRAINT decision_grounds_pkey PRIMARY KEY (result);

ALTER TABLE ONLY decision_totals
    ADD CONSTRAINT decision_totals_pkey PRIMARY KEY (department, month, region, days, kept);

ALTER TABLE ONLY declaration_checks
    ADD CONSTRAINT declaration_checks_pkey PRIMARY KEY (number);

ALTER TABLE ONLY declarations
    ADD CONSTRAINT declarations_pkey PRIMARY KEY (number, document);

ALTER TABLE ONLY declined_offers
    ADD CONSTRAINT declined_offers_pkey PRIMARY KEY (subject, item);

ALTER TABLE ONLY document_figures_counted
    ADD CONSTRAINT document_figures_counted_pkey PRIMARY KEY (id);

ALTER TABLE ONLY document_figures
    ADD CONSTRAINT document_figures_pkey PRIMARY KEY (item, month, department, region, document, outcome);

ALTER TABLE ONLY document_links
    ADD CONSTRAINT document_links_pkey PRIMARY KEY (name, item);

ALTER TABLE ONLY document_outcomes
    ADD CONSTRAINT document_outcomes_pkey PRIMARY KEY (number, document);

ALTER TABLE ONLY document_totals
    ADD CONSTRAINT document_totals_pkey PRIMARY KEY (department, month, region, outcome);

ALTER TABLE ONLY document_type_sources
    ADD CONSTRAINT document_type_sources_pkey PRIMARY KEY (type);

ALTER TABLE ONLY document_types
    ADD CONSTRAINT document_types_pkey PRIMARY KEY (code);

ALTER TABLE ONLY draft_handovers
    ADD CONSTRAINT draft_handovers_pkey PRIMARY KEY (draft);

ALTER TABLE ONLY draft_handovers
    ADD CONSTRAINT draft_handovers_token_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY drafts
    ADD CONSTRAINT drafts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY encryption_keys
    ADD CONSTRAINT encryption_keys_pkey PRIMARY KEY (kind, id);

ALTER TABLE ONLY erasures
    ADD CONSTRAINT erasures_pkey PRIMARY KEY (id);

ALTER TABLE ONLY event_counts
    ADD CONSTRAINT event_counts_pkey PRIMARY KEY (department, month, region, item, channel, event) INCLUDE (count);

ALTER TABLE ONLY event_totals
    ADD CONSTRAINT event_totals_pkey PRIMARY KEY (department, month, region, event, channel);

ALTER TABLE ONLY evidence_checks
    ADD CONSTRAINT evidence_checks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY evidence_consents
    ADD CONSTRAINT evidence_consents_pkey PRIMARY KEY (id);

ALTER TABLE ONLY evidence
    ADD CONSTRAINT evidence_number_document_key UNIQUE (number, document);

ALTER TABLE ONLY evidence
    ADD CONSTRAINT evidence_pkey PRIMARY KEY (id);

ALTER TABLE ONLY evidence_to_recheck
    ADD CONSTRAINT evidence_to_recheck_pkey PRIMARY KEY (number);

ALTER TABLE ONLY external_cases
    ADD CONSTRAINT external_cases_key_key UNIQUE (key);

ALTER TABLE ONLY external_cases
    ADD CONSTRAINT external_cases_pkey PRIMARY KEY (number);

ALTER TABLE ONLY external_totals
    ADD CONSTRAINT external_totals_pkey PRIMARY KEY (department, month, region);

ALTER TABLE ONLY fairness_counted
    ADD CONSTRAINT fairness_counted_pkey PRIMARY KEY (id);

ALTER TABLE ONLY fairness_figures
    ADD CONSTRAINT fairness_figures_pkey PRIMARY KEY (department, month, region, item, trait, value);

ALTER TABLE ONLY filing_agreements
    ADD CONSTRAINT filing_agreements_pkey PRIMARY KEY (partner, reference);

ALTER TABLE ONLY finding_figures
    ADD CONSTRAINT finding_figures_pkey PRIMARY KEY (department, month, kind, item, what, region, version, days, has_ended) INCLUDE (count);

ALTER TABLE ONLY findings_counted
    ADD CONSTRAINT findings_counted_pkey PRIMARY KEY (id);

ALTER TABLE ONLY findings
    ADD CONSTRAINT findings_pkey PRIMARY KEY (number, kind, what, month);

ALTER TABLE ONLY finished_releases
    ADD CONSTRAINT finished_releases_pkey PRIMARY KEY (version);

ALTER TABLE ONLY form_confirmations
    ADD CONSTRAINT form_confirmations_number_sequence_document_key UNIQUE (number, sequence, document);

ALTER TABLE ONLY form_confirmations
    ADD CONSTRAINT form_confirmations_pkey PRIMARY KEY (id);

ALTER TABLE ONLY form_drafts
    ADD CONSTRAINT form_drafts_pkey PRIMARY KEY (department, file);

ALTER TABLE ONLY form_layouts
    ADD CONSTRAINT form_layouts_pkey PRIMARY KEY (sha256);

ALTER TABLE ONLY form_links
    ADD CONSTRAINT form_links_pkey PRIMARY KEY (item, document);

ALTER TABLE ONLY former_filters
    ADD CONSTRAINT former_filters_pkey PRIMARY KEY (id);

ALTER TABLE ONLY guide_imports
    ADD CONSTRAINT guide_imports_pkey PRIMARY KEY (id);

ALTER TABLE ONLY hall_days
    ADD CONSTRAINT hall_days_pkey PRIMARY KEY (hall, day);

ALTER TABLE ONLY handover_periods
    ADD CONSTRAINT handover_periods_pkey PRIMARY KEY (id);

ALTER TABLE ONLY import_withdrawals
    ADD CONSTRAINT import_withdrawals_pkey PRIMARY KEY (code);

ALTER TABLE ONLY imported_guides
    ADD CONSTRAINT imported_guides_pkey PRIMARY KEY (code);

ALTER TABLE ONLY inbox_conflicts
    ADD CONSTRAINT inbox_conflicts_pkey PRIMARY KEY (source, subject, sequence);

ALTER TABLE ONLY inbox_cursor
    ADD CONSTRAINT inbox_cursor_pkey PRIMARY KEY (source, subject);

ALTER TABLE ONLY inbox_parked
    ADD CONSTRAINT inbox_parked_pkey PRIMARY KEY (source, subject, sequence);

ALTER TABLE ONLY item_draft_history
    ADD CONSTRAINT item_draft_history_pkey PRIMARY KEY (code, revision);

ALTER TABLE ONLY item_drafts
    ADD CONSTRAINT item_drafts_pkey PRIMARY KEY (code);

ALTER TABLE ONLY item_scheduled_changes
    ADD CONSTRAINT item_scheduled_changes_pkey PRIMARY KEY (code, revision);

ALTER TABLE ONLY item_versions
    ADD CONSTRAINT item_versions_pkey PRIMARY KEY (code, version);

ALTER TABLE ONLY joint_cases
    ADD CONSTRAINT joint_cases_applicant_idempotency_key_key UNIQUE (applicant, idempotency_key);

ALTER TABLE ONLY joint_cases
    ADD CONSTRAINT joint_cases_pkey PRIMARY KEY (number);

ALTER TABLE ONLY joint_declarations
    ADD CONSTRAINT joint_declarations_pkey PRIMARY KEY (joint, document);

ALTER TABLE ONLY joint_part_history
    ADD CONSTRAINT joint_part_history_pkey PRIMARY KEY (id);

ALTER TABLE ONLY joint_parts
    ADD CONSTRAINT joint_parts_number_key UNIQUE (number);

ALTER TABLE ONLY joint_parts
    ADD CONSTRAINT joint_parts_pkey PRIMARY KEY (joint, item);

ALTER TABLE ONLY kiosks
    ADD CONSTRAINT kiosks_pkey PRIMARY KEY (hall, device);

ALTER TABLE ONLY last_backup
    ADD CONSTRAINT last_backup_pkey PRIMARY KEY (id);

ALTER TABLE ONLY listed_items
    ADD CONSTRAINT listed_items_pkey PRIMARY KEY (code, list_name);

ALTER TABLE ONLY looked_up_cases
    ADD CONSTRAINT looked_up_cases_pkey PRIMARY KEY (clerk, number);

ALTER TABLE ONLY offer_lists
    ADD CONSTRAINT offer_lists_pkey PRIMARY KEY (id);

ALTER TABLE ONLY offer_unread_cells
    ADD CONSTRAINT offer_unread_cells_list_page_key UNIQUE (list, page);

ALTER TABLE ONLY offer_unread_cells
    ADD CONSTRAINT offer_unread_cells_pkey PRIMARY KEY (id);

ALTER TABLE ONLY offers
    ADD CONSTRAINT offers_key_hash_list_key UNIQUE (key_hash, list);

ALTER TABLE ONLY offers
    ADD CONSTRAINT offers_list_line_key UNIQUE (list, line);

ALTER TABLE ONLY offers
    ADD CONSTRAINT offers_pkey PRIMARY KEY (id);

ALTER TABLE ONLY open_figures_counted
    ADD CONSTRAINT open_figures_counted_pkey PRIMARY KEY (id);

ALTER TABLE ONLY open_figures
    ADD CONSTRAINT open_figures_pkey PRIMARY KEY (department, region, item, status, due) INCLUDE (count);

ALTER TABLE ONLY opinions
    ADD CONSTRAINT opinions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY page_jobs
    ADD CONSTRAINT page_jobs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY process_starts
    ADD CONSTRAINT process_starts_pkey PRIMARY KEY (process);

ALTER TABLE ONLY progress_access
    ADD CONSTRAINT progress_access_pkey PRIMARY KEY (number);

ALTER TABLE ONLY proof_seals
    ADD CONSTRAINT proof_seals_pkey PRIMARY KEY (id);

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_pkey PRIMARY KEY (id);

ALTER TABLE ONLY published_items
    ADD CONSTRAINT published_items_pkey PRIMARY KEY (code);

ALTER TABLE ONLY queue_dead_letters
    ADD CONSTRAINT queue_dead_letters_pkey PRIMARY KEY (queue);

ALTER TABLE ONLY queue_positions
    ADD CONSTRAINT queue_positions_pkey PRIMARY KEY (queue);

ALTER TABLE ONLY queue_requests
    ADD CONSTRAINT queue_requests_pkey PRIMARY KEY (id);

ALTER TABLE ONLY rate_limits
    ADD CONSTRAINT rate_limits_pkey PRIMARY KEY (rule, key_hash);

ALTER TABLE ONLY recently
    ADD CONSTRAINT recently_pkey PRIMARY KEY (key);

ALTER TABLE ONLY record_counts
    ADD CONSTRAINT record_counts_pkey PRIMARY KEY (hour, registry);

ALTER TABLE ONLY record_enquiries
    ADD CONSTRAINT record_enquiries_pkey PRIMARY KEY (id);

ALTER TABLE ONLY record_proofs
    ADD CONSTRAINT record_proofs_code_hash_key UNIQUE (code_hash);

ALTER TABLE ONLY record_proofs
    ADD CONSTRAINT record_proofs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY record_proofs
    ADD CONSTRAINT record_proofs_proof_number_key UNIQUE (proof_number);

ALTER TABLE ONLY record_types
    ADD CONSTRAINT record_types_pkey PRIMARY KEY (code, version);

ALTER TABLE ONLY registries
    ADD CONSTRAINT registries_pkey PRIMARY KEY (name);

ALTER TABLE ONLY registry_questions
    ADD CONSTRAINT registry_questions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY removed_external_cases
    ADD CONSTRAINT removed_external_cases_number_key UNIQUE (number);

ALTER TABLE ONLY removed_external_cases
    ADD CONSTRAINT removed_external_cases_pkey PRIMARY KEY (key);

ALTER TABLE ONLY replays
    ADD CONSTRAINT replays_pkey PRIMARY KEY (id);

ALTER TABLE ONLY result_documents
    ADD CONSTRAINT result_documents_pkey PRIMARY KEY (result, sha256);

ALTER TABLE ONLY result_downloads
    ADD CONSTRAINT result_downloads_pkey PRIMARY KEY (id);

ALTER TABLE ONLY result_entries
    ADD CONSTRAINT result_entries_pkey PRIMARY KEY (number);

ALTER TABLE ONLY result_links
    ADD CONSTRAINT result_links_pkey PRIMARY KEY (item, situation);

ALTER TABLE ONLY result_numbers
    ADD CONSTRAINT result_numbers_pkey PRIMARY KEY (series);

ALTER TABLE ONLY result_seals
    ADD CONSTRAINT result_seals_id_key UNIQUE (id);

ALTER TABLE ONLY result_seals
    ADD CONSTRAINT result_seals_pkey PRIMARY KEY (result);

ALTER TABLE ONLY results
    ADD CONSTRAINT results_code_hash_key UNIQUE (code_hash);

ALTER TABLE ONLY results
    ADD CONSTRAINT results_number_serial_key UNIQUE (number, serial);

ALTER TABLE ONLY results
    ADD CONSTRAINT results_pkey PRIMARY KEY (id);

ALTER TABLE ONLY results_to_review
    ADD CONSTRAINT results_to_review_pkey PRIMARY KEY (reason, result, other);

ALTER TABLE ONLY schedule
    ADD CONSTRAINT schedule_name_key_key UNIQUE (name, key);

ALTER TABLE ONLY schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (id);

ALTER TABLE ONLY searches_in_vain
    ADD CONSTRAINT searches_in_vain_pkey PRIMARY KEY (is_masked, since, department, words);

ALTER TABLE ONLY second_officer_requests
    ADD CONSTRAINT second_officer_requests_pkey PRIMARY KEY (id);

ALTER TABLE ONLY service_additions
    ADD CONSTRAINT service_additions_pkey PRIMARY KEY (item);

ALTER TABLE ONLY shared_lists
    ADD CONSTRAINT shared_lists_pkey PRIMARY KEY (code);

ALTER TABLE ONLY signing_rules
    ADD CONSTRAINT signing_rules_pkey PRIMARY KEY (serial);

ALTER TABLE ONLY signing_rules
    ADD CONSTRAINT signing_rules_revision_key UNIQUE (revision);

ALTER TABLE ONLY source_agreements
    ADD CONSTRAINT source_agreements_pkey PRIMARY KEY (id);

ALTER TABLE ONLY source_agreements
    ADD CONSTRAINT source_agreements_source_reference_key UNIQUE (source, reference);

ALTER TABLE ONLY staff_posts
    ADD CONSTRAINT staff_posts_pkey PRIMARY KEY (account);

ALTER TABLE ONLY standard_texts
    ADD CONSTRAINT standard_texts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY step_records
    ADD CONSTRAINT step_records_number_step_sequence_step_key UNIQUE (number, step_sequence, step);

ALTER TABLE ONLY step_records
    ADD CONSTRAINT step_records_pkey PRIMARY KEY (id);

ALTER TABLE ONLY subscriptions
    ADD CONSTRAINT subscriptions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY successors
    ADD CONSTRAINT successors_pkey PRIMARY KEY (department, region, item);

ALTER TABLE ONLY system_choices
    ADD CONSTRAINT system_choices_pkey PRIMARY KEY (item);

ALTER TABLE ONLY tickets
    ADD CONSTRAINT tickets_code_key UNIQUE (code);

ALTER TABLE ONLY tickets
    ADD CONSTRAINT tickets_hall_day_machine_key_key UNIQUE (hall, day, machine_key);

ALTER TABLE ONLY tickets
    ADD CONSTRAINT tickets_pkey PRIMARY KEY (id);

ALTER TABLE ONLY unique_checks
    ADD CONSTRAINT unique_checks_pkey PRIMARY KEY (item);

ALTER TABLE ONLY webhook_attempts
    ADD CONSTRAINT webhook_attempts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY webhook_deliveries
    ADD CONSTRAINT webhook_deliveries_pkey PRIMARY KEY (id);

ALTER TABLE ONLY webhook_deliveries
    ADD CONSTRAINT webhook_deliveries_subscription_event_id_replay_key UNIQUE (subscription, event_id, replay);

ALTER TABLE ONLY webhooks
    ADD CONSTRAINT webhooks_pkey PRIMARY KEY (subscription);

ALTER TABLE ONLY withdrawn_seals
    ADD CONSTRAINT withdrawn_seals_pkey PRIMARY KEY (id);

CREATE INDEX abandoned_seals_due ON abandoned_seals USING btree (next_at);

CREATE INDEX attachments_of_case ON attachments USING btree (number) WHERE (number IS NOT NULL);

CREATE INDEX attachments_of_draft ON attachments USING btree (draft) WHERE (draft IS NOT NULL);

CREATE INDEX attachments_of_joint ON attachments USING btree (joint) WHERE (joint IS NOT NULL);

CREATE INDEX attachments_of_uploader ON attachments USING btree (uploaded_by) WHERE (uploaded_by IS NOT NULL);

CREATE INDEX attachments_sent_with ON attachments USING btree (sent_with) WHERE (sent_with IS NOT NULL);

CREATE INDEX attachments_to_sweep ON attachments USING btree (number) WHERE ((NOT is_swept) AND ((answers IS NOT NULL) OR (document = ANY (ARRAY['_answer'::text, '_result'::text]))));

CREATE INDEX attachments_unchecked ON attachments USING btree (created_at) WHERE (status = 'received'::text);

CREATE INDEX attachments_unfiled ON attachments USING btree (applicant) WHERE ((number IS NULL) OR (status = 'uploading'::text));

CREATE INDEX attachments_unwanted ON attachments USING btree (expires_at) WHERE ((status = ANY (ARRAY['abandoned'::text, 'uploading'::text, 'refused'::text])) OR ((number IS NULL) AND (draft IS NULL)));

CREATE UNIQUE INDEX blank_forms_attached ON blank_forms USING btree (item, document, kind) WHERE (discard_at IS NULL);

CREATE INDEX case_file_changes_by_time ON case_file_changes USING btree (at);

CREATE INDEX case_history_acts ON case_history USING btree (actor_subject, at) WHERE (event = ANY (ARRAY['case.accepted'::text, 'case.provisionally-accepted'::text, 'case.not-accepted'::text, 'case.correction-requested'::text, 'case.photo-requested'::text, 'case.suspended'::text, 'case.resumed'::text, 'case.step-finished'::text, 'case.approved'::text, 'case.refused'::text, 'case.delegated'::text, 'case.handed-back'::text, 'case.transferred'::text, 'case.passed-on'::text, 'case.papers-received'::text, 'case.papers-returned'::text, 'case.delivered'::text, 'case.reopened'::text, 'case.result-revoked'::text, 'case.declaration-checked'::text, 'case.closed'::text]));

CREATE INDEX case_history_plain ON case_history USING btree (number, sequence) WHERE has_plain_text(note, details);

CREATE INDEX case_holders_hashes ON case_holders USING gin (hashes) WITH (fastupdate=off);

CREATE INDEX case_holders_unread ON case_holders USING btree (number) WHERE (made_by = ''::text);

CREATE INDEX case_notes_of_case ON case_notes USING btree (number, id);

CREATE INDEX case_notes_plain_text ON case_notes USING btree (id) WHERE (text <> ALL (ARRAY[''::text, '[encrypted]'::text]));

CREATE INDEX case_notes_unread ON case_notes USING btree (id) WHERE (words IS NULL);

CREATE INDEX case_notes_words ON case_notes USING gin (words);

CREATE INDEX case_notices_code ON case_notices USING btree (code_hash) WHERE (code_hash IS NOT NULL);

CREATE INDEX case_reservations_of_officer ON case_reservations USING btree (officer);

CREATE INDEX case_staff_of_department ON case_staff USING btree (department, seen_at);

CREATE INDEX cases_about_licences ON cases USING btree (applicant) WHERE ((held_licence IS NOT NULL) AND (decision IS NULL));

CREATE INDEX cases_appointed ON cases USING btree (appointment_on) WHERE (appointment_on IS NOT NULL);

CREATE INDEX cases_automatic ON cases USING btree (department, number) WHERE is_automatic;

CREATE INDEX cases_awaiting_applicant ON cases USING btree (department, due_on, number) INCLUDE (status, item, region, channel, assignee, due_stage, clock_from) WHERE ((handler IS NULL) AND (status = ANY (ARRAY['submitted'::text, 'accepted'::text])) AND (clock_from IS NULL) AND (due_on IS NOT NULL));

CREATE INDEX cases_by_stated_code ON cases USING btree (stated_code, number) WHERE (stated_code IS NOT NULL);

CREATE INDEX cases_ended_by_department ON cases USING btree (department, updated_at) INCLUDE (number, submitted_at) WHERE (status = ANY (ARRAY['not_accepted'::text, 'withdrawn'::text, 'lapsed'::text, 'closed'::text]));

CREATE INDEX cases_ended_by_update ON cases USING btree (updated_at) WHERE (status = ANY (ARRAY['not_accepted'::text, 'withdrawn'::text, 'lapsed'::text, 'closed'::text]));

CREATE INDEX cases_ending ON cases USING btree ("right"(number, 4));

CREATE INDEX cases_filtered ON cases USING btree (department, number) INCLUDE (status, decision, item, region, channel, handler, assignee, due_on, due_stage, clock_from);

CREATE INDEX cases_in_hand ON cases USING btree (assignee, number) WHERE ((assignee IS NOT NULL) AND (status = ANY (ARRAY['submitted'::text, 'accepted'::text, 'provisionally_accepted'::text, 'correction_requested'::text, 'suspended'::text])));

CREATE INDEX cases_of_agent ON cases USING gin (string_to_array(agents, ' '::text)) WITH (fastupdate=off) WHERE (agents IS NOT NULL);

CREATE INDEX cases_of_applicant ON cases USING btree (applicant, number);

CREATE INDEX cases_of_applicant_awaited ON cases USING btree (applicant) WHERE ((status = ANY (ARRAY['correction_requested'::text, 'provisionally_accepted'::text])) OR ((status = ANY (ARRAY['submitted'::text, 'accepted'::text])) AND (clock_from IS NULL) AND (due_on IS NOT NULL)) OR (NOT (question IS DISTINCT FROM 'asked'::text)));

CREATE INDEX cases_of_applicant_due ON cases USING btree (applicant, due_on, number DESC) WHERE (status = ANY (ARRAY['submitted'::text, 'accepted'::text, 'provisionally_accepted'::text, 'correction_requested'::text, 'suspended'::text]));

CREATE INDEX cases_of_applicant_ready ON cases USING btree (applicant) WHERE ((collection = 'ready'::text) AND (delivered_by IS NULL));

CREATE INDEX cases_of_filing_hall ON cases USING btree (filed_hall, number) INCLUDE (region, department, status, decision, item, channel, handler, assignee, due_on, due_stage, clock_from) WHERE (filed_hall IS NOT NULL);

CREATE INDEX cases_of_item_filtered ON cases USING btree (item, number) INCLUDE (department, status, decision, region, channel, handler, assignee, due_on, due_stage, clock_from);

CREATE INDEX cases_of_region ON cases USING btree (region, number) INCLUDE (department, status, decision, item, channel, handler, assignee, due_on, due_stage, clock_from);

CREATE INDEX cases_of_stated_company ON cases USING btree (stated_company) WHERE (stated_company IS NOT NULL);

CREATE INDEX cases_open ON cases USING btree (department, due_on, number) INCLUDE (status, item, region, channel, assignee, due_stage, clock_from) WHERE ((handler IS NULL) AND (status = ANY (ARRAY['submitted'::text, 'accepted'::text, 'provisionally_accepted'::text, 'correction_requested'::text, 'suspended'::text])));

CREATE INDEX cases_passed_on ON cases USING btree (handler, due_on, number) WHERE (handler IS NOT NULL);

CREATE INDEX cases_passed_on_open ON cases USING btree (handler, due_on, number) INCLUDE (status, region, assignee, due_stage, clock_from) WHERE ((handler IS NOT NULL) AND (status = ANY (ARRAY['submitted'::text, 'accepted'::text, 'provisionally_accepted'::text, 'correction_requested'::text, 'suspended'::text])));

CREATE INDEX cases_plain ON cases USING btree (number) WHERE ((form IS NOT NULL) OR (request_digest <> '\x'::bytea));

CREATE INDEX cases_proposed ON cases USING btree (department, due_on, number) WHERE is_proposed;

CREATE INDEX cases_tentative ON cases USING btree (number) WHERE is_due_tentative;

CREATE INDEX cases_to_announce ON cases USING btree (department, number) WHERE (has_paper AND (collection = 'unannounced'::text) AND (delivered_by IS NULL));

CREATE INDEX cases_to_call ON cases USING btree (department) WHERE (call_task = 'open'::text);

CREATE INDEX cases_to_dispatch ON cases USING btree (department, number) WHERE ((collection = ANY (ARRAY['to-send'::text, 'post'::text])) AND (delivered_by IS NULL) AND (papers IS DISTINCT FROM 'result-under-way'::text));

CREATE INDEX cases_unreached ON cases USING btree (department) WHERE (reach = ANY (ARRAY['unreached'::text, 'unnamed'::text]));

CREATE INDEX cases_waiting ON cases USING btree (department, due_on, number) INCLUDE (status, item, region, channel, assignee, due_stage, clock_from) WHERE ((handler IS NULL) AND (status = ANY (ARRAY['provisionally_accepted'::text, 'correction_requested'::text, 'suspended'::text])));

CREATE INDEX changes_at ON changes USING btree (at);

CREATE INDEX counted_answers_hashes ON counted_answers USING gin (hashes) WITH (fastupdate=off);

CREATE INDEX counted_answers_unread ON counted_answers USING btree (number) WHERE (made_by = ''::text);

CREATE INDEX decision_counts_by_month ON decision_counts USING btree (month);

CREATE INDEX decision_totals_by_month ON decision_totals USING btree (month);

CREATE INDEX declaration_checks_open ON declaration_checks USING btree (department, due_on, number) WHERE (outcome IS NULL);

CREATE INDEX declaration_checks_untrue ON declaration_checks USING btree (applicant, checked_at) WHERE (outcome = 'untrue'::text);

CREATE INDEX document_figures_by_month ON document_figures USING btree (month);

CREATE INDEX document_totals_by_month ON document_totals USING btree (month);

CREATE INDEX drafts_of_applicant ON drafts USING btree (applicant, updated_at);

CREATE UNIQUE INDEX erasures_of_case ON erasures USING btree (number, target) WHERE (status <> 'dropped'::text);

CREATE INDEX erasures_waiting ON erasures USING btree (number) WHERE (status = ANY (ARRAY['proposed'::text, 'asked'::text]));

CREATE INDEX event_counts_by_month ON event_counts USING btree (month);

CREATE INDEX event_totals_by_month ON event_totals USING btree (month);

CREATE INDEX evidence_asked ON evidence USING btree (source, asked_at) INCLUDE (paper, item, status, was_late, answered_at) WHERE ((asked_at IS NOT NULL) AND (origin IS NULL));

CREATE INDEX evidence_checks_of_evidence ON evidence_checks USING btree (evidence, compared_at);

CREATE UNIQUE INDEX evidence_consents_open ON evidence_consents USING btree (evidence) WHERE (ended_at IS NULL);

CREATE INDEX evidence_of_applicant ON evidence USING btree (applicant, consented_at DESC, id);

CREATE UNIQUE INDEX evidence_of_draft ON evidence USING btree (draft, document) WHERE (draft IS NOT NULL);

CREATE INDEX evidence_to_recheck_waiting ON evidence_to_recheck USING btree (number) WHERE (doubted_at IS NULL);

CREATE INDEX evidence_unseen ON evidence USING btree (applicant) WHERE (status = 'provided'::text);

CREATE INDEX evidence_waiting ON evidence USING btree (source_kind, source, due_at, id) WHERE (status = ANY (ARRAY['asked'::text, 'overdue'::text]));

CREATE INDEX external_cases_awaited ON external_cases USING btree (applicant, changed_at, number) WHERE (status = ANY (ARRAY['correction_requested'::text, 'provisionally_accepted'::text]));

CREATE INDEX external_cases_of_applicant ON external_cases USING btree (applicant, changed_at, number);

CREATE INDEX external_totals_by_month ON external_totals USING btree (month);

CREATE INDEX finding_figures_by_month ON finding_figures USING btree (month);

CREATE INDEX findings_listed ON findings USING btree (department, month, kind, item, what, number) WHERE (kind <> 'filed'::text);

CREATE INDEX former_filters_in_force ON former_filters USING btree (id) WHERE (until IS NULL);

CREATE INDEX former_filters_of_queue ON former_filters USING btree (queue, until);

CREATE INDEX ix_case_references_found_by ON case_references USING btree (found_by);

CREATE INDEX ix_case_references_number ON case_references USING btree (number);

CREATE INDEX joint_cases_of_applicant ON joint_cases USING btree (applicant, number DESC);

CREATE INDEX joint_cases_plain ON joint_cases USING btree (number) WHERE (request_digest <> ''::text);

CREATE INDEX joint_part_history_of_part ON joint_part_history USING btree (joint, item);

CREATE INDEX joint_parts_plain ON joint_parts USING btree (joint, item) WHERE (form IS NOT NULL);

CREATE INDEX offers_account ON offers USING btree (account) WHERE (account IS NOT NULL);

CREATE UNIQUE INDEX offers_number ON offers USING btree (number) WHERE (number IS NOT NULL);

CREATE INDEX opinions_of_case ON opinions USING btree (number, asked_at);

CREATE INDEX opinions_plain_answer ON opinions USING btree (id) WHERE (answer <> ALL (ARRAY[''::text, '[encrypted]'::text]));

CREATE INDEX opinions_plain_question ON opinions USING btree (id) WHERE (question <> ALL (ARRAY[''::text, '[encrypted]'::text]));

CREATE INDEX opinions_wanted ON opinions USING btree (department, until) WHERE (ended_at IS NULL);

CREATE INDEX outbox_unsent ON ONLY outbox USING btree (id) WHERE ("position" IS NULL);

CREATE INDEX proof_seals_due ON proof_seals USING btree (next_at) WHERE (next_at IS NOT NULL);

CREATE INDEX proposals_of_case ON proposals USING btree (number, serial);

CREATE UNIQUE INDEX proposals_open ON proposals USING btree (number) WHERE (ended_at IS NULL);

CREATE INDEX queue_requests_open ON queue_requests USING btree (requested_at) WHERE (finished_at IS NULL);

CREATE INDEX rate_limits_full ON rate_limits USING btree (full_at);

CREATE INDEX record_enquiries_waiting ON record_enquiries USING btree (registry, asked_at) WHERE (status = 'waiting'::text);

CREATE INDEX record_proofs_by_last_day ON record_proofs USING btree (valid_until);

CREATE INDEX record_proofs_of_holder ON record_proofs USING btree (holder, issued_at, id);

CREATE INDEX registry_questions_due ON registry_questions USING btree (registry, next_attempt_at) WHERE (outcome IS NULL);

CREATE INDEX registry_questions_of_evidence ON registry_questions USING btree (evidence);

CREATE INDEX registry_questions_over ON registry_questions USING btree (finished_at) WHERE (outcome IS NOT NULL);

CREATE INDEX replays_open ON replays USING btree (requested_at) WHERE (finished_at IS NULL);

CREATE INDEX result_downloads_of ON result_downloads USING btree (result, at DESC);

CREATE INDEX result_seals_due ON result_seals USING btree (next_at) WHERE (next_at IS NOT NULL);

CREATE INDEX results_ending ON results USING btree (holder, valid_until) WHERE (status = 'valid'::text);

CREATE INDEX results_held ON results USING btree (holder, issued_at DESC, id);

CREATE INDEX results_numbers ON results USING gin (number_hashes) WITH (fastupdate=off) WHERE (number_hashes <> '{}'::text[]);

CREATE INDEX results_of_office ON results USING btree (department, item, region) WHERE (decision = 'approved'::text);

CREATE INDEX results_renewed ON results USING btree (valid_until) WHERE ((status = 'superseded'::text) AND (end_reason = 'renewed'::text));

CREATE INDEX results_revoked ON results USING btree (item, number) WHERE (status = 'revoked'::text);

CREATE INDEX results_shapes ON results USING btree (holder, shape, id);

CREATE INDEX results_unread ON results USING btree (id) WHERE ((number_hashes IS NULL) AND (decision = 'approved'::text));

CREATE UNIQUE INDEX results_valid ON results USING btree (number) WHERE (status = 'valid'::text);

CREATE INDEX results_values ON results USING gin (value_hashes) WITH (fastupdate=off) WHERE (value_hashes IS NOT NULL);

CREATE INDEX results_without_company ON results USING btree (number) WHERE (starts_with(holder, 'company:'::text) AND (company IS NULL) AND (decision = 'approved'::text) AND (status = 'valid'::text));

CREATE INDEX results_without_issuer ON results USING btree (id) WHERE (issuer_name IS NULL);

CREATE INDEX schedule_calendar ON schedule USING btree (name, COALESCE((((data)::jsonb ->> 'calendar'::text))::integer, 0)) WHERE (name = ANY (ARRAY['case-clock'::text, 'declaration-check'::text, 'evidence-limit'::text]));

CREATE INDEX schedule_next ON schedule USING btree (name, next_at);

CREATE INDEX schedule_overdue ON schedule USING btree (name, due_at);

CREATE INDEX second_officer_of_case ON second_officer_requests USING btree (number) WHERE (outcome = 'confirmed'::text);

CREATE INDEX second_officer_of_department ON second_officer_requests USING btree (department, asked_at, number) WHERE (ended_at IS NULL);

CREATE INDEX second_officer_requests_plain_note ON second_officer_requests USING btree (id) WHERE (note <> ALL (ARRAY[''::text, '[encrypted]'::text]));

CREATE UNIQUE INDEX second_officer_waiting ON second_officer_requests USING btree (number) WHERE (ended_at IS NULL);

CREATE INDEX signing_rules_by_department ON signing_rules USING btree (department);

CREATE INDEX standard_texts_of_department ON standard_texts USING btree (department);

CREATE UNIQUE INDEX subscriptions_name ON subscriptions USING btree (owner, name) WHERE (removed_at IS NULL);

CREATE INDEX subscriptions_of_owner ON subscriptions USING btree (owner, name, created_at);

CREATE INDEX subscriptions_to_end ON subscriptions USING btree (ends_at) WHERE (ended_at IS NULL);

CREATE INDEX tickets_of_account ON tickets USING btree (account) WHERE (account IS NOT NULL);

CREATE INDEX tickets_of_agent ON tickets USING btree (agent) WHERE (agent IS NOT NULL);

CREATE INDEX tickets_of_day ON tickets USING btree (hall, day, state);

CREATE UNIQUE INDEX tickets_one_booking ON tickets USING btree (account, hall, line) WHERE (state = 'booked'::text);

CREATE INDEX webhook_attempts_of ON webhook_attempts USING btree (subscription, id);

CREATE INDEX webhook_attempts_of_delivery ON webhook_attempts USING btree (delivery);

CREATE INDEX webhook_deliveries_due ON webhook_deliveries USING btree (subscription, next_attempt_at) WHERE (next_attempt_at IS NOT NULL);

CREATE INDEX webhook_deliveries_failed ON webhook_deliveries USING btree (subscription, id) WHERE (status = 'failed'::text);

CREATE INDEX webhook_deliveries_finished ON webhook_deliveries USING btree (finished_at) WHERE (finished_at IS NOT NULL);

CREATE INDEX webhook_deliveries_of ON webhook_deliveries USING btree (subscription, id);

CREATE INDEX webhook_deliveries_pending ON webhook_deliveries USING btree (subscription, subject, id) WHERE (status = 'pending'::text);

CREATE INDEX webhook_deliveries_requested ON webhook_deliveries USING btree (id) WHERE (status = 'requested'::text);

CREATE UNIQUE INDEX webhook_deliveries_turn ON webhook_deliveries USING btree (subscription, subject) WHERE (next_attempt_at IS NOT NULL);

CREATE INDEX withdrawn_seals_of_result ON withdrawn_seals USING btree (result);

CREATE TRIGGER case_file_changed AFTER INSERT ON case_notes FOR EACH ROW WHEN (true) EXECUTE FUNCTION record_case_file_change();

CREATE TRIGGER case_file_changed AFTER UPDATE ON erasures FOR EACH ROW WHEN ((new.status = 'erased'::text)) EXECUTE FUNCTION record_case_file_change();

CREATE TRIGGER case_file_changed AFTER UPDATE OF sha256 ON result_seals FOR EACH ROW WHEN (((old.sha256 IS NULL) AND (new.sha256 IS NOT NULL))) EXECUTE FUNCTION record_case_file_change();

CREATE TRIGGER case_file_changed AFTER UPDATE OF status, valid_until ON results FOR EACH ROW WHEN (((old.status <> new.status) OR (old.valid_until IS DISTINCT FROM new.valid_until))) EXECUTE FUNCTION record_case_file_change();

CREATE TRIGGER case_history_is_append_only BEFORE DELETE OR UPDATE ON case_history FOR EACH ROW EXECUTE FUNCTION refuse_change();

CREATE TRIGGER count_anew AFTER UPDATE OF form, form_revision ON cases FOR EACH ROW WHEN ((((new.form IS NOT NULL) AND (old.form IS DISTINCT FROM new.form)) OR (old.form_revision <> new.form_revision))) EXECUTE FUNCTION count_anew();

CREATE TRIGGER item_versions_stay BEFORE DELETE OR UPDATE ON item_versions FOR EACH ROW EXECUTE FUNCTION refuse_change_of_item();

CREATE TRIGGER look_at_seal AFTER UPDATE OF status, valid_until ON results FOR EACH ROW WHEN (((old.status IS DISTINCT FROM new.status) OR (old.valid_until IS DISTINCT FROM new.valid_until))) EXECUTE FUNCTION look_at_seal();

CREATE TRIGGER note_agent AFTER INSERT ON case_history FOR EACH ROW WHEN ((new.actor = 'agent'::text)) EXECUTE FUNCTION note_agent();

CREATE TRIGGER note_handovers AFTER INSERT ON successors FOR EACH STATEMENT EXECUTE FUNCTION note_handovers();

CREATE TRIGGER outbox_inserted AFTER INSERT ON outbox FOR EACH STATEMENT EXECUTE FUNCTION notify_outbox();

CREATE TRIGGER reindex_holder AFTER UPDATE OF form, form_revision ON cases FOR EACH ROW WHEN ((((new.form IS NOT NULL) AND (old.form IS DISTINCT FROM new.form)) OR (old.form_revision <> new.form_revision))) EXECUTE FUNCTION reindex_holder();

CREATE TRIGGER total_deleted AFTER DELETE ON decision_counts REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION update_decision_totals();

CREATE TRIGGER total_deleted AFTER DELETE ON document_figures REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION update_document_totals();

CREATE TRIGGER total_deleted AFTER DELETE ON event_counts REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION update_event_totals();

CREATE TRIGGER total_deleted AFTER DELETE ON external_cases REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION update_external_totals();

CREATE TRIGGER total_inserted AFTER INSERT ON decision_counts REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_decision_totals();

CREATE TRIGGER total_inserted AFTER INSERT ON document_figures REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_document_totals();

CREATE TRIGGER total_inserted AFTER INSERT ON event_counts REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_event_totals();

CREATE TRIGGER total_inserted AFTER INSERT ON external_cases REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_external_totals();

CREATE TRIGGER total_updated AFTER UPDATE ON decision_counts REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_decision_totals();

CREATE TRIGGER total_updated AFTER UPDATE ON document_figures REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_document_totals();

CREATE TRIGGER total_updated AFTER UPDATE ON event_counts REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_event_totals();

CREATE TRIGGER total_updated AFTER UPDATE ON external_cases REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION update_external_totals();

CREATE TRIGGER wake AFTER UPDATE ON catalogue_revision FOR EACH STATEMENT EXECUTE FUNCTION wake();

CREATE TRIGGER wake AFTER INSERT ON record_enquiries FOR EACH ROW WHEN ((new.status = 'waiting'::text)) EXECUTE FUNCTION wake();

CREATE TRIGGER wake AFTER INSERT ON registry_questions FOR EACH STATEMENT EXECUTE FUNCTION wake();

CREATE TRIGGER withhold_ratings BEFORE INSERT ON webhook_deliveries FOR EACH ROW WHEN ((new.type ~ '^case\.(rated|rating-changed|rectification-[a-z-]+)(\.|$)'::text)) EXECUTE FUNCTION drop_partner_delivery();

ALTER TABLE ONLY absent_documents
    ADD CONSTRAINT absent_documents_draft_fkey FOREIGN KEY (draft) REFERENCES drafts(id) ON DELETE CASCADE;

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_draft_fkey FOREIGN KEY (draft) REFERENCES drafts(id) ON DELETE SET NULL;

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_joint_fkey FOREIGN KEY (joint) REFERENCES joint_cases(number);

ALTER TABLE ONLY attachments
    ADD CONSTRAINT attachments_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY case_addresses
    ADD CONSTRAINT case_addresses_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY case_form_versions
    ADD CONSTRAINT case_form_versions_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY case_form_versions
    ADD CONSTRAINT case_form_versions_part_entry_fkey FOREIGN KEY (part_entry) REFERENCES joint_part_history(id);

ALTER TABLE ONLY case_history
    ADD CONSTRAINT case_history_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY case_notes
    ADD CONSTRAINT case_notes_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY case_notices
    ADD CONSTRAINT case_notices_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY case_references
    ADD CONSTRAINT case_references_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY cases
    ADD CONSTRAINT cases_joint_fkey FOREIGN KEY (joint) REFERENCES joint_cases(number);

ALTER TABLE ONLY closed_account_cases
    ADD CONSTRAINT closed_account_cases_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY decision_grounds
    ADD CONSTRAINT decision_grounds_result_fkey FOREIGN KEY (result) REFERENCES results(id) ON DELETE CASCADE;

ALTER TABLE ONLY declaration_checks
    ADD CONSTRAINT declaration_checks_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY declarations
    ADD CONSTRAINT declarations_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY draft_handovers
    ADD CONSTRAINT draft_handovers_draft_fkey FOREIGN KEY (draft) REFERENCES drafts(id) ON DELETE CASCADE;

ALTER TABLE ONLY erasures
    ADD CONSTRAINT erasures_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY evidence_checks
    ADD CONSTRAINT evidence_checks_evidence_fkey FOREIGN KEY (evidence) REFERENCES evidence(id);

ALTER TABLE ONLY evidence_consents
    ADD CONSTRAINT evidence_consents_evidence_fkey FOREIGN KEY (evidence) REFERENCES evidence(id);

ALTER TABLE ONLY evidence
    ADD CONSTRAINT evidence_draft_fkey FOREIGN KEY (draft) REFERENCES drafts(id) ON DELETE SET NULL;

ALTER TABLE ONLY evidence
    ADD CONSTRAINT evidence_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY evidence_to_recheck
    ADD CONSTRAINT evidence_to_recheck_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY form_confirmations
    ADD CONSTRAINT form_confirmations_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY form_links
    ADD CONSTRAINT form_links_form_fkey FOREIGN KEY (form) REFERENCES checked_forms(id);

ALTER TABLE ONLY former_filters
    ADD CONSTRAINT former_filters_agreement_fkey FOREIGN KEY (agreement) REFERENCES agreements(id);

ALTER TABLE ONLY item_draft_history
    ADD CONSTRAINT item_draft_history_code_fkey FOREIGN KEY (code) REFERENCES item_drafts(code);

ALTER TABLE ONLY joint_declarations
    ADD CONSTRAINT joint_declarations_joint_fkey FOREIGN KEY (joint) REFERENCES joint_cases(number);

ALTER TABLE ONLY joint_part_history
    ADD CONSTRAINT joint_part_history_joint_item_fkey FOREIGN KEY (joint, item) REFERENCES joint_parts(joint, item);

ALTER TABLE ONLY joint_parts
    ADD CONSTRAINT joint_parts_joint_fkey FOREIGN KEY (joint) REFERENCES joint_cases(number);

ALTER TABLE ONLY joint_parts
    ADD CONSTRAINT joint_parts_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY offer_unread_cells
    ADD CONSTRAINT offer_unread_cells_list_fkey FOREIGN KEY (list) REFERENCES offer_lists(id) ON DELETE CASCADE;

ALTER TABLE ONLY offers
    ADD CONSTRAINT offers_list_fkey FOREIGN KEY (list) REFERENCES offer_lists(id) ON DELETE CASCADE;

ALTER TABLE ONLY opinions
    ADD CONSTRAINT opinions_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY progress_access
    ADD CONSTRAINT progress_access_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY proposals
    ADD CONSTRAINT proposals_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY published_items
    ADD CONSTRAINT published_items_code_version_fkey FOREIGN KEY (code, version) REFERENCES item_versions(code, version);

ALTER TABLE ONLY registry_questions
    ADD CONSTRAINT registry_questions_evidence_fkey FOREIGN KEY (evidence) REFERENCES evidence(id);

ALTER TABLE ONLY registry_questions
    ADD CONSTRAINT registry_questions_registry_fkey FOREIGN KEY (registry) REFERENCES registries(name);

ALTER TABLE ONLY result_documents
    ADD CONSTRAINT result_documents_result_fkey FOREIGN KEY (result) REFERENCES results(id);

ALTER TABLE ONLY result_downloads
    ADD CONSTRAINT result_downloads_result_fkey FOREIGN KEY (result) REFERENCES results(id);

ALTER TABLE ONLY result_entries
    ADD CONSTRAINT result_entries_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY result_seals
    ADD CONSTRAINT result_seals_result_fkey FOREIGN KEY (result) REFERENCES results(id);

ALTER TABLE ONLY results
    ADD CONSTRAINT results_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY second_officer_requests
    ADD CONSTRAINT second_officer_requests_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY step_records
    ADD CONSTRAINT step_records_number_fkey FOREIGN KEY (number) REFERENCES cases(number);

ALTER TABLE ONLY subscriptions
    ADD CONSTRAINT subscriptions_agreement_fkey FOREIGN KEY (agreement) REFERENCES agreements(id);

ALTER TABLE ONLY webhook_attempts
    ADD CONSTRAINT webhook_attempts_delivery_fkey FOREIGN KEY (delivery) REFERENCES webhook_deliveries(id) ON DELETE CASCADE;

ALTER TABLE ONLY webhook_attempts
    ADD CONSTRAINT webhook_attempts_subscription_fkey FOREIGN KEY (subscription) REFERENCES webhooks(subscription) ON DELETE CASCADE;

ALTER TABLE ONLY webhook_deliveries
    ADD CONSTRAINT webhook_deliveries_subscription_fkey FOREIGN KEY (subscription) REFERENCES webhooks(subscription) ON DELETE CASCADE;

ALTER TABLE ONLY webhooks
    ADD CONSTRAINT webhooks_subscription_fkey FOREIGN KEY (subscription) REFERENCES subscriptions(id);

ALTER TABLE ONLY withdrawn_seals
    ADD CONSTRAINT withdrawn_seals_result_fkey FOREIGN KEY (result) REFERENCES results(id);
