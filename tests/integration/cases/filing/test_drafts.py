"""Drafts over a real PostgreSQL: they are stored encrypted and as typed, continued on other devices, filed once, and
deleted in the end."""

import copy
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest
from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db import job_scheduler
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import (
    DraftChanged,
    IdempotencyKeyReused,
    InvalidInput,
    ItemVersionOutdated,
    NotFound,
    NotPermitted,
    TooManyDrafts,
)
from services.cases.catalogue import publishing
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core import encryption
from services.cases.core import store as cases_store
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import device_handover, queries
from services.cases.filing.drafts.domain import MAX_DRAFTS, REMINDED_BEFORE, TTL
from services.cases.rules.workflow.correction_history import documents_seen
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.transactions import opened, transaction
from tests.support.servers.processes import SLOW, wait_until

CATALOGUE = shipped()
ITEM = "elderly-card"
EXAMPLE = CATALOGUE.get(ITEM).description["example"]
OLD = CATALOGUE.get(ITEM).version
NOW = datetime(2026, 3, 2, 9, 30, tzinfo=UTC)

CIPHER = DataCipher("A" * 43, encryption.DRAFTS)


class DraftUser:
    """A person who works on drafts. Its methods call the functions of `cases` in this person's name."""

    def __init__(self, database, actor=None):
        self.database = database
        self.actor = actor or Actor(subject=str(uuid.uuid4()), client="web")
        self.catalogue = CATALOGUE
        self.now = NOW

    def through(self, channel, **changes):
        other = DraftUser(self.database, replace(self.actor, client=channel, channel=channel, **changes))
        other.now = self.now
        return other

    def _do(self, function, *arguments):
        with opened(self.database, actor=self.actor, now=self.now, catalogue=self.catalogue) as tx:
            return function(tx, *arguments)

    def save(self, draft, base=0, item=ITEM, is_strict=False, save=None, **changes):
        with self.database.transaction() as session:
            return drafts.save_draft(
                transaction(session, self.actor, catalogue=self.catalogue, now=self.now),
                draft,
                item,
                changes,
                base,
                is_strict=is_strict,
                save=save,
            )

    def begin(self, item=ITEM, **changes):
        return self.save(str(uuid.uuid4()), 0, item, **changes)["id"]

    def get(self, draft):
        return self._do(queries.get_draft, draft)["draft"]

    def list(self, item=None):
        return [each["id"] for each in self._do(queries.list_drafts, item)["items"]]

    def renew(self, draft):
        return self._do(drafts.renew_draft, draft)

    def delete(self, draft):
        return self._do(drafts.delete_draft, draft)

    def file(self, draft):
        return self._do(submit_draft, draft)

    def file_form(self, draft, form, version=None, **read):
        filing = application_checks.prepare_filing(
            self.catalogue, self.actor, Application(ITEM, form, draft, item_version=version)
        )
        return self._do(partial(submission.submit_case, **read), filing)

    def offer(self, draft):
        return self._do(device_handover.offer, draft)["token"]

    def preview(self, token):
        return self._do(device_handover.peek, token)

    def take(self, token):
        return self._do(device_handover.take, token)["draft"]


@pytest.fixture
def alice(cases_database):
    return DraftUser(cases_database)


@pytest.fixture
def strangers(cases_database, alice):
    """People who must not learn of Alice's drafts: a stranger, agents whose mandate is for something else, and
    staff."""
    bob = Actor(subject=str(uuid.uuid4()), client="web")
    about_other = replace(alice.actor, act=bob.subject, mandate=Mandate(item="sole-trader"))
    about_case = replace(alice.actor, act=bob.subject, mandate=Mandate(case="202603020000018"))
    staff = replace(bob, roles=("officer", "clerk"), department="civil-affairs")
    return [DraftUser(cases_database, actor) for actor in (bob, about_other, about_case, staff)]


def test_a_draft_is_saved_as_typed_and_continued_on_another_channel(alice):
    draft = alice.begin(full_name="李", id_number="not yet")
    on_app = alice.through("app")
    saved = on_app.save(draft, 1, None, telephone="0826-")
    assert saved["form"] == {"full_name": "李", "id_number": "not yet", "telephone": "0826-"}
    assert (alice.get(draft)["channel"], alice.get(draft)["revision"]) == ("app", 2)
    assert alice.list() == [draft]
    assert alice.list("sole-trader") == []


