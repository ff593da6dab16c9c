"""An operator follows docs/operate/connect/external-logins.md with `oidc-provider` in its default settings, and then an
officer leaves."""

from __future__ import annotations

import asyncio
import json
import re
import shlex
import subprocess
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from typing import Any

import httpx2
import pytest
from sqlalchemy import text

from chassis.db.database import Database
from cli.common.identity_context import call_directly
from cli.demo.oidc_client import sign_in
from cli.demo.stories import PASSWORD
from cli.local.platform import Platform
from gateway.styles.node import node
from onehall.contracts.actors import SYSTEM
from services.identity.authentication.upstreams import store
from services.identity.core.key_derivation import Keys
from services.identity.core.transaction import Call, Configuration
from services.identity.notices.staff_sync import sync_offices
from services.identity.people.staff import role_mapping_store
from tests.node import MODULES
from tests.support.factories.demo_users import APP
from tests.support.identity.oauth_driver import claims_of
from tests.support.repository import ROOT
from tests.support.servers.command_line import call_command
from tests.support.servers.oidc_provider import SECRET, free_issuer, new_person
from tests.support.servers.processes import SLOW

pytestmark = [pytest.mark.slow, pytest.mark.no_retry]

GUIDE = (ROOT / "docs/operate/connect/external-logins.md").read_text()
NAME, EXAMPLE = "province", "https://login.province.example"

_GIVE_PASSWORD = """
    UPDATE accounts SET password_hash = (SELECT password_hash FROM accounts WHERE username = 'officer')
    WHERE subject = :subject RETURNING username
"""


@pytest.fixture
def provider(issuer: str, platform: Platform) -> Iterator[str]:
    given = {"issuer": free_issuer(), "secret": SECRET, "redirectUri": f"{issuer}/login/from/{NAME}"}
    command = [*node(), "oidc_provider_defaults.mjs", json.dumps(given)]
    with subprocess.Popen(command, cwd=MODULES.parent, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert "ready\n" in process.stdout
            yield given["issuer"]
        finally:
            process.kill()
            call_command(platform.environment, "upstream", "remove", NAME, "--yes")


@pytest.fixture
def call(platform: Platform, issuer: str) -> Iterator[Call]:
    database, keys = Database(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"], 1), platform.environment
    configuration = Configuration("local", issuer)
    yield Call(
        SYSTEM,
        datetime.now(UTC),
        configuration,
        lambda: Keys(keys["ONEHALL_COOKIE_KEY"], None),
        database,
        call_directly,
    )
    database.dispose()


def commands_of_the_guide(provider: str) -> list[list[str]]:
    """Return the arguments of its commands about the province. Only the provider's URL is replaced."""
    blocks = "".join(re.findall(r"```sh\n(.*?)```", GUIDE, re.DOTALL)).replace("\\\n", "").replace(EXAMPLE, provider)
    return [words[1:] for words in map(shlex.split, blocks.splitlines()) if NAME in words]


def go(who: dict[str, Any], url: str) -> tuple[httpx2.Response, list[str]]:
    """Open a URL as this person, and agree to everything. Return the last page, and the `prompt` of each visit to the
    provider."""
    prompts = []

    def note(request: httpx2.Request) -> None:
        if request.url.path == "/auth":
            prompts.append(request.url.params.get("prompt", ""))

    headers = {"x-who": who["sub"], "accept-language": "en"}
    with httpx2.Client(
        headers=headers, follow_redirects=True, timeout=SLOW, event_hooks={"request": [note]}
    ) as browser:
        page = browser.get(url)
        while page.url.path.startswith("/interaction/"):
            page = browser.post(page.url, data={"prompt": "consent"}).raise_for_status()
        if page.url.path == "/login/arrived":
            browser.post(page.url, data={"seen": re.findall(r'name="seen" value="(\w+)"', page.text)[0]})
            page = browser.get(page.url.join("/login/start?next=/department/"))
    return page, prompts


@pytest.mark.attack("somebody who has left the office still decides cases")
def test_an_officer_deleted_upstream_loses_access_after_one_sync(
    issuer, onehall, provider, call, tmp_path, monkeypatch
):
    (tmp_path / "secret.txt").write_text(SECRET)
    (tmp_path / "staff.yaml").write_text(re.findall(r"```yaml\n(.*?)```", GUIDE, re.DOTALL)[0])
    leaver, unlinked, stays = staff = [new_person(groups=["2"]) for _ in range(3)]
    citizen = new_person()
    httpx2.put(f"{provider}/people", json={each["sub"]: each for each in (*staff, citizen)})
    with monkeypatch.context() as here:
        here.chdir(tmp_path)
        added, *_ = [onehall(*arguments) for arguments in commands_of_the_guide(provider)]

    trial, _ = go(citizen, json.loads(added)["try"])
    assert citizen["id_number"] in trial.text
    assert 'role="note"' not in trial.text, "nothing is missing"
    button = f"{issuer}/login/with/{NAME}"
    assert go(citizen, button)[1] == [""]
    for person in staff:
        page, prompts = go(person, button)
        assert (page.status_code, page.url.path, prompts) == (200, "/department/", ["", "consent"])

    with call.transaction() as tx:
        subjects = [store.find_account(tx.session, NAME, each["sub"]) for each in staff]
        usernames = [tx.session.execute(text(_GIVE_PASSWORD), {"subject": each}).scalar_one() for each in subjects]
        store.remove_links(tx.session, subjects[staff.index(unlinked)], NAME)
        office = role_mapping_store.get(tx.session, NAME)
    httpx2.put(f"{provider}/people", json={each["sub"]: each for each in (unlinked, stays)})
    asyncio.run(sync_offices(lambda: call, [office]))

    with call.transaction() as tx:
        open_sessions = text("SELECT DISTINCT subject FROM browser_sessions WHERE subject = ANY(:subjects)")
        assert tx.session.execute(open_sessions, {"subjects": subjects}).scalars().all() == subjects[2:]
    for username, roles in zip(usernames, ([], [], ["officer"]), strict=True):
        with (
            httpx2.Client(timeout=SLOW) as browser,
            closing(sign_in(issuer, APP, username, PASSWORD, browser)) as client,
        ):
            assert claims_of(client.token["access_token"])["roles"] == roles
            assert browser.get(f"{issuer}/department/", follow_redirects=True).status_code == (200 if roles else 403)
    assert f"paused until the people come back: {usernames[staff.index(leaver)]}\n" in onehall(
        "upstream", "staff", NAME
    )
