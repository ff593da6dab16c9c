"""A partner files for people whom it has identified, follows these cases and no others, and hands in what is missing.

Only the broker and `identity` are left out: the gateway calls the entrypoints of `cases` directly.
"""

from __future__ import annotations

import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from sqlalchemy import text

from chassis.database import Database
from contracts.actors import FILE_SCOPE, WORK_SCOPE
from contracts.filters import matches
from services.cases.catalogue.files import shipped
from services.cases.partners import commands as agreements
from services.cases.partners.domain import FilingAgreement
from tests.described import Description
from tests.id_numbers import new_id_number
from tests.integration.test_api_description import Calls, Person, api_document
from tests.statements import counting
from tests.unit.files import picture
from tests.unit.gateway_fakes import make_door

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
        self.calls = Calls(self.database, identify_for_partner=self._identify, get_known_facts=None)
        self._door = make_door(self.calls)
        self._description = Description(api_document())
        self.bank = self.program(self.partner)
        self.officer = self.person(sub="dan", roles=["officer"], department="civil-affairs")

    def _identify(self, id_number: str, name: str) -> dict[str, Any]:
        subject = self.accounts.setdefault(id_number, str(uuid.uuid4()))
        known = {"name": name, "is_name_confirmed": True, "language": "en", "documents": [["id_number", id_number]]}
        return {"subject": subject, "account": known | {"phone": None, "email": None, "postal_address": None}}

    def person(self, **claims: Any) -> Person:
        return Person(self._door, self._description, **claims)

    def program(self, organisation: str, **claims: Any) -> Person:
        who = {"sub": f"org-{organisation}", "client_id": f"org-{organisation}", "organisation": organisation}
        return self.person(**who | {"roles": [], "scope": f"{FILE_SCOPE} events"} | claims)

    def applicant(self, id_number: str) -> Person:
        return self.person(sub=self.accounts[id_number])

    def filing(self, id_number: str, **changes: Any) -> dict[str, Any]:
        form = dict(shipped().get(ITEM).description["example"]) | {"id_number": id_number, "full_name": APPLICANT}
        said = {"item": ITEM, "form": form, "reference": f"L {uuid.uuid4().hex[:12]}"}
        return said | {"applicant": {"name": APPLICANT, "id_number": id_number}} | changes

    def refused(self, status: int, by: Person | None = None, **filing: Any) -> list[str]:
        """File something that must be refused. Return the places that the answer names."""
        before = self.count()
        answer = (by or self.bank).send("POST", "/cases", json=filing)
        assert (answer.status_code, self.count()) == (status, before), answer.text
        return [each["pointer"] for each in answer.json().get("errors") or ()]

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


@pytest.mark.bad_input("a partner's reference for another application or person, or with an ID number in it")
def test_one_reference_files_once(town: Town) -> None:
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


def test_a_partner_reads_how_its_case_stands_and_no_more(town: Town) -> None:
    number = new_id_number()
    filing = town.filing(number)
    filed = town.bank.post("/cases", **filing)["number"]
    (case,) = town.bank.get(f"/cases?reference={filing['reference']}")["items"]
    assert (case["number"], case["status"], case.get("form")) == (filed, "submitted", None)
    assert case["due"]["on"]
    for path in ("", "/history", "/documents", "/result", "/evidence"):
        assert town.bank.send("GET", f"/cases/{filed}{path}").status_code == 404, path
    for action in ("withdraw", "accept", "approve"):
        assert town.bank.send("POST", f"/cases/{filed}/actions", json={"action": action}).status_code == 403, action
    other = town.program(f"{town.partner}-2")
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
    answer = town.bank.send("POST", f"/cases/{filed}/actions", json={"action": "correct"})
    assert (answer.status_code, answer.json()["errors"][0]["pointer"]) == (422, "/documents/photo")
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
    assert town.program(f"{town.partner}-2").send("GET", f"/drafts/{draft}").status_code == 404
    filed = town.bank.post("/cases", **town.filing(number, documents=files))["number"]
    documents = town.applicant(number).get(f"/cases/{filed}/documents")
    assert all(file in str(documents) for file in files)
    assert town.bank.send("GET", f"/drafts/{draft}").status_code == 404, "it was only needed for the file"
    assert town.bank.send("GET", f"/documents/{files[0]}").status_code == 404, "it is the applicant's now"
    assert town.bank.send("POST", "/drafts", json={"item": ITEM, "prefill": True}).status_code == 403


@pytest.mark.bad_input("a partner's filing with a wrong name, a consent or a declaration, or without an agreement")
def test_what_a_partner_may_not_do_files_nothing(town: Town) -> None:
    filing = town.filing(new_id_number())
    assert town.refused(403, town.program(f"{town.partner}-2"), **filing) == [], "it has no agreement"
    assert town.refused(403, town.program(town.partner, scope="cases"), **filing) == []
    assert town.refused(403, town.person(), **filing) == [], "a citizen files for nobody else"
    assert town.refused(403, **filing | {"item": "birth-registration"}) == []
    assert town.refused(422, **filing | {"declarations": ["photo"]}) == ["/declarations"]
    assert town.refused(422, **filing | {"consents": ["photo"]}) == ["/consents"]
    assert town.refused(422, **filing | {"reference": filing["applicant"]["id_number"]}) == ["/reference"]
    assert town.refused(422, **{name: said for name, said in filing.items() if name != "applicant"}) == ["/applicant"]
    assert town.refused(422, **{name: said for name, said in filing.items() if name != "reference"}) == ["/reference"]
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
        for said in (filing["reference"], own.replace("-", " ").upper()):
            for name in ("q", "reference"):
                found = who.ask("GET", "/cases", params={name: said})["items"]
                assert [each["number"] for each in found] == [filed], (name, said)
    assert town.person(sub=str(uuid.uuid4())).ask("GET", "/cases", params={"q": own})["items"] == []
    other = town.bank.post("/cases", **town.filing(new_id_number()))["number"]
    refused = system.send("POST", f"/cases/{other}/references", json={"reference": own})
    assert (refused.status_code, refused.json()["errors"][0]["pointer"]) == (422, "/reference")
    for who in (town.officer, town.applicant(number)):
        assert who.send("POST", f"/cases/{filed}/references", json={"reference": "x1"}).status_code == 403


def test_a_partner_hears_of_its_own_cases_without_an_agreement_about_events(town: Town) -> None:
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
        heard = [any(matches(patterns, key) for key in other) for (other,) in keys]
        ended = "UPDATE subscriptions SET ended_at = now(), removed_at = now(), end_reason = 'owner' WHERE owner = :of"
        session.execute(text(ended), of_bank)
    assert heard == [True, True]


def test_a_filing_for_somebody_takes_two_calls(town: Town) -> None:
    filing = town.filing(new_id_number())
    with counting(town.database) as statements:
        town.bank.post("/cases", **filing)
    assert [name for name, _, _ in town.calls.calls if name != "identity.answer_protocol"] == [
        "identity.identify_for_partner"
    ]
    assert len(statements) <= 14
