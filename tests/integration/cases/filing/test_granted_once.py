"""Whatever people and offices do, in any order: nothing is granted twice unless a person was told, and each value of an
automatic result has a ground or is marked as the applicant's statement."""

import uuid
from dataclasses import dataclass, replace
from itertools import count

import pytest
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, precondition, rule, run_state_machine_as_test

from chassis.db import job_scheduler
from chassis.util import clock
from onehall.contracts.errors import InvalidInput
from services.cases import account_erasure, account_merge
from tests.support.cases.grounds import list_sources
from tests.support.cases.offers import AMOUNT, AT_COUNTER, EDITOR, OFFICER, SUPERVISOR, OfferDriver, Person

LISTED, BENEFIT, LICENCE = "once-heating", "once-aid", "once-stall"
STATED = {"fields": ["full_name", "card"]}
KEYS = {
    LISTED: {
        "automatic": {"listed": True},
        "result": {"name": "核定书", "form": "payment", "asks": {"amount": AMOUNT}},
    },
    BENEFIT: {"automatic": {}, "result": {"name": "核定书", "form": "payment"}},
    LICENCE: {
        "automatic": {},
        "result": {"code": LICENCE, "name": "摊位证", "form": "certificate", "electronic": True, "effect": "issues"},
    },
}
VERSIONS = count()
PEOPLE = st.integers(0, 1)
ITEMS = st.sampled_from([LISTED, LISTED, BENEFIT, LICENCE])


def publish(city, code):
    guide = {"code": code, "name": f"事项{code}", "department": "civil-affairs", "region": "511602"}
    guide |= {"summary": f"第{next(VERSIONS)}版", "promised_days": 5, "statutory_days": 20}
    guide |= {"asks": {"收款": {"card": "银行卡号"}}, **KEYS[code]}
    city.publish(guide | {"result": guide["result"] | STATED})


@dataclass
class Filed:
    number: str
    item: str
    person: Person
    """Whom its form names."""
    state: str = "open"


class Granting(RuleBasedStateMachine):
    def __init__(self, city):
        super().__init__()
        self.city = city
        self.people = [Person(city), Person(city)]
        self.cases = []
        self.running = []
        self.ticked = {}
        """For each list, the grants of which its approver has said that they paid another period."""

    def in_state(self, *states):
        return [case for case in self.cases if case.state in states]

    def list_untold_grants(self, case):
        lists = self.city.sql("SELECT CAST(list AS text) FROM offers WHERE number = :number", number=case.number)
        ticked = self.ticked[lists[0]] if lists else ()
        return [
            earlier.number
            for earlier in self.in_state("granted", "revoked")
            if earlier.person is case.person and earlier.item == case.item and earlier.number not in ticked
        ]

    @rule(who=PEOPLE, item=ITEMS, way=st.sampled_from(["online", "online", "counter", "relative"]))
    def file(self, who, item, way):
        person = self.people[who]
        filer = Person(self.city) if way == "relative" else person
        actor = replace(filer.actor, **AT_COUNTER) if way == "counter" else filer.actor
        is_first = not any(case.person is person and case.item == item for case in self.cases)
        response = self.city.call("submit_application", item, person.form, account=filer.account, actor=actor)
        case = Filed(response["number"], item, person)
        if response["decision"] == "approved":
            assert way != "relative"
            assert not self.list_untold_grants(case)
            assert not any(
                other.person is person and other.item == item for other in self.in_state("refused", "revoked")
            )
            sources = {"full_name": "account", "card": "statement"} | ({"amount": "list"} if item == LISTED else {})
            assert list_sources(self.city, case.number).items() >= sources.items()
            case.state = "granted"
        else:
            assert not (is_first and way != "relative" and item != LISTED), "nothing speaks against this one"
        self.cases.append(case)

    @rule(who=st.sets(PEOPLE, min_size=1), is_another_period=st.booleans())
    def approve_list(self, who, is_another_period):
        offer_list = self.city.upload(*(self.people[index] for index in sorted(who)), item=LISTED)
        review = self.city.call("get_offer_list_review", offer_list, actor=OFFICER)
        granted = [case for case in self.in_state("granted", "revoked") if case.item == LISTED]
        named = {self.people[sorted(who)[line - 2]] for group in review["earlier"] for line in group["lines"]}
        assert named == {case.person for case in granted} & {self.people[index] for index in who}
        ticks = [group["tick"] for group in review["earlier"] if is_another_period]
        seen = {"seen_at": review["seen_at"], "groups": ticks}
        self.city.call("approve_offer_list", offer_list, None, seen, actor=OFFICER)
        self.ticked[offer_list] = {case.number for case in granted if is_another_period}
        self.running.append(offer_list)

    @precondition(lambda self: self.running)
    @rule()
    def cancel_list(self):
        self.city.call("cancel_offer_list", self.running.pop(0), actor=EDITOR)

    @precondition(lambda self: self.in_state("open"))
    @rule(data=st.data())
    def approve(self, data):
        case = data.draw(st.sampled_from(self.in_state("open")))
        untold = self.list_untold_grants(case)
        details = {"granted": {"amount": "600"}} if case.item == LISTED else {}
        warnings = []
        try:
            self.city.act(case.number, "accept_and_approve", confirmed=[], **details)
        except InvalidInput as refusal:
            warnings = [fault["value"] for fault in refusal.faults]
            self.city.act(case.number, "accept_and_approve", confirmed=warnings, **details)
        assert not untold or any(number in warning for number in untold for warning in warnings)
        case.state = "granted"

    @precondition(lambda self: self.in_state("open"))
    @rule()
    def refuse(self):
        case = self.in_state("open")[0]
        self.city.act(case.number, "accept_and_refuse")
        case.state = "refused"

    @precondition(lambda self: self.in_state("granted"))
    @rule()
    def revoke(self):
        case = self.in_state("granted")[-1]
        self.city.call("revoke_result", case.number, "misused", "理由", actor=SUPERVISOR)
        case.state = "revoked"

    @rule(who=PEOPLE, is_joined=st.booleans())
    def get_another_account(self, who, is_joined):
        person = self.people[who]
        old, new = person.actor.subject, str(uuid.uuid4())
        if is_joined:
            self.city.run(account_merge.merge_again, job_scheduler.Due(old, clock.now(), {"account": new, "cases": []}))
        else:
            self.city.run(account_erasure.erase_account, old)
        person.actor = replace(person.actor, subject=new)

    @rule(item=ITEMS)
    def publish_new_version(self, item):
        publish(self.city, item)


@pytest.mark.parametrize("histories", [10, pytest.param(150, marks=pytest.mark.long)])
def test_nothing_is_granted_twice_or_without_grounds(cases_database, histories):
    city = OfferDriver(cases_database)
    for code in KEYS:
        publish(city, code)
    limits = settings(max_examples=histories, stateful_step_count=25, suppress_health_check=list(HealthCheck))
    # shrinking a failure would take many minutes, and a history is short enough to read
    limits = settings(limits, phases=[Phase.generate], report_multiple_bugs=False)
    run_state_machine_as_test(lambda: Granting(city), settings=limits)