def test_a_draft_is_encrypted_in_the_database(alice, cases_database):
    draft = alice.begin(full_name="李桂芳")
    with cases_database.transaction() as session:
        content = session.execute(text("SELECT content FROM drafts WHERE id = :id"), {"id": draft}).scalar_one()
    assert "李桂芳".encode() not in bytes(content)
    assert b"full_name" not in bytes(content)


def test_a_draft_is_not_found_for_strangers(alice, strangers):
    draft = alice.begin(full_name="李")
    for stranger in strangers:
        assert stranger.list() == []
        for act in (
            lambda who: who.get(draft),
            lambda who: who.save(draft, 1, None, full_name="x"),
            lambda who: who.renew(draft),
            lambda who: who.delete(draft),
            lambda who: who.file(draft),
            lambda who: who.offer(draft),
        ):
            with pytest.raises(NotFound):
                act(stranger)
    with pytest.raises(NotFound):
        strangers[0].save(draft, 0, full_name="x")
    assert alice.get(draft)["form"] == {"full_name": "李"}


def test_an_api_client_has_no_drafts(cases_database):
    api_client = DraftUser(
        cases_database, Actor(subject="dept", client="dept", department="civil-affairs", scopes=("cases",))
    )
    with pytest.raises(NotPermitted):
        api_client.begin()


def test_access_by_a_clerk_or_agent_is_logged(alice, cases_database):
    draft = alice.begin(full_name="李")
    alice.get(draft)
    clerk = alice.through("hall", act="clerk-1")
    agent = alice.through("web", act="bob", mandate=Mandate(item=ITEM))
    for who in (clerk, clerk, agent):
        assert who.get(draft)["form"] == {"full_name": "李"}
    assert alice.through("web", act="eve", mandate=Mandate(item=ITEM)).renew(draft)["form"] == {"full_name": "李"}
    with cases_database.transaction() as session:
        rows = session.execute(text("SELECT body FROM outbox WHERE body LIKE :it"), {"it": f"%{alice.actor.subject}%"})
        accesses = [Envelope.from_json(body).data for (body,) in rows if '"data.viewed"' in body]
    assert {(access.viewer, access.role, access.what, access.number) for access in accesses} == {
        ("clerk-1", "clerk", "draft", "-"),
        ("bob", "agent", "draft", "-"),
        ("eve", "agent", "draft", "-"),
    }
    assert len(accesses) == 3


def test_a_strict_save_fails_on_a_stale_revision(alice):
    draft = alice.begin(full_name="李")
    alice.through("app").save(draft, 1, None, telephone="1")
    with pytest.raises(DraftChanged) as refused:
        alice.save(draft, 1, None, is_strict=True, address="North Street")
    assert refused.value.args == (draft, 2)
    assert alice.save(draft, 2, None, is_strict=True, address="North Street")["revision"] == 3
    # a caller that names no revision overwrites the field, and nothing is merged
    saved = alice.save(draft, None, None, address="South Street")
    assert (saved["revision"], saved["conflicts"], saved["form"]["address"]) == (4, [], "South Street")


def test_saves_from_the_same_page_do_not_conflict(alice):
    draft = alice.begin(full_name="right")
    alice.save(draft, 1, None, save="page.1", full_name="wrong")  # this response is lost
    saved = alice.save(draft, 1, None, save="page.2", full_name="right")
    assert (saved["form"]["full_name"], saved["conflicts"]) == ("right", [])
    assert alice.save(draft, 1, None, save="page.1", full_name="wrong")["form"]["full_name"] == "right"
    assert alice.save(draft, 1, None, is_strict=True, save="page.3", full_name="Li")["revision"] == 4
    with pytest.raises(DraftChanged):
        alice.save(draft, 1, None, is_strict=True, save="other.1", full_name="Wang")
    for odd in ("", "a b", "page.x", 5):
        with pytest.raises(InvalidInput):
            alice.save(draft, 4, None, save=odd, full_name="Wang")


def test_an_older_form_does_not_replace_a_newer_draft(alice):
    draft = alice.begin(**EXAMPLE)
    counter = alice.through("hall", act="clerk-1")
    alice.save(draft, 1, None, address="North Street")
    with pytest.raises(DraftChanged):
        counter.file_form(draft, EXAMPLE, revision=1)
    assert alice.get(draft)["form"]["address"] == "North Street"
    filed = counter.file_form(draft, EXAMPLE, revision=2)
    assert counter.file_form(draft, EXAMPLE, revision=2)["number"] == filed["number"]


