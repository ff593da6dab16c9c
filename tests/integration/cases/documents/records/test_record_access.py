"""Who reaches a record or a proof: every role, mandate and channel at every entrypoint."""

from dataclasses import replace

import pytest

from onehall.contracts.actors import STAFF_ROLES, SYSTEM, Actor, Mandate, new_client_id
from onehall.contracts.errors import NotFound, NotPermitted, ServiceError, StepUpRequired, TooManyAttempts
from services.cases.documents import counter_lookups
from tests.support.cases.driver import SUPERVISOR
from tests.support.cases.records import AUDITOR, FUND, SOCIAL

ONLINE = [{"client": "web"}, {"client": "app-pages", "channel": "app"}, {"client": "kiosk", "channel": "kiosk"}]
COUNTER = {"client": "hall", "channel": "hall", "act": "carol"}
MANDATES = (None, Mandate(item="elderly-card"), Mandate(case="N-1"), Mandate(items=("elderly-card",)))

ALLOWED = [
    *ONLINE,
    {"client": "bank", "scopes": ("records",)},
    {"roles": ("officer",), "department": "police"},
    COUNTER | {"checks": ("id-number",)},
    COUNTER | {"visitor": "guardian", "acr": 2},
]
BELOW_LEVEL = [channel | {"acr": level} for channel in ONLINE for level in (0, 1, 2)]
REFUSED = [
    *(channel | {"act": "agent", "mandate": mandate} for channel in ONLINE for mandate in MANDATES),
    {"client": "app", "channel": "app", "scopes": ("cases",)},
    {"client": "bank", "scopes": ("cases", "cases:file")},
    {"client": new_client_id(), "scopes": ("records",)},
    {"subject": "bank", "client": "bank", "scopes": ("records",)},
    {"subject": ""},
    {"subject": SYSTEM.subject, "client": SYSTEM.client},
    {"subject": "company:1", "act": "member"},
    COUNTER | {"subject": "company:1", "visitor": "member", "checks": ("id-number",)},
    COUNTER | {"checks": ("code", "counter", "registry")},
    COUNTER | {"checks": ("id-number", "authority"), "acr": 2},
    *(COUNTER | {"checks": ("id-number",), "mandate": mandate} for mandate in MANDATES[1:]),
]


def attempt(person, actor, entrypoint, *arguments):
    """Return the class of the error, or None if the call succeeds."""
    try:
        person.call(entrypoint, *arguments, actor=actor)
    except ServiceError as error:
        return type(error)
    return None


def attempt_by_id(person, actor, proof):
    outcomes = {attempt(person, actor, "issue_proof", proof["id"], True)}
    for entrypoint in ("get_enquiry", "get_proof", "download_proof", "revoke_proof"):
        outcomes.add(attempt(person, actor, entrypoint, proof["id"]))
    return outcomes


def test_the_person_reaches_everything_on_each_channel(person):
    person.switch_counter(True)
    for changes in ALLOWED:
        actor = replace(person.citizen, **changes)
        enquiry = person.look_up(actor=actor)
        assert attempt_by_id(person, actor, enquiry) == {None}, changes
        assert enquiry["id"] in [proof["id"] for proof in person.call("list_proofs", actor=actor)["items"]]


@pytest.mark.parametrize(("actors", "error"), [(BELOW_LEVEL, StepUpRequired), (REFUSED, NotPermitted)])
def test_whoever_fails_the_rule_reaches_nothing(person, actors, error):
    person.switch_counter(True)
    proof = person.prove()
    for changes in actors:
        actor = replace(person.citizen, **changes)
        assert attempt_by_id(person, actor, proof) == {error}, changes
        assert attempt(person, actor, "start_enquiry", SOCIAL, person.account) is error, changes
        assert attempt(person, actor, "list_proofs") is error, changes
        if attempt(person, actor, "list_own_proofs", None) is None:
            assert person.call("list_own_proofs", None, actor=actor) is None, changes
    assert person.send() == 0
    assert person.call("list_certificates", None, None)["items"] == []


