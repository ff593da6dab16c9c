"""A department's own case system, as tests use it: a client of its own, to which an officer assigns cases."""

from __future__ import annotations

import json
from collections.abc import Callable

import httpx2

from cli.demo.stories import SECRET
from tests.support.factories.demo_users import People

OFFICIAL = {"id": "8017", "name": "欧阳明"}


def register_system(onehall: Callable[..., str], name: str, department: str = "civil-affairs") -> str:
    """Let the operator register a system, and return its client id. Its secret is that of the demo."""
    options = ("--department", department, "--name", "民政业务系统", "--secret", SECRET)
    output = onehall("client", "add", name, *options, "--grant", "client_credentials", "--scope", "cases:work events")
    return str(json.loads(output)["client_id"])


def token_of(issuer: str, system: str) -> str:
    options = {"auth": (system, SECRET), "data": {"grant_type": "client_credentials"}}
    return str(httpx2.post(f"{issuer}/oauth/token", **options).raise_for_status().json()["access_token"])


def api_of(issuer: str, system: str) -> httpx2.Client:
    headers = {"Authorization": f"Bearer {token_of(issuer, system)}", "Accept-Language": "en"}
    return httpx2.Client(base_url=issuer, headers=headers, timeout=30)


def give(people: People, number: str, system: str) -> None:
    """Let an officer assign a case to the system, which must have called before."""
    officer, path = people.sign_in("officer"), f"/api/v1/cases/{number}/actions"
    given = officer.post(path, json={"action": "assign", "to": system}, headers={"If-Match": "*"})
    given.raise_for_status()