def test_concurrent_saves_lose_no_fields(alice):
    draft = alice.begin(full_name="李")
    fields = ["telephone", "address", "postal_code", "emergency_contact"]
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda name: alice.save(draft, 1, None, **{name: name}), fields))
    assert alice.get(draft)["form"] == {"full_name": "李", **{name: name for name in fields}}


def test_the_number_size_and_content_of_drafts_are_limited(alice):
    retained = [alice.begin() for _ in range(MAX_DRAFTS)]
    with pytest.raises(TooManyDrafts):
        alice.begin()
    alice.delete(retained[0])
    draft = alice.begin()
    for wrong in ({"odd": "x"}, {"full_name": "x" * 70_000}, {"full_name": "\0"}, {"full_name": [[[[[[[[["x"]]]]]]]]]}):
        with pytest.raises(InvalidInput):
            alice.save(draft, 0, None, **wrong)
    assert alice.get(draft)["form"] == {}
    for unknown in ("no-uuid", str(uuid.uuid4())):
        with pytest.raises(NotFound):
            alice.get(unknown)


def test_filing_turns_it_into_the_case_once(alice):
    draft = alice.begin(**EXAMPLE)
    # the documents are on the table at the counter, so no files are needed
    counter = alice.through("hall", act="clerk-1")
    with ThreadPoolExecutor(3) as pool:
        numbers = {case["number"] for case in pool.map(lambda _: counter.file(draft), range(3))}
    assert len(numbers) == 1
    assert alice.list() == []
    assert alice.file_form(draft, EXAMPLE)["number"] in numbers
    with pytest.raises(IdempotencyKeyReused):
        alice.file_form(draft, EXAMPLE | {"full_name": "李明"})
    with pytest.raises(NotFound):
        alice.save(draft, 0, full_name="what comes in late")
    assert alice.list() == []


def test_a_draft_and_its_form_filed_concurrently_make_one_case(alice):
    """One call names the draft, and the other has its form and its id as the key. The second call waits, and finds the
    case that was filed."""
    draft = alice.begin(**EXAMPLE)
    at_counter = alice.through("hall", act="clerk-1")
    waiting = text("SELECT count(*) FROM pg_locks WHERE locktype IN ('transactionid', 'tuple') AND NOT granted")

    def is_waiting():
        return alice._do(lambda tx: tx.session.execute(waiting).scalar_one())

    with ThreadPoolExecutor(1) as other:
        with alice.database.transaction() as session:
            drafts.lock_draft(transaction(session, at_counter.actor), draft)
            second = other.submit(at_counter.file_form, draft, EXAMPLE)
            wait_until("the other waits", is_waiting)
            filed = submit_draft(
                transaction(session, at_counter.actor, catalogue=alice.catalogue, now=alice.now), draft
            )
        assert second.result()["number"] == filed["number"]


@pytest.mark.parametrize("is_there", [True, False])
def test_a_draft_saved_while_its_form_is_filed_is_deleted(alice, is_there):
    draft = alice.begin() if is_there else str(uuid.uuid4())
    waiting = text("SELECT count(*) FROM pg_locks WHERE NOT granted")
    with ThreadPoolExecutor(1) as other:
        with alice.database.transaction() as session:
            tx = transaction(session, alice.actor, catalogue=alice.catalogue, now=alice.now)
            drafts.save_draft(tx, draft, ITEM, {"full_name": "李"}, 0)
            filed = other.submit(alice.file_form, draft, EXAMPLE)
            wait_until("the filing waits", lambda: alice._do(lambda tx: tx.session.execute(waiting).scalar_one()))
        assert filed.result(SLOW)["status"] == "submitted"
    assert alice.list() == []


def test_an_invalid_draft_is_not_filed_and_remains(alice):
    draft = alice.begin(full_name="李")
    with pytest.raises(InvalidInput):
        alice.file(draft)
    assert alice.list() == [draft]


