"""A licence is renewed by its legal deadline, and a timely renewal that nobody decides counts as granted."""

import json
import uuid
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import event

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from services.cases import account_merge
from services.cases.casework.reminders import licence_ends
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.documents import verification
from services.cases.documents.results import queries
from services.cases.documents.results.commands import revoke
from services.cases.documents.results.issuance import RENEWAL
from services.cases.documents.results.rate_limits import ResultKeys
from tests.support.cases.city import make_settings
from tests.support.cases.driver import Driver
from tests.support.factories.id_numbers import new_id_number

MINING = "cn-mining-licence"
OPENS, DEADLINE, TOO_LATE, LAST_DAY, AFTER = "2026-12-01", "2027-01-30", "2027-01-31", "2027-03-01", "2027-03-02"
PAYMENT = [{"name": "审查", "code": "check"}, {"name": "缴费", "code": "pay", "by": "applicant"}, "审批"]


def family(department, code=MINING, *, is_confirmed=True):
    def service(name, effect, steps=None, **result):
        result |= {"code": code, "name": "许可证", "form": "certificate", "electronic": True}
        source = {"code": name, "name": name, "department": department, "region": "511602"}
        source |= {
            "promised_days": 100,
            "statutory_days": 100,
            "result": result | ({"effect": effect} if effect else {}),
        }
        return ServiceItem(compile_item(source | ({"steps": steps} if steps else {}), name, online=True))

    if not is_confirmed:
        return Catalogue([service("mine", None, valid_months=12)])
    return Catalogue(
        [
            service("mine", "issues", valid_months=12),
            service("mine-change", "replaces"),
            service("mine-end", "ends"),
            service("mine-renew", "renews", valid_months=12),
            service("mine-renew-paid", "renews", PAYMENT, valid_months=12),
        ]
    )


class Mines(Driver):
    timers = ((RENEWAL, "on_renewal_due"), (licence_ends.WATCH, "on_renewal_check_due"))

    def __init__(self, database, **options):
        super().__init__(database)
        self.department = f"mines-{uuid.uuid4().hex[:8]}"
        self.catalogue = family(self.department, **options)
        self.officer = Actor("eve", "web", roles=("officer", "supervisor"), department=self.department)

    def on(self, day):
        return self.given(now=datetime.fromisoformat(f"{day}T02:00").replace(tzinfo=UTC))

    def act(self, number, action, actor=None, **details):
        return super().act(number, action, actor, versions=[self.call("get_version", number)], **details)

    def apply(self, licence, item="mine-renew"):
        number = self.file(item, held_licence=f"{licence}-1")
        self.act(number, "accept")
        return number

    def issue(self):
        number = self.on("2026-03-01").file("mine")
        self.on("2026-03-01").approve_anyway(number, action="accept_and_approve")
        return number

    def correct(self, number, licence):
        self.act(number, "request_correction", missing=[{"field": "held_licence"}])
        self.act(number, "correct", self.citizen, form=self.example("mine-renew", held_licence=f"{licence}-1"))

    def verify(self, licence):
        return self.call("get_verification", self.call("get_result", licence)["code"])

    def state(self, licence, day=AFTER):
        """Return what verifiers read, which the holder must read everywhere, too."""
        hall = self.on(day)
        views = [hall.verify(licence), hall.call("get_result", licence), hall.call("get_certificate", f"{licence}-1")]
        views += [view for view in hall.call("list_certificates", None, None)["items"] if view["case"] == licence]
        (state,) = {(view["status"], view.get("is_renewal_pending"), view.get("is_deemed_renewed")) for view in views}
        return {("expired", True, True): "deemed", ("expired", True, False): "pending"}.get(state, state[0])

    def plan(self):
        licence_ends.advance_reminders(self.transaction, self.catalogue)
        self.do(licence_ends.watch_open_renewals, self.catalogue)

    def events(self, event_type, number):
        query = "SELECT body FROM outbox WHERE routing_key LIKE :type AND body LIKE :number ORDER BY id"
        return [json.loads(body)["data"] for body in self.sql(query, type=f"{event_type}%", number=f"%{number}%")]


