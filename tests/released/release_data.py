"""Starts today's platform with the data of an earlier release. Each folder beside this file has the databases, keys and
files of one release, and `test_from_<release>.py` says what is in them.

They come from a local run with invented people: `pg_dump --no-owner --no-acl` of each database, the folder `files`, and
those secrets whose names end in `-key`. From 0.8 on, forms and files are encrypted, so `forms.json` and
`file_digests.json` (SHA-256) record what that release itself has decrypted. From 0.9 on, `texts.json` does the same for
free text.
"""

from __future__ import annotations

import hashlib
import io
import json
import lzma
import os
import shutil
import subprocess
from collections.abc import Collection, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import httpx2
import psycopg2
from pypdf import PdfReader

from chassis.db.database import Database
from chassis.domain import places_file
from cli.local import database
from cli.local.platform import Platform
from gateway.files.encryption import FileKeys
from gateway.files.store import FileStore
from onehall.contracts.topology import SERVICES, publishers
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules.workflow.states import ENDED
from tests.conftest import PORT, STATE
from tests.support.cases.city import Replica
from tests.support.checks.case_packages import add_archive_client, open_batch
from tests.support.checks.plain_answers import load_all_forms
from tests.support.factories.demo_users import People
from tests.support.servers.command_line import run_command
from tests.support.servers.platforms import fresh

PROCESSES = (*SERVICES, *(f"relay-{name}" for name in publishers()), "webhooks-cases", "gateway")
"""The processes that are enough to open stored data and to go on with the work."""

CHANGED, CLOSED, OWN = "sole-trader", "medical-reimbursement", "dog-licence"
OWN_REGION = "510104"
_CITY = f"""
    WITH standing AS (
        SELECT code, version, content FROM published_items JOIN item_versions USING (code, version)
    ), city (code, version, content) AS (
        SELECT code, version + 1, content || '{{"region": "{OWN_REGION}"}}' FROM standing WHERE code = '{CHANGED}'
        UNION ALL
        SELECT code, version + 1, content - '{{form,layout,example}}'::text[] || '{{"online": false}}'
        FROM standing WHERE code = '{CLOSED}'
        UNION ALL
        SELECT '{OWN}', 1, content - 'official_code' || jsonb_build_object(
            'code', '{OWN}', 'result', content -> 'result' || '{{"code": "{OWN}"}}'
        ) FROM standing WHERE code = '{CLOSED}'
    ), added AS (
        INSERT INTO item_versions (code, version, origin, content, digest, published_at)
        SELECT code, version, 'file', content || jsonb_build_object('version', version), sha256('a city'), now()
        FROM city RETURNING code, version
    )
    INSERT INTO published_items (code, version) SELECT code, version FROM added
    ON CONFLICT (code) DO UPDATE SET version = excluded.version
"""  # noqa: S608 - the names are our own
"""Publishes service items as a city does: it has changed the region of a shipped one, has closed another, and has one
that no release knows."""

_LATER = "UPDATE schedule SET due_at = now() + interval '1 month', next_at = now() + interval '1 month'"
POSTPONE_EXPIRY = {
    "identity": "; ".join(
        (
            _LATER,
            "UPDATE companies SET checked_at = now()",
            "UPDATE mandates SET ends_at = now() + interval '1 month'",
            "UPDATE refresh_tokens SET expires_at = now() + interval '1 month'",
        )
    ),
    "cases": "; ".join(
        (
            _LATER,
            "UPDATE offer_lists SET last_day = current_date + 30",
            "UPDATE drafts SET expires_at = now() + interval '1 month'",
            "UPDATE cases SET answer_by = current_date + 10 WHERE answer_by IS NOT NULL",
        )
    ),
    "rating": _LATER,
}
"""SQL statements that keep the data of 0.7 and later from expiring, however long after the release the tests run."""


@contextmanager
def upgraded(release: str, since_then: Mapping[str, str], only: Collection[str] = ()) -> Iterator[Platform]:
    """Start a platform with the data of this release, and upgrade it. `since_then` has an SQL statement for some of the
    databases, which is run first. `only` names the processes to start, if the tests do not need all."""
    stored = Path(__file__).parent / release
    worker = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
    with fresh(STATE / f"test-upgrade-{release}", PORT + 100 + 4 * worker, poll_scale=0.2) as platform:
        platform.state.create()
        platform.state.write_private(platform.state.secrets, (stored / "keys.json").read_text())
        shutil.copytree(stored / "files", platform.state.files, dirs_exist_ok=True)
        platform.up_servers()
        for service in SERVICES:
            url = platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]
            restore(url, stored / f"{service}.sql.xz")
            statements = [since_then[service]] if service in since_then else []
            statements += [_CITY] if service == "cases" else []
            with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
                for statement in statements:
                    cursor.execute(statement)
        if only:
            platform.migrate()
            run_command(platform.environment, "demo", "seed")
            with ThreadPoolExecutor(len(only)) as pool:
                list(pool.map(platform.start, only))
        else:
            platform.up()
        yield platform


def read(people: People, username: str, path: str) -> Any:
    return people.sign_in(username).get(f"/api/v1/{path}").raise_for_status().json()


def read_pdf(response: httpx2.Response) -> str:
    """Return the text of the PDF, without white space."""
    pages = PdfReader(io.BytesIO(response.raise_for_status().content)).pages
    return "".join("".join(page.extract_text() for page in pages).split())


