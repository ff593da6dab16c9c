"""Find what an officer has done today: every act on a case, and not only its end. Find the appointments of today."""

from alembic import op

from chassis.tables import build_index

revision = "0072"
down_revision = "0071"

# replicas of the former release count `case.closed`, so it stays in the index
_DONE = """
    'case.accepted', 'case.provisionally-accepted', 'case.not-accepted', 'case.correction-requested',
    'case.photo-requested', 'case.suspended', 'case.resumed', 'case.step-finished', 'case.approved', 'case.refused',
    'case.delegated', 'case.handed-back', 'case.transferred', 'case.passed-on', 'case.papers-received',
    'case.papers-returned', 'case.delivered', 'case.reopened', 'case.result-revoked', 'case.declaration-checked',
    'case.closed'
"""


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "case_history_acts", f"case_history (actor_subject, at) WHERE event IN ({_DONE})")
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS case_history_done")
        build_index(op, "cases_appointed", "cases (appointment_on) WHERE appointment_on IS NOT NULL")