def test_staff_and_the_next_person_at_a_kiosk_or_counter_find_nothing(person):
    person.switch_counter(True)
    staff = [Actor("staff", "web", roles=(role,), department="civil-affairs", acr=3) for role in STAFF_ROLES]
    for first in (person.citizen, replace(person.citizen, client="kiosk", channel="kiosk"), person.clerk):
        proof = person.call("issue_proof", person.look_up(actor=first)["id"], True, actor=first)
        for other in (replace(first, subject="next"), *staff):
            assert attempt_by_id(person, other, proof) == {NotFound}
            assert person.call("list_proofs", actor=other)["items"] == []
    assert attempt_by_id(person, person.citizen, {"id": "no id"}) == {NotFound}


def test_an_enquiry_is_bound_to_its_client_and_clerk(person):
    person.switch_counter(True)
    bank = replace(person.citizen, client="bank", scopes=("records",))
    colleague = replace(person.clerk, act="colleague")
    for asker, reader in ((person.citizen, bank), (person.citizen, person.clerk), (person.clerk, colleague)):
        assert attempt(person, reader, "get_enquiry", person.ask(actor=asker)["id"]) is NotFound
    person.ask(actor=bank)
    assert {event["role"] for event in person.list_events("data.viewed")} == {"clerk", "client"}


def test_a_counter_needs_the_departments_switch(person, register):
    assert attempt(person, person.clerk, "start_enquiry", SOCIAL, person.account) is NotPermitted
    person.switch_counter(True)
    proof = person.call("issue_proof", person.look_up(actor=person.clerk)["id"], True, actor=person.clerk)
    person.switch_counter(False)
    assert attempt_by_id(person, person.clerk, proof) == {NotPermitted}
    assert person.call("list_proofs", actor=person.clerk)["items"] == []

    person.switch_counter(True)
    person.connect("social", register.url, SOCIAL, max_requests=8)
    assert person.describe_register()["at_counter"]
    person.connect("social", register.url, SOCIAL, FUND)
    assert not person.describe_register()["at_counter"]


def test_each_staff_entrypoint_admits_only_its_roles(person):
    admitted = {
        ("set_counter_enquiries", "social", True): ["supervisor"],
        ("list_record_registers",): ["officer", "operator"],
        ("get_clerk_enquiries",): ["auditor"],
    }
    for call, roles in admitted.items():
        assert [role for role in STAFF_ROLES if not attempt(person, replace(SUPERVISOR, roles=(role,)), *call)] == roles
        assert attempt(person, person.citizen, *call) is NotPermitted
    stranger = replace(SUPERVISOR, department="police")
    assert attempt(person, stranger, "set_counter_enquiries", "social", True) is NotPermitted


def test_a_clerks_reading_is_limited_logged_and_notified(person, monkeypatch):
    monkeypatch.setattr(counter_lookups, "CLERK_DAILY_LIMIT", 2)
    person.switch_counter(True)
    earlier = person.prove()
    unopened = person.prove()
    person.call("get_proof", earlier["id"], actor=person.clerk)
    [notice] = person.list_events("record.read-at-counter")
    assert notice.keys() == {"notice", "account"}
    assert attempt_by_id(person, person.clerk, person.look_up(actor=person.clerk)) == {None}
    for _ in range(2):
        assert attempt(person, person.clerk, "start_enquiry", SOCIAL, person.account) is TooManyAttempts
        assert attempt(person, person.clerk, "download_proof", unopened["id"]) is TooManyAttempts
    [logged] = person.list_events("data.viewed")
    assert (logged["viewer"], logged["what"], logged["hall"]) == (person.clerk.act, "record", "east")
    counted = {"clerk": person.clerk.act, "hall": "east", "enquiries": 2, "busiest_day": 2}
    assert person.call("get_clerk_enquiries", actor=AUDITOR)["clerks"] == [counted]
    person.later(days=1)
    person.ask(actor=person.clerk)
    assert len(person.list_events("record.read-at-counter")) == 2
