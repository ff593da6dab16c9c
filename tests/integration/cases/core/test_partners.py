"""A partner files for people whom it has identified, follows these cases and no others, and hands in what is missing.

Only the broker and `identity` are left out: the gateway calls the entrypoints of `cases` directly.
"""

from __future__ import annotations

import asyncio
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from importlib import import_module
from typing import Any

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from prometheus_client import REGISTRY
from sqlalchemy import NullPool, create_engine, text

from chassis.db.database import Database
from chassis.relay.replay_store import routing_condition
from gateway.rpc.methods import cases
from onehall.contracts.actors import FILE_SCOPE, SYSTEM, WORK_SCOPE, Actor
from onehall.contracts.events import CaseRatingChanged, CaseRectificationOpened
from onehall.contracts.filters import matches
from services.cases.casework import case_actions
from services.cases.casework.applicant_contact import commands as contact_commands
from services.cases.casework.rating_event_handler import enter_rating
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core import locking_and_history, store
from services.cases.core.partners import commands as agreements
from services.cases.core.partners.domain import FilingAgreement
from services.cases.documents.attachments.commands import save_checked
from services.cases.integrations.subscriptions import commands as subscriptions
from services.cases.integrations.subscriptions import webhooks
from services.cases.rules.workflow import actions
from services.identity.demo import DEPARTMENTS
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import opened
from tests.support.checks.openapi_conformance import Description
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.factories.sample_files import picture
from tests.support.gateway.fakes import make_gateway_client
from tests.support.gateway.openapi_calls import Calls, Person, api_document

ITEM, OTHER_ITEM = "elderly-card", "residence-permit"
NAME = {"zh-Hans": "市商业银行", "zh-Hant": "市商業銀行", "en": "City Bank"}
APPLICANT = "李桂芳"