@pytest.fixture
def hall(cases_database):
    hall = Mines(cases_database)
    hall.sql("DELETE FROM schedule WHERE name = ANY (:names)", names=[name for name, _ in hall.timers])
    return hall


def test_the_holder_is_reminded_well_before_the_deadline_and_reads_it(hall):
    licence = hall.issue()
    hall.on("2026-11-30").pass_time()
    assert hall.events("reminder.", licence) == []
    hall.on(OPENS).pass_time()
    assert [(sent["until"], sent["renew_by"]) for sent in hall.events("reminder.", licence)] == [(LAST_DAY, DEADLINE)]
    draft = hall.on(DEADLINE).begin("mine-renew", held_licence=f"{licence}-1")
    for day, is_past in ((DEADLINE, False), (TOO_LATE, True)):
        then = hall.on(day)
        (todo,) = (todo for todo in then.call("get_overview", None)["waiting"] if todo["kind"] == "renew")
        for view in (
            then.call("get_certificate", f"{licence}-1"),
            then.read_case(licence, hall.citizen)["result"]["renewal"],
            then.call("get_draft", draft)["item"]["renewal"],
            todo,
        ):
            assert (view["renew_by"], view["is_past_renew_by"]) == (DEADLINE, is_past)


@pytest.mark.parametrize("code", [MINING, "local-licence"])
def test_the_holder_reads_before_filing_that_the_period_has_not_opened(cases_database, code):
    hall = Mines(cases_database, code=code)
    licence = hall.issue()
    early = hall.on("2026-11-30")
    draft = early.begin("mine-renew", held_licence=f"{licence}-1")
    assert early.call("get_draft", draft)["item"]["renewal"]["too_early_until"] == OPENS
    assert early.call("get_licence_choices", "mine-renew")["items"][0]["renewable_from"] == OPENS
    assert hall.on(OPENS).call("get_draft", draft)["item"]["renewal"]["too_early_until"] is None


def test_the_renewal_button_continues_a_draft_that_was_begun_at_the_service(hall):
    licence, other = hall.issue(), hall.issue()
    due = hall.on(OPENS)
    draft = due.begin("mine-renew", held_licence=f"{licence}-1")
    assert due.call("renew_certificate", f"{licence}-1", None)["draft"] == draft
    assert due.call("renew_certificate", f"{other}-1", None)["draft"] != draft


@pytest.mark.parametrize(("confirmed_on", "reminded_on"), [("2026-06-01", OPENS), ("2026-12-20", "2026-12-21")])
def test_a_scheduled_reminder_follows_a_family_that_is_confirmed_later(hall, confirmed_on, reminded_on):
    before = hall.given(catalogue=family(hall.department, is_confirmed=False))
    licence = before.issue()
    assert before.call("get_result", licence)["renewable_from"] == DEADLINE
    hall.on(confirmed_on).plan()
    for _ in range(2):
        hall.on(reminded_on).pass_time()
        assert len(hall.events("reminder.", licence)) == 1
        hall.on(reminded_on).plan()


def test_a_timely_renewal_is_deemed_granted_and_its_approval_leaves_no_gap(hall):
    licence = hall.issue()
    renewal = hall.on(DEADLINE).apply(licence)
    hall.on("2027-02-10").act(renewal, "suspend", reason="inspection")
    assert hall.on(LAST_DAY).call("get_result", licence)["is_deemed_renewed"] is False
    assert hall.state(licence) == "deemed"
    assert [hall.on(day).call("get_case", licence)["outcome"] for day in (LAST_DAY, AFTER)] == ["approved", "renewing"]
    assert hall.on(AFTER).verify(licence)["valid_until"] == LAST_DAY
    assert hall.on(AFTER).do(queries.list_few_certificates, hall.citizen.subject, [MINING]) == []
    late = hall.on("2027-04-01")
    late.act(renewal, "resume")
    late.act(renewal, "approve")
    successor = late.verify(renewal)
    assert (successor["valid_from"], successor["valid_until"]) == (AFTER, "2028-03-01")
    assert not late.verify(licence).get("is_deemed_renewed")


