SET LOCAL check_function_bodies = false;

CREATE FUNCTION forget_office_token() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
        BEGIN
            UPDATE office_posts SET renewal = NULL, sign_out_hint = NULL, groups = '{}'
            WHERE subject = OLD.subject AND upstream = OLD.upstream;
            RETURN NULL;
        END $$;

CREATE FUNCTION notify_outbox() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN PERFORM pg_notify('outbox', ''); RETURN NULL; END $$;

CREATE FUNCTION record_access_change() RETURNS trigger
    LANGUAGE plpgsql
    SET client_min_messages TO 'notice'
    AS $$
    BEGIN
        INSERT INTO access_changes (key) VALUES (TG_ARGV[0] || ':' || (to_jsonb(coalesce(NEW, OLD)) ->> TG_ARGV[1]));
        RAISE NOTICE 'onehall: access changed';
        RETURN NULL;
    END $$;

CREATE FUNCTION refuse_change_of_access_log() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    BEGIN RAISE EXCEPTION 'the access log is append-only' USING ERRCODE = 'restrict_violation'; END $$;

CREATE FUNCTION refuse_removal_of_access_log() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    BEGIN
        IF EXISTS (
            SELECT FROM gone WHERE position IS NULL OR position > (SELECT coalesce(max(last), 0) FROM access_log_cuts)
        ) THEN
            RAISE EXCEPTION 'the access log is append-only' USING ERRCODE = 'restrict_violation';
        END IF;
        RETURN NULL;
    END $$;

CREATE FUNCTION wake() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN PERFORM pg_notify(TG_TABLE_NAME, ''); RETURN NULL; END $$;

CREATE TABLE access_changes (
    id bigint NOT NULL,
    key text NOT NULL,
    transaction_id xid8 DEFAULT pg_current_xact_id() NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);

ALTER TABLE access_changes ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME access_changes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE access_log (
    id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    account text NOT NULL,
    viewer text NOT NULL,
    client text NOT NULL,
    role text NOT NULL,
    department text,
    channel text NOT NULL,
    what text NOT NULL,
    number text,
    purpose text NOT NULL,
    "position" bigint,
    hash bytea,
    hall text,
    detail text,
    CONSTRAINT access_log_check CHECK ((("position" IS NULL) = (hash IS NULL))),
    CONSTRAINT access_log_position_check CHECK (("position" > 0))
);

CREATE TABLE access_log_checks (
    id bigint NOT NULL,
    checked_at timestamp with time zone NOT NULL,
    "position" bigint NOT NULL,
    fault text
);

ALTER TABLE access_log_checks ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME access_log_checks_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE access_log_cuts (
    number integer NOT NULL,
    first bigint NOT NULL,
    last bigint NOT NULL,
    hash bytea NOT NULL,
    before timestamp with time zone NOT NULL,
    cut_at timestamp with time zone NOT NULL,
    digest bytea NOT NULL,
    sealed bytea NOT NULL,
    CONSTRAINT access_log_cuts_check CHECK ((last >= first)),
    CONSTRAINT access_log_cuts_number_check CHECK ((number > 0))
);

CREATE TABLE access_log_head (
    is_only boolean NOT NULL,
    sealed bytea NOT NULL,
    CONSTRAINT access_log_head_is_only_check CHECK (is_only)
);

CREATE TABLE accounts (
    subject text NOT NULL,
    username text NOT NULL,
    password_hash text,
    name text NOT NULL,
    locale text NOT NULL,
    roles text[] NOT NULL,
    department text,
    sequence bigint NOT NULL,
    registered_at timestamp with time zone NOT NULL,
    assurance smallint DEFAULT 1 NOT NULL,
    closed_at timestamp with time zone,
    hall text,
    disabled_at timestamp with time zone,
    language_chosen boolean DEFAULT false NOT NULL,
    joined_to text,
    large_text boolean,
    paused_roles text[] DEFAULT '{}'::text[] NOT NULL,
    staff_number text,
    erased_at timestamp with time zone,
    region text,
    CONSTRAINT accounts_assurance_check CHECK (((assurance >= 1) AND (assurance <= 3))),
    CONSTRAINT companies_cannot_sign_in CHECK (((NOT starts_with(subject, 'company:'::text)) OR ((password_hash IS NULL) AND (roles = '{}'::text[]))))
);

CREATE TABLE alembic_version (
    version_num character varying(32) NOT NULL
);

CREATE TABLE assurance_changes (
    id bigint NOT NULL,
    subject text NOT NULL,
    level smallint NOT NULL,
    method text NOT NULL,
    by text,
    at timestamp with time zone NOT NULL
);

ALTER TABLE assurance_changes ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME assurance_changes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE authorization_codes (
    code_hash text NOT NULL,
    client_id text NOT NULL,
    subject text NOT NULL,
    redirect_uri text NOT NULL,
    scope text NOT NULL,
    nonce text,
    code_challenge text NOT NULL,
    signed_in_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    claims jsonb,
    dpop_jkt text,
    amr text[] DEFAULT '{pwd}'::text[] NOT NULL,
    sid text
);

CREATE TABLE browser_sessions (
    secret_hash text NOT NULL,
    subject text NOT NULL,
    channel text NOT NULL,
    signed_in_at timestamp with time zone NOT NULL,
    seen_at timestamp with time zone NOT NULL,
    signed_in_for text,
    amr text[] DEFAULT '{pwd}'::text[] NOT NULL,
    sid text NOT NULL,
    browser text,
    proved_at timestamp with time zone
);

