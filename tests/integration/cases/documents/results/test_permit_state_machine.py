"""A model-based test of the life cycle of permits. Whatever is filed, approved, taken back and reviewed, in any order:
everybody has the latest permit that was granted and not taken back, and for all days that it was granted for. No
officer takes anything from them alone, and no valid permit rests on a declaration that was found untrue."""

from contextlib import suppress
from datetime import date, timedelta

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.casework import case_actions
from services.cases.documents.declarations import store as declarations
from services.cases.documents.declarations import verification
from services.cases.documents.results import commands as results
from services.cases.documents.results import succession_store
from tests.support.cases.certificate_succession import Holder, at
from tests.support.cases.driver import SUPERVISOR
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import SHIPPED, opened, transaction

pytestmark = pytest.mark.slow

BEGIN = date(2026, 3, 31)
MAX_FILED = 4
ACTS = ("file", "grant", "grant", "grant-instead", "refuse", "mistake", "fraud", "untrue", "review")
DECLARED = tuple(
    each["code"] for each in SHIPPED.get("residence-permit").description["documents"] if each.get("may_be_declared")
)
LONE = Actor("lone-officer", "web", roles=("officer",), department="civil-affairs")
steps = st.tuples(st.sampled_from(ACTS), st.integers(0, MAX_FILED - 1), st.sampled_from((1, 20, 150, 340)))


def a_year_after(day):
    try:
        return day.replace(year=day.year + 1)
    except ValueError:
        return day.replace(year=day.year + 1, day=28)


class Person:
    """What somebody should have, without looking at the platform: each application with its rank and the last day of
    its permit, as long as the permit counts. `buried` are permits that ended with one that was obtained by fraud.
    `unchecked` are approvals whose declarations nobody has checked, and `untrue` those with a false one."""

    def __init__(self):
        self.filed, self.open, self.ranks = [], set(), {}
        self.granted, self.buried, self.decided = {}, {}, set()
        self.declared, self.unchecked, self.untrue = set(), set(), set()
        self.granted_on, self.last_days = {}, {}

    def is_replaced(self, number):
        """The expiry of a permit does not bring back one that it has replaced."""
        ends = [until for each, until in self.granted.items() if self.ranks[each] > self.ranks[number]]
        return any(until >= self.granted_on[number] for until in ends)

    def valid(self, today):
        """Return the permit that counts today, and until when at least."""
        left = [each for each, until in self.granted.items() if until >= today and not self.is_replaced(each)]
        latest = max(left, key=self.ranks.get, default=None)
        return (latest, self.granted[latest]) if left else None

    def grant(self, number, today, *, instead):
        last = self.valid(today)
        self.granted |= self.buried.pop(number, {})
        rank = self.filed.index(number)
        if last and self.ranks[last[0]] > rank and instead:
            # just above that one, and still below what was filed after it
            rank = self.ranks[last[0]] + 0.01
        self.ranks[number] = rank
        self.granted_on[number] = today
        lower = [until for each, until in self.granted.items() if self.ranks[each] < rank]
        ends = max(lower, default=today)
        # a renewal within the last thirty days begins where the old permit ends
        renews = last and self.ranks[last[0]] < rank and today <= ends <= today + timedelta(days=30)
        first_day = ends + timedelta(days=1) if renews else today
        # a reopened permit keeps its last day, unless that has passed
        if self.last_days.get(number, date.min) < first_day:
            self.last_days[number] = a_year_after(ends if renews else today)
        self.granted[number] = self.last_days[number]

    def lose(self, number, *, by_fraud=False):
        self.granted.pop(number, None)
        for others in self.buried.values():
            others.pop(number, None)
        if by_fraud:
            self.buried[number], self.granted = self.granted, {}


