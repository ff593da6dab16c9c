"""People leave an office. The next read of its staff list signs them out, and colleagues can take their cases.

`util/test_poll_intervals.py` checks that this read is due within five minutes.
"""

from __future__ import annotations

import secrets
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
import yaml
from sqlalchemy import text

from chassis.db.database import Database
from cli.demo.oidc_client import sign_in
from cli.demo.stories import PASSWORD
from cli.local.fakes import external_logins, wecom
from cli.local.fakes.wecom import Colleague
from cli.local.platform import Platform
from services.identity import demo_external_logins as demo
from services.identity.notices.staff_sync_scheduler import SYNC_INTERVAL
from tests.harness.variants import long
from tests.support.factories.demo_users import APP, People
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

ADD = """
    WITH people AS (
        INSERT INTO accounts
            (subject, username, name, password_hash, roles, department, locale, sequence, registered_at)
        SELECT :name || n, :name || n, '王芳', password_hash, '{officer}', 'civil-affairs', 'zh-Hans', 0, now()
        FROM accounts, generate_series(1, :staff) AS n WHERE username = 'officer' RETURNING subject
    ), links AS (
        INSERT INTO upstream_links (upstream, their_subject, subject, linked_at, used_at)
        SELECT :upstream, subject, subject, now(), now() FROM people
    )
    INSERT INTO office_posts (subject, upstream, groups, roles, department)
    SELECT subject, :upstream, '{2}', '{officer}', 'civil-affairs' FROM people
"""
REMOVE = "DELETE FROM accounts WHERE subject LIKE :name || '%' AND subject <> ALL(:leaving)"


@pytest.fixture
def databases(platform: Platform) -> Iterator[dict[str, Database]]:
    urls = {name: platform.environment[f"ONEHALL_{name.upper()}_DATABASE_URL"] for name in ("identity", "cases")}
    found = {name: Database(url, 1) for name, url in urls.items()}
    yield found
    for database in found.values():
        database.dispose()


class Office:
    """An office whose officers sign in here with its messenger. The first of them are about to leave."""

    def __init__(self, database: Database, staff: int, leaving: int) -> None:
        self.upstream = f"office-{secrets.token_hex(4)}"
        self.name = f"{self.upstream}-"
        self.leaving = [f"{self.name}{number}" for number in range(1, leaving + 1)]
        self.people = {f"{self.name}{number}": Colleague("王芳", (2,)) for number in range(1, staff + 1)}
        self.server = external_logins.make_server("127.0.0.1", 0, [wecom.Wecom(self.people)])
        self._database = database
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()

    def execute(self, statement: str, **values: Any) -> Any:
        with self._database.transaction() as session:
            found = session.execute(text(statement), values)
            return found.scalar() if found.returns_rows else None


@pytest.fixture(params=[pytest.param((20, 2), id="2 of 20"), long((5_000, 50), id="50 of 5,000")])
def office(
    request: pytest.FixtureRequest, databases: dict[str, Database], onehall: Callable[..., str], tmp_path: Path
) -> Iterator[Office]:
    office = Office(databases["identity"], *request.param)
    url = f"http://127.0.0.1:{office.server.server_port}"
    settings = {"corp_id": demo.CORP_ID, "agent_id": demo.AGENT_ID, "secret": demo.SECRET, "api": url}
    given = [f"{name}={value}" for name, value in (settings | {"contacts_secret": demo.CONTACTS_SECRET}).items()]
    labels = [part for tag in ("zh-Hans", "zh-Hant", "en") for part in ("--label", f"{tag}=Office")]
    onehall("upstream", "add", office.upstream, "--kind", "wecom", *labels, *(x for g in given for x in ("--set", g)))
    file = tmp_path / "staff.yaml"
    file.write_text(yaml.safe_dump({"groups": {2: {"roles": ["officer"], "department": "civil-affairs"}}}))
    onehall("upstream", "staff", office.upstream, str(file), "--apply")
    yield office
    onehall("upstream", "remove", office.upstream, "--yes", "--keep-roles")
    office.server.shutdown()
    office.server.server_close()
    # other tests list officers
    office.execute(REMOVE, name=office.name, leaving=office.leaving)


@pytest.mark.no_retry
def test_staff_who_leave_are_signed_out_and_their_cases_are_free(
    issuer: str, people: People, office: Office, databases: dict[str, Database]
) -> None:
    office.execute(ADD, name=office.name, upstream=office.upstream, staff=len(office.people))
    numbers = [people.file().raise_for_status().json()["number"] for _ in office.leaving]

    def begin_work(username: str, number: str) -> None:
        with closing(sign_in(issuer, APP, username, PASSWORD)) as officer:
            officer.post(f"/api/v1/cases/{number}/actions", json={"action": "claim"}).raise_for_status()

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(begin_work, office.leaving, numbers))

    def count_sessions() -> int:
        found = "SELECT count(*) FROM browser_sessions WHERE subject = ANY(:leaving)"
        return int(office.execute(found, leaving=office.leaving))

    def count_taken() -> int:
        with databases["cases"].transaction() as session:
            taken = text("SELECT count(*) FROM cases WHERE assignee = ANY(:leaving)")
            return int(session.execute(taken, {"leaving": office.leaving}).scalar_one())

    assert count_sessions() == count_taken() == len(office.leaving)
    for subject in office.leaving:
        del office.people[subject]
    # make the next read of the list due
    office.execute("UPDATE offices SET read_at = now() - :every", every=SYNC_INTERVAL)
    wait_until("they are out", lambda: count_sessions() + count_taken() == 0)