def test_a_draft_lists_its_errors_and_files_only_applicable_fields(alice):
    draft = alice.begin(**{**EXAMPLE, "delivery": "hall", "telephone": "no number"})
    errors = alice._do(queries.get_draft, draft)["faults"]
    # the postal code is no error, because the form does not ask for it with these answers
    assert [each["pointer"] for each in errors] == ["/form/telephone"]
    alice.save(draft, 1, telephone=EXAMPLE["telephone"])
    assert alice._do(queries.get_draft, draft)["faults"] == []
    number = alice.through("hall", act="clerk-1").file(draft)["number"]
    assert "postal_code" not in alice._do(lambda tx: cases_store.load_form(tx, number))


@pytest.mark.parametrize(("since", "starts"), [("2025-12-24", ["2026-06-24"]), ("2025-01-05", []), ("", [])])
def test_a_draft_reports_the_date_on_which_the_applicant_becomes_eligible(alice, since, starts):
    draft = alice.begin("residence-permit", lived_here_since=since)
    assert [each["starts"] for each in alice._do(queries.get_draft, draft)["hindrances"]] == starts


def test_a_draft_changed_since_the_reviewed_revision_is_not_filed(alice):
    draft = alice.begin(**EXAMPLE)
    alice.save(draft, 1, emergency_contact="李明华")
    with pytest.raises(DraftChanged):
        alice._do(lambda tx: submit_draft(tx, draft, revision=1, is_whole=False))
    assert alice._do(lambda tx: submit_draft(tx, draft, revision=2, is_whole=False))["number"]


def test_not_found_for_a_filed_draft_names_the_case_to_its_owner_only(alice, strangers):
    draft = alice.begin(**EXAMPLE)
    number = alice._do(lambda tx: submit_draft(tx, draft, is_whole=False))["number"]
    for reader in (alice, *strangers):
        with pytest.raises(NotFound) as refusal:
            reader.get(draft)
        assert refusal.value.args == ("draft", draft, *(("case", number) if reader is alice else ()))


def test_originals_are_seen_at_a_counter_only(alice):
    draft = alice.begin(**EXAMPLE)
    card = next(each["code"] for each in CATALOGUE.get(ITEM).description["documents"] if each["source"] == "applicant")
    for desk, seen in ((alice, card), (alice.through("hall", act="clerk-1"), "nothing")):
        with pytest.raises(InvalidInput):
            desk._do(lambda tx, seen=seen: submit_draft(tx, draft, seen=[seen]))
    clerk = alice.through("hall", act="clerk-1")
    number = clerk._do(lambda tx: submit_draft(tx, draft, seen=[card]))["number"]
    assert alice._do(lambda tx: documents_seen(cases_store.load_history(tx, number))).keys() == {card}


def newer_catalogue(cases_database):
    """Return a catalogue with a higher version of the item. Its form has one field less, and one field has other
    choices."""
    changed = copy.deepcopy(CATALOGUE.get(ITEM).description)
    changed["version"] += 1
    form = changed["form"]
    del form["properties"]["telephone"]
    form["properties"]["delivery"] = {**form["properties"]["delivery"], "enum": ["hall"]}
    return Catalogue([*(each for each in CATALOGUE.all() if each.code != ITEM), ServiceItem(changed)], 99)


@pytest.mark.bad_input("the form of an older version")
def test_a_form_of_an_older_version_is_not_filed_but_carried_over(alice, cases_database):
    with cases_database.transaction() as session:
        publishing.seed(session, [each.description for each in CATALOGUE.all()], NOW)
    draft = alice.begin(**EXAMPLE)
    alice.catalogue = newer_catalogue(cases_database)
    shown = alice.get(draft)
    assert (shown["is_outdated"], shown["item_version"], shown["newer"]["version"]) == (True, OLD, OLD + 1)
    assert set(shown["newer"]["left_over"]) == {"telephone", "delivery"}
    for file in (alice.file, lambda each: alice.file_form(each, EXAMPLE, OLD)):
        with pytest.raises(ItemVersionOutdated) as refused:
            file(draft)
        assert refused.value.args == (ITEM, OLD + 1)
    assert alice.get(draft)["form"] == EXAMPLE
    renewed = alice.renew(draft)
    assert renewed["left_over"] == {"telephone": EXAMPLE["telephone"], "delivery": "post"}
    assert (renewed["newer"], renewed["item_version"]) == (None, OLD + 1)
    assert alice.renew(draft)["revision"] == renewed["revision"]