def live(holder, person, act, number, today):
    """Do one step with the platform and in the model, if it is possible."""
    valid = person.valid(today)
    is_valid = valid is not None and valid[0] == number
    if act in ("grant", "grant-instead", "refuse") and number in person.open:
        person.open.remove(number)
        person.decided.add(number)
        if act == "refuse":
            holder.act_on_day(number, "refuse", today)
        else:
            holder.act_on_day(number, "approve", today, newer="replace" if act == "grant-instead" else "keep")
            person.grant(number, today, instead=act == "grant-instead")
            person.unchecked |= {number} & person.declared
    elif act == "review" and number in person.decided:
        person.decided.remove(number)
        person.open.add(number)
        holder.act_on_day(number, "reopen", today)
        person.lose(number)
        person.unchecked.discard(number)
        person.untrue.discard(number)
    elif act in ("mistake", "fraud") and valid:
        # also a permit that another one has replaced
        number = number if number in person.granted else valid[0]
        holder.revoke(number, today, "error" if act == "mistake" else "false-statement")
        person.lose(number, by_fraud=act == "fraud" and number == valid[0])
    elif act == "untrue" and number in person.unchecked and valid:
        with opened(holder.database, actor=SUPERVISOR, now=at(today, 4)) as tx:
            verification.record(tx, number, "untrue", "because")
        person.lose(number, by_fraud=is_valid)
        person.unchecked.remove(number)
        person.untrue.add(number)


def possessions(tx, holder):
    """Return the permits that are valid or can become valid again, and whether the person is barred from declaring."""
    held = succession_store.list_succession(
        tx.session, tx.ciphers.results, holder.citizen.subject, "residence-permit-card"
    )
    permits = {
        (each.result.id, each.result.status, each.result.valid_until)
        for each in held
        if (each.result.status == "valid" or each.is_restorable) and not each.is_over(tx.now.date())
    }
    return permits, declarations.is_barred(tx.session, holder.citizen.subject, at(BEGIN, 0))


def reopen_and_replace(tx, number):
    case_actions.act_on_case(tx, number, "reopen", note="because", versions="*")
    act_as_staff(tx, number, "approve", versions="*", details={"newer": "replace"})


ATTEMPTS = (
    lambda tx, number: case_actions.act_on_case(tx, number, "reopen", note="because", versions="*"),
    lambda tx, number: results.revoke_result(tx, number, "error", "because"),
    lambda tx, number: verification.record(tx, number, "untrue", "because"),
    reopen_and_replace,
)


def require_lone_officer_takes_nothing(holder, person, today):
    """Let an officer who has decided nothing try everything on each decided case, and roll it back."""
    valid = person.valid(today)
    with holder.database.transaction() as session:
        tx = transaction(session, LONE, at(today, 6))
        permits, is_barred = possessions(tx, holder)
        for number in sorted(person.decided):
            for attempt in ATTEMPTS:
                # the applicant has asked for a later permit, so approving that application takes nothing from them
                if attempt is reopen_and_replace and (not valid or person.filed.index(number) > person.ranks[valid[0]]):
                    continue
                session.execute(text("SAVEPOINT attempt"))
                with suppress(NotPermitted, ActionNotAllowed, InvalidInput, NotFound):
                    attempt(tx, number)
                    left, is_still_barred = possessions(tx, holder)
                    assert (permits - left, is_still_barred) == (set(), is_barred)
                session.execute(text("ROLLBACK TO SAVEPOINT attempt"))


@settings(
    # the usual run is quick, and `make fuzz` tries many more
    max_examples=settings.default.max_examples // 5,
    suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
)
@given(life=st.lists(steps, min_size=4, max_size=12))
@example(life=[("file", 0, 1), ("grant", 1, 1), ("untrue", 0, 1), ("review", 1, 1)])
@example(life=[("file", 0, 20), ("review", 0, 20), ("grant", 0, 340), ("file", 0, 1)])
@example(life=[("review", 0, 1), ("refuse", 0, 1), ("file", 0, 1), ("grant", 1, 1)])
@example(life=[("file", 0, 1), ("grant", 1, 340), ("review", 0, 1), ("grant", 0, 150), ("file", 0, 1)])
def test_everybody_has_the_latest_permit_that_was_granted(cases_database, life):
    holder, person, today = Holder(cases_database), Person(), BEGIN
    for act, which, days in (("file", 0, 1), ("grant", 0, 1), *life):
        if act == "file" and len(person.filed) < MAX_FILED:
            number = holder.accepted(today, declarations=() if person.untrue else DECLARED)
            person.filed.append(number)
            person.open.add(number)
            person.declared |= set() if person.untrue else {number}
        elif person.filed:
            live(holder, person, act, person.filed[which % len(person.filed)], today)
        found, expected = holder.valid(today), person.valid(today)
        assert person.untrue.isdisjoint(number for number, _ in found)
        assert [number for number, _ in found] == ([expected[0]] if expected else [])
        assert not expected or found[0][1] >= expected[1]
        require_lone_officer_takes_nothing(holder, person, today)
        today += timedelta(days=days)
