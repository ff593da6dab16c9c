"""A department's own case system is down for three working days. Officers are warned and take all its cases back. Then
it comes back, and sends what its officials have done in that time."""

from __future__ import annotations

import html
import json
import secrets
import sys
import uuid
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from datetime import UTC, date, datetime, timedelta
from typing import Any

import httpx2
import pytest
from babel.dates import format_date
from sqlalchemy import text

from chassis.db.database import Database
from chassis.db.job_scheduler import Due
from chassis.domain.calendars import published
from chassis.domain.working_days import add_days, day_of, start_of
from cli.demo.mailbox import Mailbox
from cli.demo.stories import PASSWORD
from cli.local.platform import Platform
from services.cases.core.handling import deadline_timers
from services.notify.kinds.table import OF_NOBODY
from services.notify.kinds.topics import WORK_DIGEST
from tests.chaos.support.faults import replaced_process
from tests.support.cases.transactions import SHIPPED, opened
from tests.support.factories.demo_users import People
from tests.support.factories.sample_files import PDF
from tests.support.fakes.case_systems import OFFICIAL, api_of, register_system
from tests.support.fakes.sample_case_system import DOCUMENT, ITEM, ORIGINALS
from tests.support.servers.command_line import standard_input
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

CALENDARS = published(None)
SECOND_OFFICIAL = {"id": "8018", "name": "司马光"}

_STORED = {
    "cases": "SELECT to_jsonb(cases) FROM cases WHERE number = ANY (:numbers) ORDER BY number",
    "history": "SELECT number, sequence, event FROM case_history WHERE number = ANY (:numbers) ORDER BY 1, 2",
    "notes": "SELECT id FROM case_notes WHERE number = ANY (:numbers) ORDER BY id",
    "files": "SELECT id FROM attachments WHERE number = ANY (:numbers) AND received > 0 ORDER BY id",
    "events": "SELECT id, routing_key FROM outbox WHERE subject = ANY (:numbers) ORDER BY id",
    # these have other subjects, such as the entries in the access log
    "events of officials": "SELECT id, routing_key FROM outbox WHERE strpos(body, :system || '/') > 0 ORDER BY id",
}


class Office:
    """The department of civil affairs on a running platform, with a new system and a new officer."""

    def __init__(self, platform: Platform, system: str, officer: str) -> None:
        self.system, self.officer = system, officer
        self._base = platform.environment["ONEHALL_BASE_URL"]
        self.api = api_of(self._base, system)
        self._databases = {
            name: Database(platform.environment[f"ONEHALL_{name.upper()}_DATABASE_URL"], 1)
            for name in ("cases", "notify")
        }

    def close(self) -> None:
        self.api.close()
        for database in self._databases.values():
            database.dispose()

    def query(self, service: str, statement: str, **values: Any) -> list[Any]:
        with self._databases[service].transaction() as session:
            return list(session.execute(text(statement), values))

    def pages_of(self, username: str) -> httpx2.Client:
        headers = {"Accept": "text/html", "Accept-Language": "en", "Origin": self._base}
        browser = httpx2.Client(base_url=self._base, headers=headers, follow_redirects=True)
        login = browser.get("/login/start?next=/work")
        there = browser.post(str(login.url), data={"username": username, "password": PASSWORD})
        assert there.url.path == "/work"
        return browser

    def begin_day(self, day: date, numbers: Sequence[str]) -> None:
        """Do for these cases what their clock does when this day begins. The platform's own clock cannot be moved,
        because other tests share it."""
        now = start_of(day) + timedelta(seconds=1)
        due = "SELECT key, due_at, data FROM schedule WHERE name = :name AND key = ANY (:numbers) AND due_at <= :now"
        for number, due_at, data in self.query(
            "cases", due, name=deadline_timers.CLOCK, numbers=list(numbers), now=now
        ):
            with opened(self._databases["cases"], now=now, calendars=CALENDARS) as tx:
                assert deadline_timers.pass_time(tx, Due(number, due_at, json.loads(data)))

    def stored(self, numbers: Sequence[str]) -> dict[str, list[Any]]:
        """Return everything that the platform stores about these cases."""
        values = {"numbers": list(numbers), "system": self.system}
        return {name: self.query("cases", statement, **values) for name, statement in _STORED.items()}

    def act(self, number: str, action: str, headers: dict[str, str], **more: Any) -> httpx2.Response:
        payload = {"action": action, "official": OFFICIAL, **more}
        return self.api.post(f"/api/v1/cases/{number}/actions", json=payload, headers=headers)

    def note(self, number: str, headers: dict[str, str]) -> httpx2.Response:
        payload = {"text": "Seen in our register.", "official": OFFICIAL}
        return self.api.post(f"/api/v1/cases/{number}/notes", json=payload, headers=headers)

    def hand_in(self, number: str, headers: dict[str, str]) -> httpx2.Response:
        official = {f"official_{name}": value for name, value in OFFICIAL.items()}
        sent = {"file": ("marriage.pdf", PDF, "application/pdf")}
        path = f"/api/v1/cases/{number}/documents?document={DOCUMENT}"
        return self.api.post(path, data=official, files=sent, headers=headers)

    def revoke(self, number: str, headers: dict[str, str]) -> httpx2.Response:
        payload = {
            "reason": "false-statement",
            "note": "Untrue.",
            "official": OFFICIAL,
            "confirmed_by": SECOND_OFFICIAL,
        }
        return self.api.post(f"/api/v1/cases/{number}/result/revocation", json=payload, headers=headers)