@dataclass
class Town:
    """A bank with an agreement, and everybody who sees its cases. `accounts` has the account of each ID number, as
    `identity` knows them."""

    database: Database
    partner: str = field(default_factory=lambda: f"bank-{uuid.uuid4().hex[:12]}")
    accounts: dict[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.calls = Calls(
            self.database, identify_for_partner=self._identify, get_applicant_match=self._match, get_known_facts=None
        )
        self._gateway = make_gateway_client(self.calls)
        self._description = Description(api_document())
        self.bank = self.api_client(self.partner)
        self.officer = self.person(sub="dan", roles=["officer"], department="civil-affairs")

    def _identify(self, id_number: str, name: str) -> dict[str, Any]:
        subject = self.accounts.setdefault(id_number, str(uuid.uuid4()))
        known = {"name": name, "is_name_confirmed": True, "language": "en", "documents": [["id_number", id_number]]}
        return {"subject": subject, "account": known | {"phone": None, "email": None, "postal_address": None}}

    def _match(self, id_number: str, name: str, applicant: str) -> bool:
        return (self.accounts.get(id_number), name) == (applicant, APPLICANT)

    def identity_calls(self) -> list[str]:
        return [name for name, _, _ in self.calls.calls if name != "identity.answer_protocol"]

    def rate_badly(self, number: str) -> None:
        """Enter a rating, its change and a rectification into the history, as the events of `rating` do."""
        with opened(self.database, now=datetime.now(UTC)) as tx:
            case = store.lock_case(tx.session, number)
            assert case is not None
            case = enter_rating(tx, case, 1, "web")
            change = actions.rate(case, 2, CaseRatingChanged, channel="web", at=tx.now)
            store.save_change(tx, change)
            locking_and_history.add_history_entry(tx, change.case, CaseRectificationOpened, SYSTEM)

    def routed(self, number: str, subscription: str) -> list[str]:
        """Return the types of a case's events that the relay selects for a subscription of the bank in a replay. The
        broker routes new events by the same keys and patterns."""
        with self.database.transaction() as session:
            of_bank = text("SELECT patterns FROM subscriptions WHERE owner = :owner AND name = :name")
            patterns = session.execute(of_bank, {"owner": self.partner, "name": subscription}).scalar_one()
            condition, values = routing_condition(patterns)
            statement = f"SELECT body::json ->> 'type' FROM outbox WHERE subject = %s AND {condition} ORDER BY id"  # noqa: S608
            with session.connection.cursor() as cursor:
                cursor.execute(statement, (number, *values))
                return [event_type for (event_type,) in cursor.fetchall()]

    def person(self, **claims: Any) -> Person:
        return Person(self._gateway, self._description, **claims)

    def api_client(self, organisation: str, **claims: Any) -> Person:
        who = {"sub": f"org-{organisation}", "client_id": f"org-{organisation}", "organisation": organisation}
        return self.person(**who | {"roles": [], "scope": f"{FILE_SCOPE} events"} | claims)

    def applicant(self, id_number: str) -> Person:
        return self.person(sub=self.accounts[id_number])

    def filing(self, id_number: str, **changes: Any) -> dict[str, Any]:
        form = dict(shipped().get(ITEM).description["example"]) | {"id_number": id_number, "full_name": APPLICANT}
        body = {"item": ITEM, "form": form, "reference": f"L {uuid.uuid4().hex[:12]}"}
        return body | {"applicant": {"name": APPLICANT, "id_number": id_number}} | changes

    def refused(self, status: int, by: Person | None = None, **filing: Any) -> list[str]:
        """File something that must be refused. Return the JSON pointers of the response's errors."""
        before = self.count()
        response = (by or self.bank).send("POST", "/cases", json=filing)
        assert (response.status_code, self.count()) == (status, before), response.text
        return [each["pointer"] for each in response.json().get("errors") or ()]

    def hand_in(self, path: str, document: str = "photo") -> str:
        """Upload a document as the bank. Return the id of the file."""
        sent = {"file": ("me.png", picture("PNG"))}
        return str(self.bank.ask("POST", f"{path}/documents?document={document}", files=sent)["id"])

    def count(self) -> int:
        with self.database.transaction() as session:
            return int(session.execute(text("SELECT count(*) FROM cases")).scalar_one())

    def missing(self, reference: str) -> list[str]:
        (case,) = self.bank.get(f"/cases?reference={reference}")["items"]
        return [each["document"] or each["field"] or each["text"] for each in case["missing"]]


@pytest.fixture
def town(cases_database: Database) -> Town:
    town, now = Town(cases_database), datetime.now(UTC)
    agreed = FilingAgreement(town.partner, "2026/1", NAME, (ITEM, OTHER_ITEM), now + timedelta(days=1))
    with cases_database.transaction() as session:
        agreements.add_agreement(session, shipped(), agreed, now)
    return town


def test_the_applicant_has_the_case_and_reads_who_has_filed_it(town: Town) -> None:
    number = new_id_number()
    filing = town.filing(number)
    filed = town.bank.post("/cases", **filing)
    assert filed["progress_page"].startswith("http://127.0.0.1:8000/progress#")
    assert (filed.get("progress_code"), filed.get("form")) == (None, None), "the code also rates"
    applicant = town.applicant(number)
    mine = applicant.get(f"/cases/{filed['number']}")
    assert (mine["form"]["full_name"], mine["references"]) == (
        APPLICANT,
        [{"owner": town.partner, "reference": filing["reference"]}],
    )
    (entry,) = applicant.get(f"/cases/{filed['number']}/history")["items"]
    assert (entry["event"], entry["actor"], entry["details"]["partner"]) == ("case.submitted", "partner", NAME)
    assert applicant.act(filed["number"], "withdraw")["status"] == "withdrawn"


@pytest.mark.bad_input("a partner's reference that belongs to another application, or contains an ID number")
def test_filing_is_idempotent_by_reference(town: Town) -> None:
    number = new_id_number()
    filing = town.filing(number)
    # each call has a gateway of its own, because the client of one cannot be used by several threads
    banks = [Town(town.database, town.partner, town.accounts).bank for _ in range(4)]
    with ThreadPoolExecutor(4) as pool:
        filed = list(pool.map(lambda bank: bank.post("/cases", **filing)["number"], banks))
    assert len(set(filed)) == 1
    form = filing["form"] | {"emergency_contact": "王明"}
    assert town.refused(422, **filing | {"form": form}) == ["/reference"]
    corrected = new_id_number()
    who = {"name": APPLICANT, "id_number": corrected}
    assert town.refused(422, **filing | {"applicant": who}) == ["/reference"], "the ID number was corrected"
    again = town.filing(corrected, reference=f"{filing['reference']}-2")
    assert town.bank.post("/cases", **again)["number"] not in filed


def test_the_metric_of_filings_counts_a_repeated_filing_once(town: Town) -> None:
    filing = town.filing(new_id_number())
    before = REGISTRY.get_sample_value("onehall_cases_filed_total")
    town.bank.post("/cases", **filing)
    town.bank.post("/cases", **filing)
    assert REGISTRY.get_sample_value("onehall_cases_filed_total") == before + 1


def test_a_partner_reads_only_the_status_of_its_case(town: Town) -> None:
    number = new_id_number()
    filing = town.filing(number)
    filed = town.bank.post("/cases", **filing)["number"]
    (case,) = town.bank.get(f"/cases?reference={filing['reference']}")["items"]
    assert (case["number"], case["status"], case.get("form")) == (filed, "submitted", None)
    assert case["due"]["on"]
    for path in ("", "/history", "/documents", "/result", "/evidence"):
        assert town.bank.send("GET", f"/cases/{filed}{path}").status_code == 404, path
    for action in ("accept", "approve"):
        assert town.bank.send("POST", f"/cases/{filed}/actions", json={"action": action}).status_code == 403, action
    other = town.api_client(f"{town.partner}-2")
    assert other.get(f"/cases?reference={filing['reference']}")["items"] == []
    assert other.send("POST", f"/cases/{filed}/actions", json={"action": "correct"}).status_code == 404
    assert town.bank.send("GET", "/cases").status_code == 422, "without a reference there is no list"
    assert town.bank.send("GET", f"/items/{ITEM}/known-answers").status_code in (401, 403)


def test_a_partner_hands_in_what_is_missing(town: Town) -> None:
    number = new_id_number()
    filing = town.filing(number)
    filed = town.bank.post("/cases", **filing)["number"]
    # a colleague works on the case, which does not stop an answer
    town.officer.act(filed, "claim")
    named = [{"document": "photo"}, {"text": "Who is Li Ming?"}]
    town.officer.act(filed, "request_correction", missing=named)
    assert town.missing(filing["reference"]) == ["photo", "Who is Li Ming?"]
    response = town.bank.send("POST", f"/cases/{filed}/actions", json={"action": "correct"})
    assert (response.status_code, response.json()["errors"][0]["pointer"]) == (422, "/documents/photo")
    handed = town.hand_in(f"/cases/{filed}")
    applicant = town.applicant(number)
    assert applicant.send("GET", f"/documents/{handed}").status_code == 404, "it is not submitted yet"
    assert town.missing(filing["reference"]) == ["Who is Li Ming?"]
    assert town.bank.act(filed, "correct")["status"] == "submitted"
    entry = applicant.get(f"/cases/{filed}/history")["items"][-1]
    assert (entry["event"], entry["actor"]) == ("case.corrected", "partner")
    assert town.missing(filing["reference"]) == ["identity"], "it is needed for the acceptance"


def test_files_come_from_a_draft_that_belongs_to_nobody(town: Town) -> None:
    number = new_id_number()
    draft = town.bank.post("/drafts", item=ITEM)["id"]
    files = [town.hand_in(f"/drafts/{draft}", document) for document in ("identity", "photo")]
    assert town.api_client(f"{town.partner}-2").send("GET", f"/drafts/{draft}").status_code == 404
    filed = town.bank.post("/cases", **town.filing(number, documents=files))["number"]
    documents = town.applicant(number).get(f"/cases/{filed}/documents")
    assert all(file in str(documents) for file in files)
    assert town.bank.send("GET", f"/drafts/{draft}").status_code == 404, "it was only needed for the file"
    assert town.bank.send("GET", f"/documents/{files[0]}").status_code == 404, "it is the applicant's now"
    assert town.bank.send("POST", "/drafts", json={"item": ITEM, "prefill": True}).status_code == 403


@pytest.mark.bad_input(
    "a partner's filing that has a wrong name, includes a consent or declaration, or lacks an agreement"
)
def test_what_a_partner_may_not_do_files_nothing(town: Town) -> None:
    filing = town.filing(new_id_number())
    assert town.refused(403, town.api_client(f"{town.partner}-2"), **filing) == [], "it has no agreement"
    assert town.refused(403, town.api_client(town.partner, scope="cases"), **filing) == []
    assert town.refused(403, town.person(), **filing) == [], "a citizen files for nobody else"
    assert town.refused(403, **filing | {"item": "birth-registration"}) == []
    assert town.refused(422, **filing | {"declarations": ["photo"]}) == ["/declarations"]
    assert town.refused(422, **filing | {"consents": ["photo"]}) == ["/consents"]
    assert town.refused(422, **filing | {"reference": filing["applicant"]["id_number"]}) == ["/reference"]
    assert town.refused(422, **{name: value for name, value in filing.items() if name != "applicant"}) == ["/applicant"]
    assert town.refused(422, **{name: value for name, value in filing.items() if name != "reference"}) == ["/reference"]
    assert town.refused(422, **filing | {"applicant": {"name": APPLICANT}}) == ["/applicant/id_number"]


def test_staff_and_the_applicant_find_a_case_by_each_number(town: Town) -> None:
    number = new_id_number()
    filing = town.filing(number)
    filed = town.bank.post("/cases", **filing)["number"]
    system = town.person(
        sub="dept-ca", client_id="dept-ca", roles=[], department="civil-affairs", scope=f"cases {WORK_SCOPE}"
    )
    own = f"MZ-{uuid.uuid4().hex[:12]}"
    for _ in range(2):
        there = system.post(f"/cases/{filed}/references", reference=own)["items"]
        assert [each["reference"] for each in there] == [filing["reference"], own]
    for who in (town.officer, town.applicant(number)):
        for value in (filing["reference"], own.replace("-", " ").upper()):
            for name in ("q", "reference"):
                found = who.ask("GET", "/cases", params={name: value})["items"]
                assert [each["number"] for each in found] == [filed], (name, value)
    assert town.person(sub=str(uuid.uuid4())).ask("GET", "/cases", params={"q": own})["items"] == []
    other = town.bank.post("/cases", **town.filing(new_id_number()))["number"]
    refused = system.send("POST", f"/cases/{other}/references", json={"reference": own})
    assert (refused.status_code, refused.json()["errors"][0]["pointer"]) == (422, "/reference")
    for who in (town.officer, town.applicant(number)):
        assert who.send("POST", f"/cases/{filed}/references", json={"reference": "x1"}).status_code == 403


def test_a_partner_gets_events_of_its_own_cases_without_an_event_agreement(town: Town) -> None:
    own = {"departments": [town.partner]}
    made = town.bank.post("/subscriptions", name="loans", filter=own, delivery="amqp")
    assert made["filter"]["departments"] == [town.partner]
    refused = town.bank.send("POST", "/subscriptions", json={"name": "all", "delivery": "amqp"})
    assert refused.status_code == 403
    filed = town.bank.post("/cases", **town.filing(new_id_number()))["number"]
    town.officer.act(filed, "accept")
    of_bank = {"of": town.partner}
    with town.database.transaction() as session:
        patterns = session.execute(text("SELECT patterns FROM subscriptions WHERE owner = :of"), of_bank).scalar_one()
        keys = session.execute(text("SELECT other_keys FROM outbox WHERE subject = :of ORDER BY id"), {"of": filed})
        matched = [any(matches(patterns, key) for key in other) for (other,) in keys]
        ended = "UPDATE subscriptions SET ended_at = now(), removed_at = now(), end_reason = 'owner' WHERE owner = :of"
        session.execute(text(ended), of_bank)
    assert matched == [True, True]


def refused_case(town: Town) -> tuple[dict[str, Any], dict[str, Any]]:
    """File a case, and close it. Return the filing, and the case as the bank reads it."""
    filing = town.filing(new_id_number())
    town.officer.act(town.bank.post("/cases", **filing)["number"], "accept_and_refuse", note="Too young.")
    return filing, town.bank.get(f"/cases?reference={filing['reference']}")["items"][0]


def agree_on_events(town: Town, **parts: list[str]) -> None:
    now = datetime.now(UTC)
    with town.database.transaction() as session:
        subscriptions.add_agreement(session, shipped(), town.partner, "E 1", parts, now + timedelta(days=1), now)


def test_no_subscription_of_a_partner_gets_a_rating(town: Town) -> None:
    agree_on_events(town)
    filters = {"own": {"departments": [town.partner]}, "agreed": {"items": [ITEM]}}
    for name, event_filter in (filters | {"named": {"types": ["case.rated"]}}).items():
        town.bank.post("/subscriptions", name=name, filter=event_filter)
    number = refused_case(town)[1]["number"]
    before = town.routed(number, "own")
    town.rate_badly(number)
    assert (before[0], before[-1]) == ("case.submitted", "case.closed")
    assert [town.routed(number, name) for name in ("own", "agreed", "named")] == [before, before, []]
    assert town.officer.get(f"/cases/{number}/history")["items"][-1]["event"] == "case.rectification-opened"
    many = {"items": [ITEM, OTHER_ITEM, "sole-trader", "birth-registration"], "departments": sorted(DEPARTMENTS)}
    refused = town.bank.send("POST", "/subscriptions", json={"name": "many", "filter": many})
    assert (refused.status_code, refused.json()["errors"][0]["pointer"]) == (422, "/filter/types")


def test_a_subscription_loses_ratings_when_its_owner_becomes_a_partner(town: Town) -> None:
    number, later = refused_case(town)[1]["number"], Town(town.database)
    town.rate_badly(number)
    agree_on_events(later, items=[ITEM])
    later.bank.post("/subscriptions", name="cards", filter={"items": [ITEM]})
    before, now = later.routed(number, "cards"), datetime.now(UTC)
    with town.database.transaction() as session:
        agreed = FilingAgreement(later.partner, "2026/2", NAME, (ITEM,), now + timedelta(days=1))
        agreements.add_agreement(session, shipped(), agreed, now)
        for _ in range(2):
            subscriptions.withhold_ratings(session)
        changes = text("SELECT count(*) FROM former_filters WHERE queue = :queue")
        assert session.execute(changes, {"queue": f"dept.{later.partner}.cards"}).scalar_one() == 1
    assert (before[-3], later.routed(number, "cards")) == ("case.rated", before[:-3])


def test_ratings_that_release_0_4_has_routed_to_a_partner_are_not_sent(
    town: Town, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Its events are in the history and wait for webhooks, as rows or still in their queues."""
    monkeypatch.setattr("services.cases.rules.workflow.case.tells_opinion", lambda _: False)
    own = town.bank.post("/subscriptions", name="own", filter={"departments": [town.partner]})["id"]
    stored = refused_case(town)[1]["number"]
    migration = import_module("services.cases.migrations.versions.0082_no_ratings_for_partners")
    deliver = text(
        "INSERT INTO webhook_deliveries (subscription, event_id, replay, type, subject, sequence, body, created_at,"
        " next_attempt_at) VALUES (:own, :type, '', :type, 'a', 1, '{}', now(), CASE WHEN :has_turn THEN now() END)"
    )

    def run(step: Callable[[], None]) -> None:
        engine = create_engine(town.database.url.replace("postgresql:", "postgresql+psycopg2:"), poolclass=NullPool)
        with engine.connect() as connection:
            context = MigrationContext.configure(connection)
            with Operations.context(context), context.begin_transaction():
                step()

    with town.database.transaction() as session:
        session.execute(text("DROP FUNCTION drop_partner_delivery CASCADE"))
    try:
        town.rate_badly(stored)
        with town.database.transaction() as session:
            webhooks.add(session, own, "https://bank.example/hook", b"secret")
            session.execute(deliver, {"own": own, "type": "case.rated", "has_turn": True})
            session.execute(deliver, {"own": own, "type": "case.delivered", "has_turn": False})
        assert "case.rated" in town.routed(stored, "own")
    finally:
        run(migration.upgrade)
        with town.database.transaction() as session:
            session.execute(text("DROP FUNCTION drop_partner_keys CASCADE"))
    assert town.routed(stored, "own")[-1] == "case.closed"
    with town.database.transaction() as session:
        session.execute(deliver, {"own": own, "type": "case.rectification-opened", "has_turn": False})
        waiting = text("SELECT type, next_attempt_at IS NOT NULL FROM webhook_deliveries WHERE subscription = :own")
        assert session.execute(waiting, {"own": own}).all() == [("case.delivered", True)]


def test_no_response_shows_a_partner_that_there_is_a_rating(town: Town) -> None:
    filing, case = refused_case(town)
    link = town.bank.post("/cases", **filing)["progress_page"].rpartition("#")[2]

    def read() -> list[Any]:
        repeated = town.bank.send("POST", "/cases", json=filing)
        versions = [{"If-Match": f'"{case["sequence"] + more}"'} for more in range(-2, 3)]
        path = f"/cases/{case['number']}/actions"
        acts = [town.bank.send("POST", path, each, json={"action": "correct"}) for each in versions]
        return [
            town.bank.get(f"/cases?reference={filing['reference']}"),
            (repeated.json() | {"progress_page": None}, repeated.headers["etag"]),
            [(each.status_code, each.json()) for each in acts],
            asyncio.run(town.calls.call(cases.get_progress_by_link, link)),
        ]

    before = read()
    town.rate_badly(case["number"])
    assert read() == before
    town.officer.ask(
        "POST", f"/cases/{case['number']}/actions", {"If-Match": "*"}, json={"action": "reopen", "note": "x"}
    )
    town.officer.act(case["number"], "request_correction", note="Your age?")
    outdated = town.bank.send(
        "POST", f"/cases/{case['number']}/actions", {"If-Match": '"1"'}, json={"action": "correct"}
    )
    changes = [each["event"] for each in outdated.json()["changes"]]
    assert changes[-3:] == ["case.closed", "case.reopened", "case.correction-requested"]


@pytest.mark.bad_input(
    "a partner's filing that has a wrong name, includes a consent or declaration, or lacks an agreement"
)
def test_nobody_is_looked_up_for_a_filing_that_is_refused(town: Town) -> None:
    first, other = town.filing(new_id_number()), town.filing(new_id_number())
    filed = town.bank.post("/cases", **first)["number"]
    assert town.refused(403, **other | {"item": "birth-registration"}) == []
    assert town.refused(422, **other | {"form": other["form"] | {"birth_date": "x"}}) == ["/form/birth_date"]
    assert town.refused(422, **other | {"documents": [str(uuid.uuid4())]}) == ["/documents/0"]
    assert town.refused(422, **other | {"documents": []}) == ["/documents/identity"]
    with town.database.transaction() as session:
        agreements.end_agreement(session, town.partner, "2026/1", datetime.now(UTC))
    assert town.refused(403, **other) == []
    assert town.refused(422, **other | {"reference": first["reference"]}) == ["/reference"]
    assert town.identity_calls() == ["identity.identify_for_partner"]
    assert town.bank.post("/cases", **first)["number"] == filed
    assert town.refused(422, **first | {"applicant": other["applicant"]}) == ["/reference"]
    assert len(town.accounts) == 1


def test_a_partner_withdraws_its_mistake_until_the_acceptance(town: Town) -> None:
    number = new_id_number()
    draft = town.bank.post("/drafts", item=ITEM)["id"]
    files = [town.hand_in(f"/drafts/{draft}", document) for document in ("identity", "photo")]
    filed = town.bank.post("/cases", **town.filing(number, documents=files))["number"]
    town.officer.act(filed, "claim")
    town.officer.act(filed, "request_correction", note="The name differs from the card.")
    town.hand_in(f"/cases/{filed}", "identity")
    withdraw = {"json": {"action": "withdraw"}, "headers": {"Idempotency-Key": "w-1"}}
    assert town.api_client(f"{town.partner}-2").send("POST", f"/cases/{filed}/actions", **withdraw).status_code == 404
    for _ in range(2):
        assert town.bank.ask("POST", f"/cases/{filed}/actions", **withdraw)["status"] == "withdrawn"
    entry = town.applicant(number).get(f"/cases/{filed}/history")["items"][-1]
    assert (entry["event"], entry["actor"]) == ("case.withdrawn", "partner")
    accepted = town.bank.post("/cases", **town.filing(number))["number"]
    for action, more in (("accept", {}), ("request_correction", {"note": "Your age?"})):
        town.officer.act(accepted, action, **more)
        assert town.bank.send("POST", f"/cases/{accepted}/actions", json={"action": "withdraw"}).status_code == 409


@pytest.mark.parametrize("act", ["answer", "answer at a counter", "upload"])
def test_a_partner_cannot_withdraw_what_the_applicant_has_acted_on(town: Town, act: str) -> None:
    number = new_id_number()
    filed = town.bank.post("/cases", **town.filing(number))["number"]
    if act == "upload":
        sent = {"file": ("me.png", picture("PNG"))}
        town.applicant(number).ask("POST", f"/cases/{filed}/documents?document=photo", files=sent)
    else:
        town.officer.act(filed, "request_correction", note="Your age?")
        clerk = {"act": "carol", "channel": "hall"} if act == "answer at a counter" else {}
        with opened(town.database, actor=replace(Actor(town.accounts[number], "web"), **clerk)) as tx:  # type: ignore[arg-type]
            case_actions.act_on_case(tx, filed, "correct", note="77")
    refused = town.bank.send("POST", f"/cases/{filed}/actions", json={"action": "withdraw"})
    assert (refused.status_code, refused.json()["needs"]) == (403, "applicant")
    assert town.applicant(number).act(filed, "withdraw")["status"] == "withdrawn"


def test_a_department_system_requests_the_photo_and_sees_it_arrive(town: Town) -> None:
    number, name = new_id_number(), f"system-{uuid.uuid4().hex[:12]}"
    system = town.person(sub=name, client_id=name, roles=[], department="civil-affairs", scope=WORK_SCOPE)
    system.get("/cases?assigned=me")
    filed = town.bank.post("/cases", **town.filing(number))["number"]
    path, ask = f"/cases/{filed}/actions", {"action": "ask_for_photo", "official": {"id": "8017", "name": "欧阳明"}}
    assert system.send("POST", path, json=ask).json()["needs"] == "assignment"
    assert town.bank.send("POST", path, json={"action": "ask_for_photo"}).status_code == 403
    town.officer.ask("POST", path, {"If-Match": "*"}, json={"action": "assign", "to": name})

    def states() -> set[str]:
        return {system.get(f"/cases/{filed}")["photo"], system.get("/cases?assigned=me")["items"][0]["photo"]}

    assert states() == {"missing"}
    assert system.send("POST", path, {"If-Match": '"1"'}, json=ask).status_code == 412
    for _ in range(2):
        response = system.ask("POST", path, {"If-Match": '"2"', "Idempotency-Key": "p-1"}, json=ask)
        assert (response["status"], response["sequence"], response["photo"]) == ("submitted", 3, "requested")
    assert town.officer.get(f"/cases/{filed}/history")["items"][-1]["actor_name"] == "欧阳明"
    assert states() == {"requested"}
    photo = town.hand_in(f"/cases/{filed}")
    assert states() == {"requested"}, "it is not checked yet"
    with opened(town.database, actor=SYSTEM, now=datetime.now(UTC)) as tx:
        save_checked(tx, photo, {"media_type": "image/png", "sha256": "00" * 32})
    assert states() == {"arrived"}
    assert system.get(f"/cases/{filed}")["sequence"] == 3, "there is no new event"
    again = system.send("POST", path, json=ask)
    assert (again.status_code, "accept" in again.json()["actions"]) == (409, True)


def test_a_filing_for_somebody_calls_identity_once(town: Town) -> None:
    filing = town.filing(new_id_number())
    with counting(town.database) as statements:
        town.bank.post("/cases", **filing)
    assert town.identity_calls() == ["identity.identify_for_partner"]
    assert len(statements) <= 16


def test_a_partner_counts_as_reached_while_its_agreement_lasts(town: Town) -> None:
    number = town.bank.post("/cases", **town.filing(new_id_number()))["number"]
    officer = Actor("dan", "web", roles=("officer",), department=shipped().get(ITEM).department)
    with opened(town.database, actor=officer) as tx:
        act_as_staff(tx, number, "request_correction", note="a lease")
    for days, reach in ((0, None), (2, "unreached")):
        with opened(town.database, now=datetime.now(UTC) + timedelta(days=days)) as tx:
            contact_commands.record_delivery(tx, number, is_reached=False)
            assert store.load_case(tx.session, number).reach == reach
