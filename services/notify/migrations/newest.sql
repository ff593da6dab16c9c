SET LOCAL check_function_bodies = false;

CREATE FUNCTION wake() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN PERFORM pg_notify(TG_TABLE_NAME, ''); RETURN NULL; END $$;

CREATE FUNCTION wake_for_code() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN PERFORM pg_notify('codes', ''); RETURN NULL; END $$;

CREATE TABLE alembic_version (
    version_num character varying(32) NOT NULL
);

CREATE TABLE bookings (
    ticket text NOT NULL,
    starts_at timestamp with time zone,
    changed_at timestamp with time zone NOT NULL
);

CREATE TABLE bulletin_files (
    id uuid NOT NULL,
    bulletin uuid NOT NULL,
    name text NOT NULL,
    description text NOT NULL,
    begun_at timestamp with time zone DEFAULT now() NOT NULL,
    part text,
    length bigint,
    media_type text,
    sha256 text,
    abandoned_at timestamp with time zone,
    CONSTRAINT bulletin_files_check CHECK ((num_nulls(part, length, media_type, sha256) = ANY (ARRAY[0, 4])))
);

CREATE TABLE bulletin_versions (
    bulletin uuid NOT NULL,
    version integer NOT NULL,
    status text NOT NULL,
    content jsonb NOT NULL,
    words text NOT NULL,
    authors text[] NOT NULL,
    approver text,
    published_at timestamp with time zone,
    return_reason text,
    CONSTRAINT bulletin_versions_check CHECK ((approver <> ALL (authors))),
    CONSTRAINT bulletin_versions_check1 CHECK (((status = 'published'::text) = (published_at IS NOT NULL))),
    CONSTRAINT bulletin_versions_status_check CHECK ((status = ANY (ARRAY['draft'::text, 'submitted'::text, 'approved'::text, 'published'::text])))
);

CREATE TABLE bulletins (
    id uuid NOT NULL,
    department text NOT NULL,
    revision integer DEFAULT 1 NOT NULL,
    changed_at timestamp with time zone DEFAULT now() NOT NULL,
    public integer,
    published_at timestamp with time zone,
    updated_at timestamp with time zone,
    withdrawn_at timestamp with time zone,
    withdrawn_by text,
    reason text,
    CONSTRAINT bulletins_check CHECK (((public IS NULL) = (published_at IS NULL))),
    CONSTRAINT bulletins_check1 CHECK (((public IS NULL) = (updated_at IS NULL))),
    CONSTRAINT bulletins_check2 CHECK (((withdrawn_at IS NULL) = (reason IS NULL)))
);

CREATE TABLE bundle_parts (
    number text NOT NULL,
    bundle text NOT NULL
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

CREATE TABLE company_members (
    company text NOT NULL,
    account text NOT NULL,
    items text[] NOT NULL
);

CREATE TABLE company_names (
    company text NOT NULL,
    name text NOT NULL,
    version bigint NOT NULL
);

CREATE TABLE conversions (
    name text NOT NULL,
    cursor text DEFAULT ''::text NOT NULL,
    converted bigint DEFAULT 0 NOT NULL,
    unreadable bigint DEFAULT 0 NOT NULL,
    finished_at timestamp with time zone
);

CREATE TABLE deliveries (
    id uuid NOT NULL,
    event_id uuid NOT NULL,
    event text NOT NULL,
    recipient text NOT NULL,
    channel text NOT NULL,
    number text,
    item text,
    status text DEFAULT 'pending'::text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    locked_until timestamp with time zone,
    last_error text,
    sent_at timestamp with time zone,
    department text,
    provider text,
    reference text,
    text_version integer,
    listed_in uuid,
    halls text[],
    printed_at timestamp with time zone,
    unanswered integer DEFAULT 0 NOT NULL,
    correlation_id text,
    ticket jsonb,
    on_behalf_of text,
    traceparent text,
    CONSTRAINT deliveries_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'printed'::text, 'sent'::text, 'delivered'::text, 'failed'::text])))
);

