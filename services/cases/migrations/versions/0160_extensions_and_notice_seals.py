"""Add the extension of a licence's time limit, and let notices share the proofs' queue of seals."""

from alembic import op

from chassis.tables import build_index

revision = "0160"
down_revision = "0159"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute(
            "ALTER TABLE cases ADD IF NOT EXISTS promised_extension integer NOT NULL DEFAULT 0,"
            " ADD IF NOT EXISTS statutory_extension integer NOT NULL DEFAULT 0"
        )
        op.execute(
            "ALTER TABLE proof_seals DROP CONSTRAINT IF EXISTS proof_seals_id_fkey,"
            " ADD IF NOT EXISTS due_since timestamptz NOT NULL DEFAULT now()"
        )
        op.execute(
            "UPDATE proof_seals SET due_since = issued_at FROM record_proofs"
            " WHERE record_proofs.id = proof_seals.id AND next_at IS NOT NULL"
        )
        op.execute("ALTER TABLE case_notices ADD IF NOT EXISTS code_hash bytea")
        build_index(op, "case_notices_code", "case_notices (code_hash) WHERE code_hash IS NOT NULL")