def reworded(item, version):
    """The item with a better name, title and hint, and this version."""
    description = copy.deepcopy(item.description) | {"version": version}
    description["name"]["en"] = "Better words"
    telephone = description["form"]["properties"]["telephone"]
    telephone["x-reworded"] = {telephone["x-title"]["zh-Hans"]: description["name"]["zh-Hans"]}
    telephone |= {"x-title": description["name"], "x-hint": description["name"]}
    return ServiceItem(description)


@pytest.mark.parametrize("code", [ITEM, "birth"])
def test_rewording_an_item_does_not_outdate_a_draft_which_is_filed_under_its_version(alice, cases_database, code):
    with cases_database.transaction() as session:
        publishing.seed(session, [each.description for each in CATALOGUE.all()], NOW)
    item = CATALOGUE.get(code)
    draft = alice.begin(code, **item.description["example"])
    others = [each for each in CATALOGUE.all() if each.code != code]
    alice.catalogue = Catalogue([*others, reworded(item, item.version + 2)], 99)
    shown = alice.get(draft)
    assert (shown["is_outdated"], shown["item_version"], shown["newer"]) == (False, item.version, None)
    assert alice._do(lambda tx: submit_draft(tx, draft, is_whole=False))["item_version"] == item.version


def test_a_form_without_a_draft_is_filed_under_its_version_after_a_rewording(alice, cases_database):
    with cases_database.transaction() as session:
        publishing.seed(session, [each.description for each in CATALOGUE.all()], NOW)
    others = [each for each in CATALOGUE.all() if each.code != ITEM]
    alice.catalogue = Catalogue([*others, reworded(CATALOGUE.get(ITEM), OLD + 2)], 99)
    with opened(cases_database, catalogue=alice.catalogue) as tx:
        begun = tx.open_item(ITEM, OLD)
        assert [tx.open_item(ITEM, version) for version in (None, OLD + 1, OLD + 3, 10**30)] == [None] * 4
    application = Application(ITEM, EXAMPLE, item_version=OLD)
    filing = application_checks.prepare_filing(alice.catalogue, alice.actor, application, begun=begun)
    assert alice._do(submission.submit_case, filing)["item_version"] == OLD


@pytest.fixture
def run_due(cases_database):
    def run(now):
        handler = lambda session, due: drafts.check_expiry(transaction(session, now=now), due)  # noqa: E731
        job_scheduler.run_due(cases_database, "cases", drafts.EXPIRY_CHECK, handler, now)

    return run


def event_types(database, person):
    with database.transaction() as session:
        rows = session.execute(
            text("SELECT body FROM outbox WHERE body LIKE :it ORDER BY id"), {"it": f"%{person.actor.subject}%"}
        )
        return [Envelope.from_json(body).type for (body,) in rows]


@pytest.mark.slow
def test_an_expiring_draft_gets_one_reminder_and_is_then_deleted(alice, run_due, cases_database):
    retained, abandoned = alice.begin(full_name="李"), alice.begin(full_name="张")
    alice.now = NOW + timedelta(days=10)
    alice.save(retained, 1, None, telephone="1")
    reminder = NOW + TTL - REMINDED_BEFORE
    run_due(reminder - timedelta(seconds=1))
    assert event_types(cases_database, alice) == []
    for seconds in (0, 1, 60):
        run_due(reminder + timedelta(seconds=seconds))
    assert event_types(cases_database, alice) == ["draft.expiring"]
    run_due(NOW + TTL)
    run_due(NOW + TTL + timedelta(seconds=1))
    assert event_types(cases_database, alice) == ["draft.expiring", "draft.expired"]
    assert alice.list() == [retained]
    with pytest.raises(NotFound):
        alice.get(abandoned)


def test_a_handover_token_works_once_and_only_for_the_same_person(alice, strangers):
    draft = alice.begin(full_name="李")
    first, token = alice.offer(draft), alice.offer(draft)
    for stranger in strangers:
        for use in (stranger.preview, stranger.take):
            with pytest.raises(NotFound):
                use(token)
    phone = alice.through("app")
    assert phone.preview(token) == {"item": ITEM}
    assert phone.take(token) == draft
    for used in (first, token, "", "x" * 10_000):
        with pytest.raises(NotFound):
            phone.take(used)


def test_a_handover_token_expires_after_ten_minutes(alice):
    token = alice.offer(alice.begin())
    alice.now += device_handover.TTL
    with pytest.raises(NotFound):
        alice.take(token)
