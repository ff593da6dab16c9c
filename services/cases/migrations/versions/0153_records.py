"""Add record types, registers of records, enquiries, proofs and their counts."""

from alembic import op

revision = "0153"
down_revision = "0152"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE registries
            ADD COLUMN record_types text[] NOT NULL DEFAULT '{}',
            ADD COLUMN max_requests integer NOT NULL DEFAULT 4,
            ADD COLUMN region text,
            ADD COLUMN at_counter boolean NOT NULL DEFAULT false;
        CREATE TABLE record_types (
            code text, version integer, description jsonb NOT NULL, saved_at timestamptz NOT NULL,
            PRIMARY KEY (code, version)
        );
        -- Unlogged, so that no backup, WAL archive or standby has a record that somebody has only looked at.
        CREATE UNLOGGED TABLE record_enquiries (
            id uuid PRIMARY KEY, account text NOT NULL, client text NOT NULL, clerk text, registry text NOT NULL,
            type text NOT NULL, period jsonb, status text NOT NULL, asked_at timestamptz NOT NULL,
            taken_until timestamptz, content bytea
        );
        CREATE INDEX record_enquiries_waiting ON record_enquiries (registry, asked_at) WHERE status = 'waiting';
        CREATE TRIGGER wake AFTER INSERT ON record_enquiries
            FOR EACH ROW WHEN (NEW.status = 'waiting') EXECUTE FUNCTION wake();
        CREATE TABLE record_proofs (
            id uuid PRIMARY KEY, proof_number text NOT NULL UNIQUE, holder text NOT NULL, type text NOT NULL,
            heading jsonb NOT NULL, content bytea NOT NULL, code_hash bytea NOT NULL UNIQUE,
            shows_values boolean NOT NULL, issued_at timestamptz NOT NULL, valid_until date NOT NULL,
            revoked_at timestamptz
        );
        CREATE INDEX record_proofs_of_holder ON record_proofs (holder, issued_at, id);
        CREATE INDEX record_proofs_by_last_day ON record_proofs (valid_until);
        CREATE TABLE proof_seals (
            id uuid PRIMARY KEY REFERENCES record_proofs, next_at timestamptz, asked_at timestamptz,
            attempts integer NOT NULL DEFAULT 0, identifier text, fault text, media_type text, length integer,
            sha256 text
        );
        CREATE INDEX proof_seals_due ON proof_seals (next_at) WHERE next_at IS NOT NULL;
        CREATE TABLE record_counts (
            hour timestamptz, registry text, enquiries integer NOT NULL, provided integer NOT NULL,
            failed integer NOT NULL, proofs integer NOT NULL, requests integer NOT NULL, milliseconds bigint NOT NULL,
            PRIMARY KEY (hour, registry)
        );
        CREATE TABLE clerk_enquiries (
            day date, clerk text, hall text, enquiries integer NOT NULL, PRIMARY KEY (day, clerk)
        )
        """
    )