CREATE TABLE escalations (
    event_id uuid NOT NULL,
    number text NOT NULL,
    item text NOT NULL,
    department text NOT NULL,
    role text NOT NULL,
    at timestamp with time zone NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    region text,
    told text DEFAULT 'case.escalated'::text NOT NULL,
    excluded text[] DEFAULT '{}'::text[] NOT NULL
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

CREATE TABLE message_texts (
    event text NOT NULL,
    version integer NOT NULL,
    channel text NOT NULL,
    texts jsonb NOT NULL,
    approved jsonb NOT NULL,
    author text NOT NULL,
    saved_at timestamp with time zone DEFAULT now() NOT NULL,
    published_at timestamp with time zone
);

CREATE TABLE messages (
    id uuid NOT NULL,
    event_id uuid NOT NULL,
    event text NOT NULL,
    recipient text NOT NULL,
    number text,
    item text,
    at timestamp with time zone NOT NULL,
    read_at timestamp with time zone,
    change text,
    notice text,
    department text,
    text_version integer,
    wording text,
    answer_by date,
    is_helped boolean DEFAULT false NOT NULL,
    reach text,
    ticket jsonb,
    on_behalf_of text,
    awaits_agents boolean DEFAULT false NOT NULL
);

CREATE TABLE news_channels (
    channel text NOT NULL
);

CREATE TABLE preferences (
    subject text NOT NULL,
    locale text,
    channels text[] NOT NULL,
    topics jsonb DEFAULT '{}'::jsonb NOT NULL,
    time_zone text,
    quiet_hours jsonb,
    digest text,
    CONSTRAINT preferences_check CHECK (((time_zone IS NOT NULL) OR ((quiet_hours IS NULL) AND (digest IS NULL)))),
    CONSTRAINT preferences_digest_check CHECK ((digest = ANY (ARRAY['day'::text, 'week'::text])))
);

CREATE TABLE process_starts (
    process text NOT NULL,
    commit text NOT NULL,
    settings jsonb NOT NULL
);

CREATE TABLE providers (
    name text NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    rests_until timestamp with time zone DEFAULT now() NOT NULL,
    spent double precision DEFAULT 0 NOT NULL,
    spent_at timestamp with time zone DEFAULT now() NOT NULL,
    counted_on date,
    day_count integer DEFAULT 0 NOT NULL
);

CREATE TABLE refused_texts (
    provider text NOT NULL,
    text text NOT NULL,
    about text NOT NULL,
    reason text NOT NULL,
    refused_at timestamp with time zone DEFAULT now() NOT NULL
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

CREATE TABLE unstaffed_offices (
    department text NOT NULL,
    region text NOT NULL,
    since timestamp with time zone NOT NULL,
    is_reported boolean DEFAULT false NOT NULL
);

CREATE TABLE unsubscribe_tokens (
    subject text NOT NULL,
    topic text NOT NULL,
    token uuid DEFAULT gen_random_uuid() NOT NULL
);

CREATE TABLE wordings (
    about text NOT NULL,
    version text NOT NULL,
    texts jsonb NOT NULL
);

INSERT INTO alembic_version VALUES ('0047');

ALTER TABLE ONLY alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);

ALTER TABLE ONLY bookings
    ADD CONSTRAINT bookings_pkey PRIMARY KEY (ticket);

ALTER TABLE ONLY bulletin_files
    ADD CONSTRAINT bulletin_files_pkey PRIMARY KEY (id);

ALTER TABLE ONLY bulletin_versions
    ADD CONSTRAINT bulletin_versions_pkey PRIMARY KEY (bulletin, version);

ALTER TABLE ONLY bulletins
    ADD CONSTRAINT bulletins_pkey PRIMARY KEY (id);

ALTER TABLE ONLY bundle_parts
    ADD CONSTRAINT bundle_parts_pkey PRIMARY KEY (number);

ALTER TABLE ONLY changes
    ADD CONSTRAINT changes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY city_copy
    ADD CONSTRAINT city_copy_pkey PRIMARY KEY (edition, part);

ALTER TABLE ONLY company_members
    ADD CONSTRAINT company_members_pkey PRIMARY KEY (company, account);

ALTER TABLE ONLY company_names
    ADD CONSTRAINT company_names_pkey PRIMARY KEY (company);

ALTER TABLE ONLY conversions
    ADD CONSTRAINT conversions_pkey PRIMARY KEY (name);

ALTER TABLE ONLY deliveries
    ADD CONSTRAINT deliveries_event_id_recipient_channel_key UNIQUE (event_id, recipient, channel);

ALTER TABLE ONLY deliveries
    ADD CONSTRAINT deliveries_pkey PRIMARY KEY (id);

ALTER TABLE ONLY escalations
    ADD CONSTRAINT escalations_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY inbox_conflicts
    ADD CONSTRAINT inbox_conflicts_pkey PRIMARY KEY (source, subject, sequence);

ALTER TABLE ONLY inbox_cursor
    ADD CONSTRAINT inbox_cursor_pkey PRIMARY KEY (source, subject);

ALTER TABLE ONLY inbox_parked
    ADD CONSTRAINT inbox_parked_pkey PRIMARY KEY (source, subject, sequence);

ALTER TABLE ONLY message_texts
    ADD CONSTRAINT message_texts_pkey PRIMARY KEY (event, version);

ALTER TABLE ONLY messages
    ADD CONSTRAINT messages_event_id_recipient_key UNIQUE (event_id, recipient);

ALTER TABLE ONLY messages
    ADD CONSTRAINT messages_pkey PRIMARY KEY (id);

ALTER TABLE ONLY news_channels
    ADD CONSTRAINT news_channels_pkey PRIMARY KEY (channel);

ALTER TABLE ONLY preferences
    ADD CONSTRAINT preferences_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY process_starts
    ADD CONSTRAINT process_starts_pkey PRIMARY KEY (process);

ALTER TABLE ONLY providers
    ADD CONSTRAINT providers_pkey PRIMARY KEY (name);

ALTER TABLE ONLY refused_texts
    ADD CONSTRAINT refused_texts_pkey PRIMARY KEY (provider, text);

ALTER TABLE ONLY schedule
    ADD CONSTRAINT schedule_name_key_key UNIQUE (name, key);

ALTER TABLE ONLY schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (id);

ALTER TABLE ONLY unstaffed_offices
    ADD CONSTRAINT unstaffed_offices_pkey PRIMARY KEY (department, region);

ALTER TABLE ONLY unsubscribe_tokens
    ADD CONSTRAINT unsubscribe_tokens_pkey PRIMARY KEY (subject, topic);

ALTER TABLE ONLY unsubscribe_tokens
    ADD CONSTRAINT unsubscribe_tokens_token_key UNIQUE (token);

ALTER TABLE ONLY wordings
    ADD CONSTRAINT wordings_pkey PRIMARY KEY (about, version);

CREATE INDEX bulletin_files_of_bulletin ON bulletin_files USING btree (bulletin);

CREATE INDEX bulletin_files_unused ON bulletin_files USING btree (begun_at) WHERE ((part IS NULL) OR (abandoned_at IS NOT NULL));

CREATE INDEX bulletins_latest ON bulletins USING btree (updated_at DESC, id DESC) WHERE ((public IS NOT NULL) AND (withdrawn_at IS NULL));

CREATE INDEX bulletins_of_department ON bulletins USING btree (department, changed_at DESC, id DESC);

CREATE INDEX changes_at ON changes USING btree (at);

CREATE INDEX deliveries_bounced ON deliveries USING btree (created_at) WHERE (last_error ~~ 'undelivered%'::text);

CREATE INDEX deliveries_ended ON deliveries USING btree (created_at) WHERE (status <> 'pending'::text);

CREATE INDEX deliveries_given_up ON deliveries USING btree (next_attempt_at) WHERE (status = 'failed'::text);

CREATE INDEX deliveries_listed ON deliveries USING btree (listed_in) WHERE (listed_in IS NOT NULL);

CREATE INDEX deliveries_of_case ON deliveries USING btree (number) WHERE (number IS NOT NULL);

CREATE INDEX deliveries_of_invitations ON deliveries USING btree (recipient, sent_at) WHERE (event = ANY (ARRAY['rating.invited'::text, 'rating.reminded'::text]));

CREATE INDEX deliveries_of_recipient ON deliveries USING btree (recipient);

CREATE INDEX deliveries_of_reference ON deliveries USING btree (reference, provider) WHERE (reference IS NOT NULL);

CREATE INDEX deliveries_on_behalf ON deliveries USING btree (on_behalf_of) WHERE (on_behalf_of <> ''::text);

CREATE INDEX deliveries_to_post ON deliveries USING btree (department, created_at) WHERE ((channel = 'letter'::text) AND (status = ANY (ARRAY['pending'::text, 'printed'::text])));

CREATE INDEX deliveries_waiting ON deliveries USING btree (channel, next_attempt_at) WHERE (status = 'pending'::text);

CREATE INDEX escalations_next ON escalations USING btree (next_attempt_at);

CREATE INDEX messages_asking ON messages USING btree (answer_by) WHERE (answer_by IS NOT NULL);

CREATE INDEX messages_awaiting_agents ON messages USING btree (at, id) WHERE awaits_agents;

CREATE INDEX messages_of_case ON messages USING btree (number) WHERE (number IS NOT NULL);

CREATE INDEX messages_of_matter ON messages USING btree (recipient, number, at DESC);

CREATE INDEX messages_of_recipient ON messages USING btree (recipient, at DESC, id DESC);

CREATE INDEX messages_on_behalf ON messages USING btree (on_behalf_of) WHERE (on_behalf_of <> ''::text);

CREATE INDEX messages_unread ON messages USING btree (recipient) WHERE (read_at IS NULL);

CREATE INDEX messages_watched ON messages USING btree (at) WHERE ((event = ANY (ARRAY['question.asked'::text, 'case.approved'::text, 'case.refused'::text, 'case.not-accepted'::text, 'case.answered'::text, 'case.acknowledged'::text, 'reminder.step-due'::text])) AND (reach IS DISTINCT FROM 'reached'::text));

CREATE INDEX schedule_next ON schedule USING btree (name, next_at);

CREATE INDEX schedule_overdue ON schedule USING btree (name, due_at);

CREATE TRIGGER wake AFTER INSERT ON bulletin_versions FOR EACH STATEMENT EXECUTE FUNCTION wake();

CREATE TRIGGER wake AFTER INSERT ON deliveries FOR EACH STATEMENT EXECUTE FUNCTION wake();

CREATE TRIGGER wake AFTER INSERT ON escalations FOR EACH STATEMENT EXECUTE FUNCTION wake();

CREATE TRIGGER wake_for_code AFTER INSERT ON deliveries FOR EACH ROW WHEN ((new.channel ~~ 'code-%'::text)) EXECUTE FUNCTION wake_for_code();

ALTER TABLE ONLY bulletin_versions
    ADD CONSTRAINT bulletin_versions_bulletin_fkey FOREIGN KEY (bulletin) REFERENCES bulletins(id) ON DELETE CASCADE;