def read_result(people: People, number: str) -> str:
    return read_pdf(people.sign_in("citizen").get(f"/api/v1/cases/{number}/result"))


def download_files(people: People, path: str) -> dict[str, str]:
    """Check each uploaded file against its digest. Return the digests by the codes of their documents."""
    digests = {}
    for document in read(people, "citizen", f"{path}/documents")["asked"]:
        for file in document["files"]:
            content = people.sign_in("citizen").get(f"/api/v1/documents/{file['id']}").raise_for_status().content
            assert (file["name"], file["sha256"]) == ("me.jpg", hashlib.sha256(content).hexdigest())
            digests[document["code"]] = file["sha256"]
    return digests


def require_same_forms_and_files(platform: Platform, stored: Path) -> None:
    environment = platform.environment
    forms = load_all_forms(environment)
    for number, answers in json.loads((stored / "forms.json").read_text()).items():
        assert forms[number][1] == answers, number

    store = FileStore(environment["ONEHALL_FILES_URL"], keys=FileKeys(environment["ONEHALL_FILES_KEY"]))
    digests = json.loads((stored / "file_digests.json").read_text())
    assert len(digests) == len(list(stored.glob("files/*/*")))
    for name, digest in digests.items():
        assert hashlib.sha256(store.read(*name.split("/"))).hexdigest() == digest, name


def require_own_services(people: People, platform: Platform) -> None:
    """Check that the upgrade has left the city's own service items as they were, and has renewed the shipped ones."""
    _require_shipped_renewed(platform)
    citizen = people.sign_in("citizen")
    items = {code: citizen.get(f"/api/v1/items/{code}").raise_for_status().json() for code in (CHANGED, CLOSED, OWN)}
    assert items[CHANGED]["region"] == OWN_REGION
    assert [items[code]["online"] for code in (CHANGED, CLOSED, OWN)] == [True, False, True]


def _require_shipped_renewed(platform: Platform) -> None:
    published = (
        "SELECT code, version, digest = sha256('a city') FROM published_items JOIN item_versions USING (code, version)"
    )
    url = platform.environment["ONEHALL_CASES_DATABASE_URL"]
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        cursor.execute(published)
        found = {code: (version, is_own) for code, version, is_own in cursor.fetchall()}
    assert {code for code, (_, is_own) in found.items() if is_own} == {CHANGED, CLOSED, OWN}
    for item in shipped().all():
        if item.code in (CHANGED, CLOSED):
            continue
        version, _ = found[item.code]
        assert version == item.version, item.code


def require_same_places(people: People, platform: Platform, folder: Path) -> None:
    """Check that the upgraded platform shows the places that it showed: the shipped ones, or those of its file. The
    replicas with a file, and in production, run in this process."""
    hours = {
        "zh-Hans": "周一至周五 9:00–12:00、13:00–17:00",
        "zh-Hant": "週一至週五 9:00–12:00、13:00–17:00",
        "en": "Monday to Friday, 9:00–12:00 and 13:00–17:00",
    }
    item = people.sign_in("citizen").get("/api/v1/items/residence-permit").raise_for_status().json()
    assert item["department_name"]["zh-Hant"] == "四川省廣安市公安局廣安區分局"
    file = folder / "places.yaml"
    file.write_text(places_file.SHIPPED_FILE.read_text().replace("civic-centre", "own-hall"))
    cases = Database(platform.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1)
    try:
        for own, hall in ((None, "civic-centre"), (file, "own-hall")):
            replica = Replica(cases, environment="production", places_file=own)
            contacts = replica.call("get_item", "residence-permit")["contacts"]
            assert [(each["code"], each["hours"]) for each in contacts["halls"]] == [(hall, hours)]
            assert contacts["office"]["phone"] == "0826-5550110"
            city = replica.call("get_city")
            names = {each["code"]: each["name"]["en"] for each in city["directory"]["departments"]}
            assert (names["civil-affairs"], city["is_declared"]) == ("Civil Affairs", own is not None)
    finally:
        cases.dispose()


def require_case_files(platform: Platform) -> None:
    """Check that each department's archive gets a valid package of every ended case, with all its files."""
    with psycopg2.connect(platform.environment["ONEHALL_CASES_DATABASE_URL"]) as connection:
        cursor = connection.cursor()
        cursor.execute("SELECT number, department FROM cases WHERE status IN %s", [ENDED])
        ended = dict(cursor.fetchall())
    connection.close()
    packages = {}
    for department in set(ended.values()):
        url = f"{platform.environment['ONEHALL_BASE_URL']}/api/v1/archive/batch?internal=true"
        packages |= open_batch(httpx2.get(url, headers=add_archive_client(platform, department), timeout=120))
    assert ended
    assert packages.keys() == ended.keys()
    for package in packages.values():
        assert not {"file-lost", "file-damaged", "key-lost"} & {kind for kind, _ in package.gaps}


def restore(url: str, dump: Path) -> None:
    psql = [database.binary("psql"), "--quiet", "--no-psqlrc", "--set=ON_ERROR_STOP=1", url]
    # PostgreSQL before version 17 does not know this setting, and the statement only sets the default
    statements = lzma.decompress(dump.read_bytes()).replace(b"SET transaction_timeout = 0;\n", b"")
    subprocess.run(psql, input=statements, stdout=subprocess.DEVNULL, check=True)