@pytest.fixture
def office(platform: Platform, onehall: Callable[..., str], monkeypatch: pytest.MonkeyPatch) -> Iterator[Office]:
    name = secrets.token_hex(4)
    officer, post = f"officer-{name}", ("--role", "officer", "--department", "civil-affairs")
    monkeypatch.setattr(sys, "stdin", standard_input(f"{PASSWORD}\n"))
    onehall("user", "add", officer, "--password-stdin", "--email", f"{officer}@example.org", *post)
    # the test may run at night, when the officers' mail would wait
    awake = replaced_process(platform, "sender-notify", ["services.notify.sender"], ONEHALL_NIGHT_HOURS="never")
    with awake, closing(Office(platform, register_system(onehall, f"off-{name}"), officer)) as office:
        yield office
        # if the test has failed half way, the cases of other tests must not go to this system
        with closing(office.pages_of("supervisor")) as supervisor:
            supervisor.post("/work/systems", data={"item": ITEM, "system": ""}).raise_for_status()
    onehall("user", "disable", officer)


def key(name: str | None = None) -> dict[str, str]:
    return {"Idempotency-Key": name or str(uuid.uuid4())}


def words_of(page: httpx2.Response) -> str:
    return html.unescape(page.raise_for_status().text)


def send_everything(office: Office, number: str, versions: Sequence[int]) -> dict[str, httpx2.Response]:
    """Let the system send each kind of act, with and without a version and an idempotency key. Return the responses."""
    late: dict[str, httpx2.Response] = {}
    for version in ({}, {"If-Match": "*"}, *({"If-Match": f'"{each}"'} for each in versions)):
        for idempotency in (dict, key):
            sent = {
                name: office.act(number, name, version | idempotency())
                for name in ("accept", "approve", "accept_and_approve", "claim")
            }
            sent["reopen"] = office.act(
                number, "reopen", version | idempotency(), note="?", confirmed_by=SECOND_OFFICIAL
            )
            sent["note"] = office.note(number, version | idempotency())
            sent["file"] = office.hand_in(number, version | idempotency())
            sent["revocation"] = office.revoke(number, version | idempotency())
            late |= {f"{name} {number} {version} {idempotency.__name__}": response for name, response in sent.items()}
    return late