CREATE TABLE ceremonies (
    secret_hash text NOT NULL,
    purpose text NOT NULL,
    subject text,
    challenge bytea NOT NULL,
    expires_at timestamp with time zone NOT NULL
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

CREATE TABLE claim_notices (
    subject text NOT NULL,
    told_at timestamp with time zone NOT NULL
);

CREATE TABLE client_assertions (
    client_id text NOT NULL,
    jti_hash text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE client_sessions (
    sid text NOT NULL,
    client_id text NOT NULL,
    subject text NOT NULL,
    began_at timestamp with time zone NOT NULL
);

CREATE TABLE clients (
    id text NOT NULL,
    name text NOT NULL,
    secret_hash text,
    auth_methods text[] NOT NULL,
    redirect_uris text[] NOT NULL,
    post_logout_uris text[] NOT NULL,
    grants text[] NOT NULL,
    scopes text[] NOT NULL,
    first_party boolean NOT NULL,
    channel text NOT NULL,
    department text,
    organisation text,
    ends_at timestamp with time zone,
    is_disabled boolean DEFAULT false NOT NULL,
    jwks jsonb,
    require_par boolean DEFAULT false NOT NULL,
    id_token_alg text DEFAULT 'ES256'::text NOT NULL,
    userinfo_alg text,
    access_token_seconds integer,
    refresh_token_seconds integer,
    requires_dpop boolean DEFAULT false NOT NULL,
    subject_type text DEFAULT 'public'::text NOT NULL,
    sector text,
    backchannel_logout_uri text,
    registration_hash text,
    hall text,
    previous_secret_hash text,
    previous_secret_ends_at timestamp with time zone,
    last_used_at timestamp with time zone,
    use_recorded_since timestamp with time zone DEFAULT now() NOT NULL,
    generation integer DEFAULT 0 NOT NULL,
    CONSTRAINT clients_access_token_seconds_check CHECK ((access_token_seconds > 0)),
    CONSTRAINT clients_id_token_alg_check CHECK ((id_token_alg = ANY (ARRAY['ES256'::text, 'RS256'::text]))),
    CONSTRAINT clients_refresh_token_seconds_check CHECK ((refresh_token_seconds > 0)),
    CONSTRAINT clients_subject_type_check CHECK ((subject_type = ANY (ARRAY['public'::text, 'pairwise'::text]))),
    CONSTRAINT clients_userinfo_alg_check CHECK ((userinfo_alg = ANY (ARRAY['ES256'::text, 'RS256'::text])))
);

CREATE TABLE code_factors (
    subject text NOT NULL,
    kind text NOT NULL,
    added_at timestamp with time zone NOT NULL
);

CREATE TABLE companies (
    subject text NOT NULL,
    credit_code text NOT NULL,
    address text NOT NULL,
    is_deregistered boolean DEFAULT false NOT NULL,
    checked_at timestamp with time zone NOT NULL,
    candidate text,
    candidate_clerk text,
    candidate_at timestamp with time zone,
    version integer DEFAULT 0 NOT NULL
);

CREATE TABLE company_members (
    id uuid NOT NULL,
    company text NOT NULL,
    person text,
    role text NOT NULL,
    items text[] NOT NULL,
    named text,
    named_index bytea,
    proof text,
    needs_review boolean NOT NULL,
    offered_at timestamp with time zone NOT NULL,
    offered_by text NOT NULL,
    accepted_at timestamp with time zone,
    ended_at timestamp with time zone,
    ended_by text
);

CREATE TABLE consents (
    subject text NOT NULL,
    client_id text NOT NULL,
    scopes text[] NOT NULL,
    given_at timestamp with time zone NOT NULL,
    reported_sub text
);

CREATE TABLE conversions (
    name text NOT NULL,
    cursor text DEFAULT ''::text NOT NULL,
    converted bigint DEFAULT 0 NOT NULL,
    unreadable bigint DEFAULT 0 NOT NULL,
    finished_at timestamp with time zone
);

CREATE TABLE dead_letter_listings (
    queue text NOT NULL,
    requested_at timestamp with time zone,
    listed_at timestamp with time zone,
    total bigint DEFAULT 0 NOT NULL,
    letters jsonb DEFAULT '[]'::jsonb NOT NULL
);

CREATE TABLE device_authorizations (
    device_code_hash text NOT NULL,
    user_code_hash text NOT NULL,
    client_id text NOT NULL,
    scope text NOT NULL,
    device_name text,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    interval_seconds integer NOT NULL,
    polled_at timestamp with time zone,
    decision text,
    subject text,
    signed_in_at timestamp with time zone,
    amr text[] DEFAULT '{pwd}'::text[] NOT NULL
);

CREATE TABLE dpop_proofs (
    id text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE endpoints (
    id text NOT NULL,
    subject text NOT NULL,
    channel text NOT NULL,
    sealed bytea NOT NULL,
    address_hash text NOT NULL,
    sid text NOT NULL,
    browser text,
    added_at timestamp with time zone NOT NULL
);

CREATE TABLE failed_sign_ins (
    account text NOT NULL,
    method text NOT NULL,
    role text NOT NULL,
    department text,
    channel text NOT NULL,
    detail text NOT NULL,
    attempts integer NOT NULL,
    first_at timestamp with time zone NOT NULL,
    last_at timestamp with time zone NOT NULL
);

CREATE TABLE first_operator_links (
    code_hash text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE former_signing_keys (
    kid text NOT NULL,
    public_jwk jsonb NOT NULL,
    removed_at timestamp with time zone NOT NULL
);

CREATE TABLE history (
    dropped bigint NOT NULL
);

CREATE TABLE identifiers (
    subject text NOT NULL,
    kind text NOT NULL,
    sealed bytea NOT NULL,
    blind_index bytea NOT NULL,
    key_id text NOT NULL,
    confirmed_at timestamp with time zone,
    unreachable_at timestamp with time zone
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

CREATE TABLE initial_access_tokens (
    token_hash text NOT NULL,
    uses_left integer NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    CONSTRAINT initial_access_tokens_uses_left_check CHECK ((uses_left >= 0))
);

CREATE TABLE invited_identifiers (
    id uuid NOT NULL,
    subject text NOT NULL,
    kind text NOT NULL,
    sealed bytea NOT NULL,
    blind_index bytea NOT NULL,
    key_id text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE logout_notices (
    id text NOT NULL,
    client_id text NOT NULL,
    subject text NOT NULL,
    sid text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    next_attempt_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL
);

CREATE TABLE look_reports (
    id uuid NOT NULL,
    entry uuid NOT NULL,
    account text NOT NULL,
    reason bytea NOT NULL,
    reported_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    answer bytea,
    answered_at timestamp with time zone,
    answered_by text,
    CONSTRAINT look_reports_check CHECK ((((answered_at IS NULL) = (answer IS NULL)) AND ((answered_at IS NULL) = (answered_by IS NULL))))
);

CREATE TABLE mandate_requests (
    id uuid NOT NULL,
    agent text NOT NULL,
    phone_index bytea NOT NULL,
    named text NOT NULL,
    item text,
    asked_at timestamp with time zone NOT NULL,
    answered_at timestamp with time zone,
    answer text,
    principal text,
    mandate uuid
);

CREATE TABLE mandates (
    id uuid NOT NULL,
    kind text NOT NULL,
    principal text NOT NULL,
    agent text,
    named text,
    item text,
    number text,
    created_at timestamp with time zone NOT NULL,
    accepted_at timestamp with time zone,
    ends_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    ended_by text,
    confirmed_by text,
    client text,
    proof text,
    countersigned_by text,
    rests_since timestamp with time zone,
    named_index bytea,
    CONSTRAINT mandates_check CHECK ((agent <> principal)),
    CONSTRAINT mandates_kind_check CHECK ((kind = ANY (ARRAY['authorisation'::text, 'guardianship'::text]))),
    CONSTRAINT mandates_scope CHECK ((((item IS NULL) AND (number IS NULL) AND (confirmed_by IS NOT NULL)) OR ((kind = 'authorisation'::text) AND ((item IS NULL) <> (number IS NULL)) AND (confirmed_by IS NULL))))
);

CREATE TABLE new_staff (
    id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    account text NOT NULL,
    department text NOT NULL,
    roles text[] NOT NULL,
    added_by text,
    reason text
);

CREATE TABLE office_posts (
    subject text NOT NULL,
    upstream text NOT NULL,
    groups text[] NOT NULL,
    roles text[] NOT NULL,
    department text,
    hall text,
    renewal bytea,
    refused_at timestamp with time zone,
    sign_out_hint bytea,
    check_error text
);

CREATE TABLE office_revocations (
    upstream text NOT NULL,
    person_hash bytea NOT NULL,
    roles text[] NOT NULL,
    groups text[] NOT NULL,
    post text NOT NULL
);

CREATE TABLE offices (
    upstream text NOT NULL,
    rules jsonb NOT NULL,
    has_list boolean NOT NULL,
    read_at timestamp with time zone
);

CREATE TABLE one_time_codes (
    challenge text NOT NULL,
    purpose text NOT NULL,
    subject text,
    kind text,
    locale text,
    address_hash text NOT NULL,
    address bytea,
    code_hash text,
    code bytea,
    attempts integer NOT NULL,
    issued_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    is_claim boolean,
    asked_from text,
    series text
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

CREATE TABLE passkeys (
    id text NOT NULL,
    subject text NOT NULL,
    name text NOT NULL,
    public_key bytea NOT NULL,
    sign_count bigint NOT NULL,
    is_backed_up boolean NOT NULL,
    transports text[] NOT NULL,
    added_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone
);

CREATE TABLE pending_sign_ins (
    secret_hash text NOT NULL,
    subject text NOT NULL,
    channel text NOT NULL,
    amr text[] NOT NULL,
    request text,
    must_enrol boolean NOT NULL,
    begun_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL,
    code_challenge text,
    proved_at timestamp with time zone,
    needs_phone boolean DEFAULT false NOT NULL
);

CREATE TABLE postal_addresses (
    subject text NOT NULL,
    sealed bytea NOT NULL,
    changed_at timestamp with time zone NOT NULL
);

CREATE TABLE presences (
    secret_hash text NOT NULL,
    subject text NOT NULL,
    clerk text NOT NULL,
    way text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE process_starts (
    process text NOT NULL,
    commit text NOT NULL,
    settings jsonb NOT NULL
);

CREATE TABLE pushed_requests (
    uri_hash text NOT NULL,
    client_id text NOT NULL,
    parameters text NOT NULL,
    is_opened boolean NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    answer bytea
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

CREATE TABLE recoveries (
    id text NOT NULL,
    subject text NOT NULL,
    way text NOT NULL,
    loses_factors boolean NOT NULL,
    begun_at timestamp with time zone NOT NULL,
    ready_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    locale text
);

CREATE TABLE recovery_attempts (
    secret_hash text NOT NULL,
    subject text,
    way text NOT NULL,
    challenge text NOT NULL,
    other_challenge text,
    proofs text[] NOT NULL,
    begun_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    locale text
);

CREATE TABLE recovery_codes (
    subject text NOT NULL,
    code_hash text NOT NULL,
    used_at timestamp with time zone
);

CREATE TABLE refresh_tokens (
    token_hash text NOT NULL,
    family_id text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    spent_at timestamp with time zone,
    successor bytea
);

CREATE TABLE registrations (
    secret_hash text NOT NULL,
    addresses bytea NOT NULL,
    locale text NOT NULL,
    challenges jsonb NOT NULL,
    proved text[] NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE registry_checks (
    id bigint NOT NULL,
    subject text NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    outcome text
);

ALTER TABLE registry_checks ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME registry_checks_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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

CREATE TABLE revoked_access_tokens (
    jti text NOT NULL,
    expires_at timestamp with time zone NOT NULL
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

CREATE TABLE sealed_secrets (
    name text NOT NULL,
    sealed bytea NOT NULL
);

CREATE TABLE security_notice_addresses (
    notice text NOT NULL,
    kind text NOT NULL,
    is_former boolean NOT NULL,
    subject text NOT NULL,
    sealed bytea NOT NULL,
    blind_index bytea NOT NULL,
    key_id text NOT NULL,
    confirmed_at timestamp with time zone,
    is_displaced boolean DEFAULT false NOT NULL
);

CREATE TABLE security_notices (
    id text NOT NULL,
    subject text NOT NULL,
    change text NOT NULL,
    told_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    code_hash text,
    recovery text,
    locale text,
    sealed_code bytea
);

CREATE TABLE signing_keys (
    kid text NOT NULL,
    public_jwk jsonb NOT NULL,
    private_key bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    alg text DEFAULT 'ES256'::text NOT NULL,
    current_from timestamp with time zone NOT NULL
);

CREATE TABLE token_families (
    id text NOT NULL,
    client_id text NOT NULL,
    subject text NOT NULL,
    scope text NOT NULL,
    signed_in_at timestamp with time zone NOT NULL,
    created_at timestamp with time zone NOT NULL,
    code_hash text,
    revoked_at timestamp with time zone,
    claims jsonb,
    dpop_jkt text,
    amr text[] DEFAULT '{pwd}'::text[] NOT NULL,
    sid text,
    told text[] DEFAULT '{}'::text[] NOT NULL
);

CREATE TABLE totp_factors (
    subject text NOT NULL,
    secret bytea NOT NULL,
    last_step bigint NOT NULL,
    added_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone
);

CREATE TABLE unsent_forms (
    id text NOT NULL,
    subject text NOT NULL,
    clerk text,
    sealed bytea NOT NULL,
    kept_at timestamp with time zone NOT NULL
);

CREATE TABLE upstream_arrivals (
    secret_hash text NOT NULL,
    upstream text NOT NULL,
    sealed bytea NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE upstream_links (
    upstream text NOT NULL,
    their_subject text NOT NULL,
    subject text NOT NULL,
    linked_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL,
    tells_time boolean
);

CREATE TABLE upstreams (
    name text NOT NULL,
    kind text NOT NULL,
    label jsonb NOT NULL,
    source text NOT NULL,
    options bytea NOT NULL,
    is_open boolean NOT NULL,
    added_at timestamp with time zone NOT NULL,
    added_options jsonb DEFAULT '{}'::jsonb NOT NULL
);

CREATE TABLE user_code_tries (
    subject text NOT NULL,
    began_at timestamp with time zone NOT NULL,
    wrong integer NOT NULL
);

CREATE TABLE visits (
    secret_hash text NOT NULL,
    subject text NOT NULL,
    clerk text NOT NULL,
    family_id text NOT NULL,
    scope text NOT NULL,
    began_at timestamp with time zone NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    checks text[] DEFAULT '{}'::text[] NOT NULL,
    membership uuid,
    guardianship uuid
);

CREATE TABLE web_sessions (
    secret_hash text NOT NULL,
    client_id text NOT NULL,
    subject text NOT NULL,
    family_id text NOT NULL,
    tokens bytea NOT NULL,
    access_token_expires_at timestamp with time zone NOT NULL,
    created_at timestamp with time zone NOT NULL,
    seen_at timestamp with time zone NOT NULL,
    sid text
);

INSERT INTO alembic_version VALUES ('0075');

INSERT INTO history VALUES (0);

ALTER TABLE ONLY access_changes
    ADD CONSTRAINT access_changes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY access_log_checks
    ADD CONSTRAINT access_log_checks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY access_log_cuts
    ADD CONSTRAINT access_log_cuts_last_key UNIQUE (last);

ALTER TABLE ONLY access_log_cuts
    ADD CONSTRAINT access_log_cuts_pkey PRIMARY KEY (number);

ALTER TABLE ONLY access_log_head
    ADD CONSTRAINT access_log_head_pkey PRIMARY KEY (is_only);

ALTER TABLE ONLY access_log
    ADD CONSTRAINT access_log_pkey PRIMARY KEY (id);

ALTER TABLE ONLY access_log
    ADD CONSTRAINT access_log_position_key UNIQUE ("position");

ALTER TABLE ONLY accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY accounts
    ADD CONSTRAINT accounts_username_key UNIQUE (username);

ALTER TABLE ONLY alembic_version
    ADD CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num);

ALTER TABLE ONLY assurance_changes
    ADD CONSTRAINT assurance_changes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY authorization_codes
    ADD CONSTRAINT authorization_codes_pkey PRIMARY KEY (code_hash);

ALTER TABLE ONLY browser_sessions
    ADD CONSTRAINT browser_sessions_pkey PRIMARY KEY (secret_hash);

ALTER TABLE ONLY browser_sessions
    ADD CONSTRAINT browser_sessions_sid_key UNIQUE (sid);

ALTER TABLE ONLY ceremonies
    ADD CONSTRAINT ceremonies_pkey PRIMARY KEY (secret_hash);

ALTER TABLE ONLY changes
    ADD CONSTRAINT changes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY claim_notices
    ADD CONSTRAINT claim_notices_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY client_assertions
    ADD CONSTRAINT client_assertions_pkey PRIMARY KEY (client_id, jti_hash);

ALTER TABLE ONLY client_sessions
    ADD CONSTRAINT client_sessions_pkey PRIMARY KEY (sid, client_id);

ALTER TABLE ONLY clients
    ADD CONSTRAINT clients_pkey PRIMARY KEY (id);

ALTER TABLE ONLY code_factors
    ADD CONSTRAINT code_factors_pkey PRIMARY KEY (subject, kind);

ALTER TABLE ONLY companies
    ADD CONSTRAINT companies_credit_code_key UNIQUE (credit_code);

ALTER TABLE ONLY companies
    ADD CONSTRAINT companies_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY company_members
    ADD CONSTRAINT company_members_pkey PRIMARY KEY (id);

ALTER TABLE ONLY consents
    ADD CONSTRAINT consents_pkey PRIMARY KEY (subject, client_id);

ALTER TABLE ONLY conversions
    ADD CONSTRAINT conversions_pkey PRIMARY KEY (name);

ALTER TABLE ONLY dead_letter_listings
    ADD CONSTRAINT dead_letter_listings_pkey PRIMARY KEY (queue);

ALTER TABLE ONLY device_authorizations
    ADD CONSTRAINT device_authorizations_pkey PRIMARY KEY (device_code_hash);

ALTER TABLE ONLY device_authorizations
    ADD CONSTRAINT device_authorizations_user_code_hash_key UNIQUE (user_code_hash);

ALTER TABLE ONLY dpop_proofs
    ADD CONSTRAINT dpop_proofs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY endpoints
    ADD CONSTRAINT endpoints_pkey PRIMARY KEY (id);

ALTER TABLE ONLY failed_sign_ins
    ADD CONSTRAINT failed_sign_ins_pkey PRIMARY KEY (account, method);

ALTER TABLE ONLY first_operator_links
    ADD CONSTRAINT first_operator_links_pkey PRIMARY KEY (code_hash);

ALTER TABLE ONLY former_signing_keys
    ADD CONSTRAINT former_signing_keys_pkey PRIMARY KEY (kid);

ALTER TABLE ONLY identifiers
    ADD CONSTRAINT identifiers_pkey PRIMARY KEY (subject, kind);

ALTER TABLE ONLY inbox_conflicts
    ADD CONSTRAINT inbox_conflicts_pkey PRIMARY KEY (source, subject, sequence);

ALTER TABLE ONLY inbox_cursor
    ADD CONSTRAINT inbox_cursor_pkey PRIMARY KEY (source, subject);

ALTER TABLE ONLY inbox_parked
    ADD CONSTRAINT inbox_parked_pkey PRIMARY KEY (source, subject, sequence);

ALTER TABLE ONLY initial_access_tokens
    ADD CONSTRAINT initial_access_tokens_pkey PRIMARY KEY (token_hash);

ALTER TABLE ONLY invited_identifiers
    ADD CONSTRAINT invited_identifiers_pkey PRIMARY KEY (id);

ALTER TABLE ONLY logout_notices
    ADD CONSTRAINT logout_notices_pkey PRIMARY KEY (id);

ALTER TABLE ONLY look_reports
    ADD CONSTRAINT look_reports_entry_key UNIQUE (entry);

ALTER TABLE ONLY look_reports
    ADD CONSTRAINT look_reports_pkey PRIMARY KEY (id);

ALTER TABLE ONLY mandate_requests
    ADD CONSTRAINT mandate_requests_pkey PRIMARY KEY (id);

ALTER TABLE ONLY mandates
    ADD CONSTRAINT mandates_pkey PRIMARY KEY (id);

ALTER TABLE ONLY new_staff
    ADD CONSTRAINT new_staff_pkey PRIMARY KEY (id);

ALTER TABLE ONLY office_posts
    ADD CONSTRAINT office_posts_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY office_revocations
    ADD CONSTRAINT office_revocations_pkey PRIMARY KEY (upstream, person_hash);

ALTER TABLE ONLY offices
    ADD CONSTRAINT offices_pkey PRIMARY KEY (upstream);

ALTER TABLE ONLY one_time_codes
    ADD CONSTRAINT one_time_codes_pkey PRIMARY KEY (challenge);

ALTER TABLE ONLY passkeys
    ADD CONSTRAINT passkeys_pkey PRIMARY KEY (id);

ALTER TABLE ONLY pending_sign_ins
    ADD CONSTRAINT pending_sign_ins_pkey PRIMARY KEY (secret_hash);

ALTER TABLE ONLY postal_addresses
    ADD CONSTRAINT postal_addresses_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY presences
    ADD CONSTRAINT presences_pkey PRIMARY KEY (secret_hash);

ALTER TABLE ONLY process_starts
    ADD CONSTRAINT process_starts_pkey PRIMARY KEY (process);

ALTER TABLE ONLY pushed_requests
    ADD CONSTRAINT pushed_requests_pkey PRIMARY KEY (uri_hash);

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

ALTER TABLE ONLY recoveries
    ADD CONSTRAINT recoveries_pkey PRIMARY KEY (id);

ALTER TABLE ONLY recoveries
    ADD CONSTRAINT recoveries_subject_way_key UNIQUE (subject, way);

ALTER TABLE ONLY recovery_attempts
    ADD CONSTRAINT recovery_attempts_pkey PRIMARY KEY (secret_hash);

ALTER TABLE ONLY recovery_codes
    ADD CONSTRAINT recovery_codes_pkey PRIMARY KEY (subject, code_hash);

ALTER TABLE ONLY refresh_tokens
    ADD CONSTRAINT refresh_tokens_pkey PRIMARY KEY (token_hash);

ALTER TABLE ONLY registrations
    ADD CONSTRAINT registrations_pkey PRIMARY KEY (secret_hash);

ALTER TABLE ONLY registry_checks
    ADD CONSTRAINT registry_checks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY replays
    ADD CONSTRAINT replays_pkey PRIMARY KEY (id);

ALTER TABLE ONLY revoked_access_tokens
    ADD CONSTRAINT revoked_access_tokens_pkey PRIMARY KEY (jti);

ALTER TABLE ONLY schedule
    ADD CONSTRAINT schedule_name_key_key UNIQUE (name, key);

ALTER TABLE ONLY schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (id);

ALTER TABLE ONLY sealed_secrets
    ADD CONSTRAINT sealed_secrets_pkey PRIMARY KEY (name);

ALTER TABLE ONLY security_notice_addresses
    ADD CONSTRAINT security_notice_addresses_pkey PRIMARY KEY (notice, kind, is_former, is_displaced);

ALTER TABLE ONLY security_notices
    ADD CONSTRAINT security_notices_code_hash_key UNIQUE (code_hash);

ALTER TABLE ONLY security_notices
    ADD CONSTRAINT security_notices_pkey PRIMARY KEY (id);

ALTER TABLE ONLY signing_keys
    ADD CONSTRAINT signing_keys_pkey PRIMARY KEY (kid);

ALTER TABLE ONLY token_families
    ADD CONSTRAINT token_families_code_hash_key UNIQUE (code_hash);

ALTER TABLE ONLY token_families
    ADD CONSTRAINT token_families_pkey PRIMARY KEY (id);

ALTER TABLE ONLY totp_factors
    ADD CONSTRAINT totp_factors_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY unsent_forms
    ADD CONSTRAINT unsent_forms_pkey PRIMARY KEY (id);

ALTER TABLE ONLY upstream_arrivals
    ADD CONSTRAINT upstream_arrivals_pkey PRIMARY KEY (secret_hash);

ALTER TABLE ONLY upstream_links
    ADD CONSTRAINT upstream_links_pkey PRIMARY KEY (upstream, their_subject);

ALTER TABLE ONLY upstreams
    ADD CONSTRAINT upstreams_pkey PRIMARY KEY (name);

ALTER TABLE ONLY user_code_tries
    ADD CONSTRAINT user_code_tries_pkey PRIMARY KEY (subject);

ALTER TABLE ONLY visits
    ADD CONSTRAINT visits_pkey PRIMARY KEY (secret_hash);

ALTER TABLE ONLY web_sessions
    ADD CONSTRAINT web_sessions_pkey PRIMARY KEY (secret_hash);

CREATE INDEX access_changes_by_transaction ON access_changes USING btree (transaction_id);

CREATE INDEX access_log_by_time ON access_log USING btree (at, id);

CREATE INDEX access_log_of_account ON access_log USING btree (account, at, id);

CREATE INDEX access_log_of_case ON access_log USING btree (number, at, id) WHERE (number IS NOT NULL);

CREATE INDEX access_log_of_department ON access_log USING btree (department, at, id) WHERE (department IS NOT NULL);

CREATE INDEX access_log_of_kind ON access_log USING btree (what, at, id);

CREATE INDEX access_log_of_viewer ON access_log USING btree (viewer, at, id);

CREATE INDEX access_log_unsealed ON access_log USING btree (at, id) WHERE (hash IS NULL);

CREATE INDEX accounts_joined ON accounts USING btree (joined_to) WHERE (joined_to IS NOT NULL);

CREATE INDEX accounts_of_staff ON accounts USING btree (username) WHERE ((roles <> '{}'::text[]) OR (disabled_at IS NOT NULL));

CREATE INDEX accounts_to_erase ON accounts USING btree (closed_at) WHERE ((closed_at IS NOT NULL) AND (erased_at IS NULL) AND (joined_to IS NULL));

CREATE INDEX assurance_changes_by_method ON assurance_changes USING btree (method);

CREATE INDEX changes_at ON changes USING btree (at);

CREATE INDEX companies_by_check ON companies USING btree (checked_at);

CREATE INDEX company_members_invited ON company_members USING btree (named_index) WHERE (accepted_at IS NULL);

CREATE INDEX company_members_of_company ON company_members USING btree (company);

CREATE INDEX company_members_of_person ON company_members USING btree (person);

CREATE UNIQUE INDEX company_members_once ON company_members USING btree (company, person) WHERE ((accepted_at IS NOT NULL) AND (ended_at IS NULL));

CREATE UNIQUE INDEX company_members_one_representative ON company_members USING btree (company) WHERE ((role = 'representative'::text) AND (ended_at IS NULL));

CREATE UNIQUE INDEX consents_by_reported_sub ON consents USING btree (client_id, reported_sub) WHERE (reported_sub IS NOT NULL);

CREATE UNIQUE INDEX endpoints_address ON endpoints USING btree (channel, address_hash);

CREATE INDEX guardianships_waiting ON mandates USING btree (created_at, id) WHERE ((kind = 'guardianship'::text) AND (accepted_at IS NULL) AND (ended_at IS NULL));

CREATE INDEX ix_assurance_changes_subject ON assurance_changes USING btree (subject);

CREATE INDEX ix_browser_sessions_subject ON browser_sessions USING btree (subject);

CREATE INDEX ix_client_sessions_subject ON client_sessions USING btree (subject);

CREATE INDEX ix_device_authorizations_client_id ON device_authorizations USING btree (client_id);

CREATE INDEX ix_dpop_proofs_expires_at ON dpop_proofs USING btree (expires_at);

CREATE INDEX ix_endpoints_sid ON endpoints USING btree (sid);

CREATE INDEX ix_endpoints_subject ON endpoints USING btree (subject);

CREATE INDEX ix_identifiers_blind_index ON identifiers USING btree (blind_index);

CREATE INDEX ix_identifiers_key_id ON identifiers USING btree (key_id);

CREATE INDEX ix_office_posts_upstream ON office_posts USING btree (upstream);

CREATE INDEX ix_passkeys_subject ON passkeys USING btree (subject);

CREATE INDEX ix_pending_sign_ins_subject ON pending_sign_ins USING btree (subject);

CREATE INDEX ix_recoveries_expires_at ON recoveries USING btree (expires_at);

CREATE INDEX ix_recovery_attempts_expires_at ON recovery_attempts USING btree (expires_at);

CREATE INDEX ix_recovery_attempts_subject ON recovery_attempts USING btree (subject);

CREATE INDEX ix_refresh_tokens_family_id ON refresh_tokens USING btree (family_id);

CREATE INDEX ix_registrations_expires_at ON registrations USING btree (expires_at);

CREATE INDEX ix_registry_checks_subject ON registry_checks USING btree (subject);

CREATE INDEX ix_security_notice_addresses_subject ON security_notice_addresses USING btree (subject);

CREATE INDEX ix_security_notices_expires_at ON security_notices USING btree (expires_at);

CREATE INDEX ix_security_notices_subject ON security_notices USING btree (subject);

CREATE INDEX ix_token_families_sid ON token_families USING btree (sid);

CREATE INDEX ix_token_families_subject ON token_families USING btree (subject);

CREATE INDEX ix_unsent_forms_clerk ON unsent_forms USING btree (clerk);

CREATE INDEX ix_unsent_forms_kept_at ON unsent_forms USING btree (kept_at);

CREATE INDEX ix_unsent_forms_subject ON unsent_forms USING btree (subject);

CREATE INDEX ix_upstream_arrivals_expires_at ON upstream_arrivals USING btree (expires_at);

CREATE INDEX ix_upstream_links_subject ON upstream_links USING btree (subject);

CREATE INDEX ix_upstream_links_upstream ON upstream_links USING btree (upstream);

CREATE INDEX ix_visits_family_id ON visits USING btree (family_id);

CREATE INDEX ix_web_sessions_family_id ON web_sessions USING btree (family_id);

CREATE INDEX ix_web_sessions_sid ON web_sessions USING btree (sid);

CREATE INDEX ix_web_sessions_subject ON web_sessions USING btree (subject);

CREATE INDEX logout_notices_due ON logout_notices USING btree (client_id, next_attempt_at, id);

CREATE INDEX look_reports_answered ON look_reports USING btree (answered_at, id) WHERE (answered_at IS NOT NULL);

CREATE INDEX look_reports_of_account ON look_reports USING btree (account);

CREATE INDEX look_reports_open ON look_reports USING btree (reported_at, id) WHERE (answered_at IS NULL);

CREATE INDEX mandate_requests_of_agent ON mandate_requests USING btree (agent, asked_at);

CREATE INDEX mandate_requests_of_phone ON mandate_requests USING btree (phone_index, asked_at);

CREATE INDEX mandate_requests_of_principal ON mandate_requests USING btree (principal);

CREATE INDEX mandates_of_agent ON mandates USING btree (agent, created_at);

CREATE INDEX mandates_of_named ON mandates USING btree (named_index) WHERE (named_index IS NOT NULL);

CREATE INDEX mandates_of_principal ON mandates USING btree (principal, created_at);

CREATE INDEX new_staff_of_department ON new_staff USING btree (department, at, id);

CREATE UNIQUE INDEX one_account_each ON identifiers USING btree (kind, blind_index) WHERE (confirmed_at IS NOT NULL);

CREATE INDEX one_time_codes_address ON one_time_codes USING btree (address_hash, issued_at);

CREATE INDEX one_time_codes_issued ON one_time_codes USING btree (issued_at);

CREATE INDEX one_time_codes_series ON one_time_codes USING btree (series) WHERE (series IS NOT NULL);

CREATE INDEX one_time_codes_subject ON one_time_codes USING btree (subject, issued_at) WHERE (subject IS NOT NULL);

CREATE INDEX outbox_unsent ON ONLY outbox USING btree (id) WHERE ("position" IS NULL);

CREATE INDEX queue_requests_open ON queue_requests USING btree (requested_at) WHERE (finished_at IS NULL);

CREATE INDEX rate_limits_full ON rate_limits USING btree (full_at);

CREATE INDEX replays_open ON replays USING btree (requested_at) WHERE (finished_at IS NULL);

CREATE INDEX schedule_next ON schedule USING btree (name, next_at);

CREATE INDEX schedule_overdue ON schedule USING btree (name, due_at);

CREATE TRIGGER access_log_cuts_stay BEFORE DELETE OR TRUNCATE ON access_log_cuts FOR EACH STATEMENT EXECUTE FUNCTION refuse_change_of_access_log();

CREATE TRIGGER access_log_cuts_stay_as_they_are BEFORE UPDATE ON access_log_cuts FOR EACH ROW WHEN (((to_jsonb(new.*) - 'sealed'::text) <> (to_jsonb(old.*) - 'sealed'::text))) EXECUTE FUNCTION refuse_change_of_access_log();

CREATE TRIGGER access_log_head_stays BEFORE DELETE OR TRUNCATE ON access_log_head FOR EACH STATEMENT EXECUTE FUNCTION refuse_change_of_access_log();

CREATE TRIGGER access_log_is_cut_only AFTER DELETE ON access_log REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION refuse_removal_of_access_log();

CREATE TRIGGER access_log_is_sealed_only BEFORE UPDATE ON access_log FOR EACH ROW WHEN (((old.hash IS NOT NULL) OR (new.hash IS NULL) OR (((to_jsonb(new.*) - 'position'::text) - 'hash'::text) <> ((to_jsonb(old.*) - 'position'::text) - 'hash'::text)))) EXECUTE FUNCTION refuse_change_of_access_log();

CREATE TRIGGER access_log_stays BEFORE TRUNCATE ON access_log FOR EACH STATEMENT EXECUTE FUNCTION refuse_change_of_access_log();

CREATE TRIGGER forget_office_token AFTER DELETE ON upstream_links FOR EACH ROW EXECUTE FUNCTION forget_office_token();

CREATE TRIGGER outbox_inserted AFTER INSERT ON outbox FOR EACH STATEMENT EXECUTE FUNCTION notify_outbox();

CREATE TRIGGER record_access_change AFTER UPDATE ON accounts FOR EACH ROW WHEN (((NOT (old.roles <@ new.roles)) OR (NOT (new.paused_roles <@ old.paused_roles)) OR (new.assurance < old.assurance) OR ((old.roles <> '{}'::text[]) AND ((old.department IS DISTINCT FROM new.department) OR (old.hall IS DISTINCT FROM new.hall) OR (old.region IS DISTINCT FROM new.region))) OR ((old.closed_at IS NULL) AND (new.closed_at IS NOT NULL)) OR ((old.disabled_at IS NULL) AND (new.disabled_at IS NOT NULL)))) EXECUTE FUNCTION record_access_change('account', 'subject');

CREATE TRIGGER record_access_change AFTER UPDATE ON clients FOR EACH ROW WHEN (((new.is_disabled AND (NOT old.is_disabled)) OR (NOT (old.scopes <@ new.scopes)) OR (old.department IS DISTINCT FROM new.department) OR (old.organisation IS DISTINCT FROM new.organisation) OR (old.hall IS DISTINCT FROM new.hall) OR (old.ends_at IS DISTINCT FROM new.ends_at) OR (old.generation <> new.generation))) EXECUTE FUNCTION record_access_change('client', 'id');

CREATE TRIGGER record_access_change AFTER DELETE OR UPDATE ON company_members FOR EACH ROW WHEN (((old.accepted_at IS NOT NULL) AND (old.ended_at IS NULL))) EXECUTE FUNCTION record_access_change('delegation', 'id');

CREATE TRIGGER record_access_change AFTER DELETE OR UPDATE ON mandates FOR EACH ROW WHEN (((old.accepted_at IS NOT NULL) AND (old.ended_at IS NULL))) EXECUTE FUNCTION record_access_change('delegation', 'id');

CREATE TRIGGER record_access_change AFTER INSERT ON revoked_access_tokens FOR EACH ROW WHEN (true) EXECUTE FUNCTION record_access_change('token', 'jti');

CREATE TRIGGER record_access_change AFTER UPDATE OF revoked_at ON token_families FOR EACH ROW WHEN (((old.revoked_at IS NULL) AND (new.revoked_at IS NOT NULL))) EXECUTE FUNCTION record_access_change('family', 'id');

CREATE TRIGGER record_access_change AFTER DELETE ON visits FOR EACH ROW WHEN (true) EXECUTE FUNCTION record_access_change('visit', 'secret_hash');

CREATE TRIGGER wake AFTER INSERT ON logout_notices FOR EACH STATEMENT EXECUTE FUNCTION wake();

ALTER TABLE ONLY assurance_changes
    ADD CONSTRAINT assurance_changes_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY authorization_codes
    ADD CONSTRAINT authorization_codes_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY authorization_codes
    ADD CONSTRAINT authorization_codes_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY browser_sessions
    ADD CONSTRAINT browser_sessions_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY claim_notices
    ADD CONSTRAINT claim_notices_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY client_assertions
    ADD CONSTRAINT client_assertions_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY client_sessions
    ADD CONSTRAINT client_sessions_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY client_sessions
    ADD CONSTRAINT client_sessions_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY code_factors
    ADD CONSTRAINT code_factors_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY companies
    ADD CONSTRAINT companies_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY company_members
    ADD CONSTRAINT company_members_company_fkey FOREIGN KEY (company) REFERENCES companies(subject);

ALTER TABLE ONLY company_members
    ADD CONSTRAINT company_members_person_fkey FOREIGN KEY (person) REFERENCES accounts(subject);

ALTER TABLE ONLY consents
    ADD CONSTRAINT consents_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY consents
    ADD CONSTRAINT consents_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY device_authorizations
    ADD CONSTRAINT device_authorizations_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY device_authorizations
    ADD CONSTRAINT device_authorizations_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY endpoints
    ADD CONSTRAINT endpoints_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY identifiers
    ADD CONSTRAINT identifiers_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY invited_identifiers
    ADD CONSTRAINT invited_identifiers_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY logout_notices
    ADD CONSTRAINT logout_notices_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY logout_notices
    ADD CONSTRAINT logout_notices_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY look_reports
    ADD CONSTRAINT look_reports_account_fkey FOREIGN KEY (account) REFERENCES accounts(subject);

ALTER TABLE ONLY mandate_requests
    ADD CONSTRAINT mandate_requests_agent_fkey FOREIGN KEY (agent) REFERENCES accounts(subject);

ALTER TABLE ONLY mandate_requests
    ADD CONSTRAINT mandate_requests_principal_fkey FOREIGN KEY (principal) REFERENCES accounts(subject);

ALTER TABLE ONLY mandates
    ADD CONSTRAINT mandates_agent_fkey FOREIGN KEY (agent) REFERENCES accounts(subject);

ALTER TABLE ONLY mandates
    ADD CONSTRAINT mandates_principal_fkey FOREIGN KEY (principal) REFERENCES accounts(subject);

ALTER TABLE ONLY office_posts
    ADD CONSTRAINT office_posts_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY office_posts
    ADD CONSTRAINT office_posts_upstream_fkey FOREIGN KEY (upstream) REFERENCES offices(upstream) ON DELETE CASCADE;

ALTER TABLE ONLY office_revocations
    ADD CONSTRAINT office_revocations_upstream_fkey FOREIGN KEY (upstream) REFERENCES offices(upstream) ON DELETE CASCADE;

ALTER TABLE ONLY offices
    ADD CONSTRAINT offices_upstream_fkey FOREIGN KEY (upstream) REFERENCES upstreams(name) ON DELETE CASCADE;

ALTER TABLE ONLY passkeys
    ADD CONSTRAINT passkeys_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY pending_sign_ins
    ADD CONSTRAINT pending_sign_ins_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY postal_addresses
    ADD CONSTRAINT postal_addresses_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY presences
    ADD CONSTRAINT presences_clerk_fkey FOREIGN KEY (clerk) REFERENCES accounts(subject);

ALTER TABLE ONLY presences
    ADD CONSTRAINT presences_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY pushed_requests
    ADD CONSTRAINT pushed_requests_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY recoveries
    ADD CONSTRAINT recoveries_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY recovery_attempts
    ADD CONSTRAINT recovery_attempts_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY recovery_codes
    ADD CONSTRAINT recovery_codes_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY refresh_tokens
    ADD CONSTRAINT refresh_tokens_family_id_fkey FOREIGN KEY (family_id) REFERENCES token_families(id) ON DELETE CASCADE;

ALTER TABLE ONLY registry_checks
    ADD CONSTRAINT registry_checks_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY security_notice_addresses
    ADD CONSTRAINT security_notice_addresses_notice_fkey FOREIGN KEY (notice) REFERENCES security_notices(id) ON DELETE CASCADE;

ALTER TABLE ONLY security_notice_addresses
    ADD CONSTRAINT security_notice_addresses_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY security_notices
    ADD CONSTRAINT security_notices_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY token_families
    ADD CONSTRAINT token_families_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY token_families
    ADD CONSTRAINT token_families_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY totp_factors
    ADD CONSTRAINT totp_factors_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY unsent_forms
    ADD CONSTRAINT unsent_forms_clerk_fkey FOREIGN KEY (clerk) REFERENCES accounts(subject);

ALTER TABLE ONLY unsent_forms
    ADD CONSTRAINT unsent_forms_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY upstream_arrivals
    ADD CONSTRAINT upstream_arrivals_upstream_fkey FOREIGN KEY (upstream) REFERENCES upstreams(name) ON DELETE CASCADE;

ALTER TABLE ONLY upstream_links
    ADD CONSTRAINT upstream_links_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY upstream_links
    ADD CONSTRAINT upstream_links_upstream_fkey FOREIGN KEY (upstream) REFERENCES upstreams(name) ON DELETE CASCADE;

ALTER TABLE ONLY visits
    ADD CONSTRAINT visits_clerk_fkey FOREIGN KEY (clerk) REFERENCES accounts(subject);

ALTER TABLE ONLY visits
    ADD CONSTRAINT visits_family_id_fkey FOREIGN KEY (family_id) REFERENCES token_families(id) ON DELETE CASCADE;

ALTER TABLE ONLY visits
    ADD CONSTRAINT visits_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);

ALTER TABLE ONLY web_sessions
    ADD CONSTRAINT web_sessions_client_id_fkey FOREIGN KEY (client_id) REFERENCES clients(id);

ALTER TABLE ONLY web_sessions
    ADD CONSTRAINT web_sessions_family_id_fkey FOREIGN KEY (family_id) REFERENCES token_families(id) ON DELETE CASCADE;

ALTER TABLE ONLY web_sessions
    ADD CONSTRAINT web_sessions_subject_fkey FOREIGN KEY (subject) REFERENCES accounts(subject);