def test_a_licence_that_is_deemed_renewed_is_still_held(cases_database):
    hall = Mines(cases_database, code="cn-nurse-licence")
    licence = hall.issue()
    renewal = hall.on(DEADLINE).apply(licence)
    late = hall.on(AFTER)
    second, cancellation = late.file("mine"), late.file("mine-end", held_licence="paper", held_number="1")
    with pytest.raises(InvalidInput) as asked:
        late.act(second, "accept_and_approve", confirmed=[])
    assert f"holds-licence:{licence}-1" in [fault["value"] for fault in asked.value.faults]
    with pytest.raises(InvalidInput) as refused:
        late.act(cancellation, "accept_and_approve")
    assert ("licenceStillValid", licence) in [(fault["rule"], fault["value"]) for fault in refused.value.faults]
    late.act(renewal, "withdraw", hall.citizen)
    assert licence not in str(late.read_case(cancellation).get("held_licences"))


def test_a_late_application_is_only_pending_and_its_approval_is_confirmed(hall):
    licence = hall.issue()
    renewal = hall.on(TOO_LATE).apply(licence)
    assert hall.state(licence) == "pending"
    late = hall.on("2027-04-01")
    assert "renewal" not in late.read_case(renewal)
    with pytest.raises(InvalidInput) as refused:
        late.act(renewal, "approve", confirmed=[])
    warnings = [fault["value"] for fault in refused.value.faults]
    assert f"late-renewal:{DEADLINE}" in warnings
    late.act(renewal, "approve", confirmed=warnings)
    assert late.verify(renewal)["valid_until"] == "2028-04-01"


def test_without_a_known_deadline_nothing_is_deemed(cases_database):
    hall = Mines(cases_database, code="cn-disability-card")
    licence = hall.issue()
    shown = hall.call("get_result", licence)
    assert (shown["renewable_from"], shown["renew_by"]) == (OPENS, None)
    hall.on(OPENS).apply(licence)
    assert hall.state(licence) == "pending"


def test_a_change_renews_nothing_and_does_not_hold_back_the_reminder(hall):
    licence, renewed = hall.issue(), hall.issue()
    hall.on(OPENS).apply(licence, "mine-change")
    hall.on(OPENS).apply(renewed)
    hall.on(OPENS).pass_time()
    assert [len(hall.events("reminder.", number)) for number in (licence, renewed)] == [1, 0]
    assert hall.state(licence) == "expired"


@pytest.mark.parametrize(("answered_on", "state"), [(LAST_DAY, "deemed"), (AFTER, "pending")])
@pytest.mark.parametrize("waits_for", ["correction", "payment"])
def test_a_case_that_waited_for_its_applicant_is_not_deemed_granted(hall, waits_for, answered_on, state):
    licence = hall.issue()
    renewal = hall.on(DEADLINE).apply(licence, "mine-renew-paid")
    if waits_for == "correction":
        hall.on("2027-02-26").act(renewal, "request_correction", missing=[{"text": "说明"}])
        hall.on(answered_on).act(renewal, "correct", hall.citizen)
    else:
        hall.on("2027-02-26").act(renewal, "finish_step")
        hall.on(answered_on).act(renewal, "finish_step", hall.citizen)
    assert hall.state(licence) == state


def test_a_late_refusal_is_confirmed_and_ends_it_until_the_case_is_reopened(hall):
    licence = hall.issue()
    renewal = hall.on(DEADLINE).apply(licence)
    late = hall.on(AFTER)
    assert late.read_case(renewal)["renewal"] == {"last_day": LAST_DAY, "is_deemed_granted": True}
    with pytest.raises(InvalidInput) as refused:
        late.act(renewal, "refuse", confirmed=[])
    assert [fault["value"] for fault in refused.value.faults] == ["deemed-renewed"]
    late.act(renewal, "refuse", confirmed=["deemed-renewed"])
    assert late.read_case(renewal)["result"]["grounds"]["warnings"] == ["deemed-renewed"]
    assert hall.state(licence) == "expired"
    late.act(renewal, "reopen")
    assert hall.state(licence) == "deemed"
    late.act(renewal, "withdraw", hall.citizen)
    assert hall.state(licence) == "expired"


