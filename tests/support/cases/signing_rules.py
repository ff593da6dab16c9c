"""Sets an office's rule for review and signature, without the checks and notifications of its page."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from services.cases.core.signing import rule_store
from services.cases.core.signing.rule import WHOLE_DEPARTMENT, Level, Named, Rule

LONG_AGO = datetime(2000, 1, 1, tzinfo=UTC)


def set_rule(
    database,
    level=Level.SIGNED,
    *,
    signers=(),
    reviewers=(),
    department="civil-affairs",
    region=WHOLE_DEPARTMENT,
    services=None,
    at=None,
):
    """People are actors or accounts. Without a time, the rule replaces the office's earlier ones for all cases."""
    with database.transaction() as session:
        serial = rule_store.lock_book(session).next_serial
        people = _name(reviewers), _name(signers)
        rule = Rule(serial, department, region, Level(level), at or LONG_AGO, "test", *people, services or {})
        rule_store.add(session, rule)


def _name(people):
    return tuple(Named(getattr(person, "subject", person)) for person in people)


def clear_rules(database):
    with database.transaction() as session:
        session.execute(text("DELETE FROM signing_rules"))


@pytest.fixture(autouse=True)
def no_rules_left(cases_database):
    """Tests share the database. A module that sets rules imports this fixture."""
    yield
    clear_rules(cases_database)
