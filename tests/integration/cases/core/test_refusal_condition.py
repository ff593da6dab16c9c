"""Whether a case counts as refused is read from its own history."""

from sqlalchemy import text

from services.cases.core.holdings.store import WAS_REFUSED


def test_the_history_of_all_cases_is_never_read_into_a_hash_table(cases_database):
    with cases_database.transaction() as session:
        statement = f"EXPLAIN VERBOSE SELECT {WAS_REFUSED} FROM cases CROSS JOIN generate_series(1, 200)"  # noqa: S608
        plan = "\n".join(session.execute(text(statement)).scalars())
    assert "case_history" in plan
    assert "hashed SubPlan" not in plan