def test_officers_are_warned_and_take_all_back_and_late_acts_change_nothing(
    platform: Platform, people: People, office: Office
) -> None:
    def file() -> str:
        return str(people.file(item=ITEM).raise_for_status().json()["number"])

    def read(number: str) -> dict[str, Any]:
        return dict(office.api.get(f"/api/v1/cases/{number}").raise_for_status().json())

    # the system works: it gets four cases, accepts three, and begins to send a file
    office.api.get("/api/v1/cases").raise_for_status()
    numbers = new, *accepted = [file() for _ in range(4)]
    with closing(office.pages_of("supervisor")) as supervisor:
        supervisor.post("/work/systems", data={"item": ITEM, "system": office.system}).raise_for_status()
    assignment = {"to": [office.system], "cases": [{"number": number, "sequence": 1} for number in numbers]}
    people.sign_in("supervisor").post("/api/v1/cases/assignments", json=assignment).raise_for_status()
    earlier = {number: key() | {"If-Match": f'"{read(number)["sequence"]}"'} for number in accepted}
    for number in accepted:
        office.act(number, "accept", earlier[number], seen=ORIGINALS).raise_for_status()
    waiting, claimed, decided = accepted
    office.note(waiting, key("note")).raise_for_status()
    handed_in = office.hand_in(waiting, key("file")).raise_for_status().json()
    last_read = {number: read(number) for number in numbers}
    assert {case["assigned"] for case in last_read.values()} == {"me"}

    # it is down. The day for accepting or deciding passes, and on the next morning officers are warned
    calendar = CALENDARS.of(SHIPPED.get(ITEM).region)
    days = [add_days(calendar, day_of(datetime.now(UTC)), count) for count in (1, 2, 3)]
    mails = Mailbox(platform.state.mail, only_new=True)
    for day in days[:2]:
        office.begin_day(day, numbers)
    me = people.sign_in(office.officer).get("/oauth/userinfo").raise_for_status().json()["sub"]
    listed = "SELECT FROM deliveries WHERE recipient = :me AND event = :event AND number = ANY (:numbers)"
    values = {"me": me, "event": OF_NOBODY, "numbers": numbers}
    wait_until("all wait for the morning", lambda: len(office.query("notify", listed, **values)) == len(numbers))
    morning = "UPDATE schedule SET due_at = now(), next_at = now() WHERE name = :name AND key = :me RETURNING 1"
    assert office.query("notify", morning, name=WORK_DIGEST, me=me)
    email = f"{office.officer}@example.org"
    [warning] = wait_until(
        "the officer is warned",
        lambda: [mail for mail in mails.read() if email in mail.to and waiting in mail.text],
    )
    assert [number for number in numbers if number in warning.text] == numbers

    # on the third day the supervisor is notified
    office.begin_day(days[2], numbers)

    def escalated() -> set[str]:
        inbox = people.sign_in("supervisor").get("/api/v1/inbox").raise_for_status().json()["items"]
        return {message["number"] for message in inbox if message["event"] == "case.escalated"}

    wait_until("the supervisor is told", lambda: escalated() >= set(numbers))

    # the pages say since when it is silent, and the officer takes all cases back
    silent = "UPDATE case_staff SET seen_at = seen_at - interval '3 days' WHERE subject = :system RETURNING seen_at"
    [(called_at,)] = office.query("cases", silent, system=office.system)
    last_call = f"Last response: {format_date(day_of(called_at), 'medium', locale='en_GB')}"
    with closing(office.pages_of(office.officer)) as pages:
        pages.get("/work?lang=en").raise_for_status()
        for page in ("/work/systems", f"/work?assigned={office.system}", f"/cases/{waiting}"):
            assert last_call in words_of(pages.get(page)), page
        question = words_of(pages.post("/work/systems/taking-back", data={"system": office.system}))
        assert "The system can no longer change them." in question
        done = words_of(pages.post("/work/systems/taking-back", data={"system": office.system, "sure": "yes"}))
        # a case that is locked at this moment, for example by a report about its notifications, follows later
        assert f"Cases returned to officers: {len(numbers)}." in done or "The others follow within a minute." in done
        held = "SELECT FROM cases WHERE assignee = :system"
        wait_until("all are taken back", lambda: not office.query("cases", held, system=office.system))
        assert "Last response" not in words_of(pages.get(f"/cases/{waiting}"))
    people.act(office.officer, claimed, "claim").raise_for_status()
    people.act(office.officer, decided, "approve").raise_for_status()
    before = office.stored(numbers)
    assert all(before.values())

    # it is back, and sends what its officials have done in that time
    late: dict[str, httpx2.Response] = {}
    for number in numbers:
        versions = (last_read[number]["sequence"], read(number)["sequence"])
        late |= send_everything(office, number, versions)
    refusals = {
        name: (response.status_code, response.text and response.json().get("needs")) for name, response in late.items()
    }
    assert refusals == dict.fromkeys(late, (403, "assignment"))

    # what was done before it went down counts as done, and the response says that the case is no longer its own
    repeated = [
        office.act(number, "accept", earlier[number], seen=ORIGINALS).raise_for_status().json() for number in accepted
    ]
    assert [(case["status"], case["assigned"]) for case in repeated] == [
        ("accepted", "nobody"),
        ("accepted", "colleague"),
        ("closed", "nobody"),
    ]
    assert office.note(waiting, key("note")).status_code == 204
    assert office.hand_in(waiting, key("file")).raise_for_status().json()["id"] == handed_in["id"]
    assert office.act(waiting, "approve", earlier[waiting]).status_code == 422, "the key belongs to another act"

    assert office.stored(numbers) == before
    assert read(new)["status"] == "submitted"
    result = people.sign_in("citizen").get(f"/api/v1/cases/{decided}/result/details").raise_for_status().json()
    assert result["status"] == "valid"