def test_a_case_that_was_decided_in_time_is_not_deemed_granted_by_reopening(hall):
    licence = hall.issue()
    renewal = hall.on(DEADLINE).apply(licence)
    hall.on(LAST_DAY).act(renewal, "refuse", confirmed=[])
    hall.on(AFTER).act(renewal, "reopen")
    assert hall.state(licence) == "pending"


@pytest.mark.parametrize(("corrected_on", "state"), [(DEADLINE, "deemed"), (TOO_LATE, "pending")])
def test_a_late_correction_does_not_pass_the_day_of_filing_to_another_licence(hall, corrected_on, state):
    first, second = hall.issue(), hall.issue()
    renewal = hall.on(OPENS).apply(first)
    hall.on(corrected_on).correct(renewal, second)
    assert (hall.state(first), hall.state(second)) == ("expired", state)


def test_the_renewal_counts_for_a_licence_that_was_changed_meanwhile(hall):
    licence = hall.issue()
    renewal = hall.on(DEADLINE).apply(licence)
    later = hall.on("2027-02-10")
    changed = later.apply(licence, "mine-change")
    later.approve_anyway(changed)
    assert hall.state(changed) == "deemed"
    later.correct(renewal, changed)
    assert hall.state(changed) == "deemed"


def test_it_survives_an_account_merge_but_not_a_revocation(hall):
    licence = hall.issue()
    hall.on(DEADLINE).apply(licence)
    merged = hall.given(citizen=replace(hall.citizen, subject=str(uuid.uuid4())))
    with hall.database.transaction() as session:
        account_merge._merge(session, hall.citizen.subject, merged.citizen.subject)
    assert merged.state(licence) == "deemed"
    merged.on(AFTER).do(revoke, licence, "misused", "理由", actor=hall.officer)
    assert not merged.on(AFTER).call("get_result", licence)["is_deemed_renewed"]


def test_staff_are_warned_once_before_the_last_day(hall):
    timely, late = hall.on(DEADLINE).apply(hall.issue()), hall.on(TOO_LATE).apply(hall.issue())
    due_on = hall.on(TOO_LATE).read_case(timely)["case"]["due"]["on"]
    for day, is_warned in (("2027-02-13", False), ("2027-02-14", False), ("2027-02-15", True), ("2027-02-16", True)):
        then = hall.on(day)
        then.plan()
        then.pass_time()
        assert len(hall.events("work.renewal-due", timely)) == is_warned
        rows = then.call("list_work", None, None, None, None, actor=hall.officer)["items"]
        ends = {row["number"]: row.get("licence_ends_on") for row in rows}
        assert ends == {timely: LAST_DAY if is_warned else None, late: None}
    assert hall.events("work.renewal-due", late) == []
    assert then.read_case(timely)["case"]["due"]["on"] == due_on


def test_only_an_expired_licence_of_a_family_costs_verifiers_a_statement(hall):
    plain = hall.given(catalogue=family(hall.department, is_confirmed=False))
    licence = plain.on("2026-03-01").file("mine", id_number=new_id_number())
    plain.on("2026-03-01").approve_anyway(licence, action="accept_and_approve")
    code = hall.call("get_result", licence)["code"]

    keys = ResultKeys(make_settings().cases_key.get_secret_value())

    def count(driver):
        statements = []
        with driver.transaction() as tx:
            event.listen(tx.session, "before_cursor_execute", lambda *call: statements.append(call))
            verification.verify(tx, keys, code)
            return len(statements)

    assert count(plain.on(AFTER)) == count(hall.on(LAST_DAY)) == count(hall.on(AFTER)) - 1
