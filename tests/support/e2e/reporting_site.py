"""A department's site that signs people in and reports their cases, as a client of a running platform."""

from __future__ import annotations

import secrets
import tempfile
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlencode, urlsplit

import httpx2
import yaml
from authlib.oauth2.rfc7636 import create_s256_code_challenge

from cli.demo.oidc_client import authorize
from tests.support.servers.processes import SLOW, wait_until

NAME = "电子税务局"
ORIGIN = "https://tax.example"
"""Nothing is sent there: a sign-in stops at the redirect."""
_CALLBACK = f"{ORIGIN}/callback"
_SCOPE = "openid cases:report"


class ReportingSite:
    """`run` runs an operator's command. The site has one service, and one case."""

    def __init__(self, base: str, run: Callable[..., str], department: str, region: str) -> None:
        self.item = f"tax-proof-{secrets.token_hex(3)}"
        self.item_name = f"完税证明{self.item}"
        self.case_url = f"{ORIGIN}/cases/{secrets.token_hex(8)}"
        self._base = base
        self._credentials = (f"site-{self.item}", secrets.token_hex(24))
        self._sub = ""
        self._steps: list[dict[str, str]] = []
        client, secret = self._credentials
        grants = ("--grant", "authorization_code", "--grant", "client_credentials")
        options = ("--redirect-uri", _CALLBACK, "--scope", _SCOPE, "--department", department)
        run("client", "add", client, "--secret", secret, *grants, *options)
        source: dict[str, object] = {"code": self.item, "name": self.item_name}
        source |= {"department": department, "region": region}
        source["external"] = {"url": f"{ORIGIN}/start", "name": NAME, "client": client}
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder) / f"{self.item}.yaml"
            file.write_text(yaml.safe_dump(source, allow_unicode=True), encoding="utf-8")
            run("catalogue", "publish", str(file))
        wait_until("the service is public", lambda: self._request("GET", f"/api/v1/items/{self.item}").is_success)

    def sign_in(self, browser: httpx2.Client, username: str, password: str) -> None:
        """The person consents to the reports."""
        verifier = secrets.token_urlsafe(48)
        query = {"client_id": self._credentials[0], "response_type": "code", "redirect_uri": _CALLBACK, "scope": _SCOPE}
        query |= {"code_challenge": create_s256_code_challenge(verifier), "code_challenge_method": "S256"}
        url = authorize(browser, f"{self._base}/oauth/authorize?{urlencode(query)}", _CALLBACK, username, password)
        code = parse_qs(urlsplit(url).query)["code"][0]
        headers = self._authorize(
            grant_type="authorization_code", code=code, redirect_uri=_CALLBACK, code_verifier=verifier
        )
        self._sub = self._request("GET", "/oauth/userinfo", headers=headers).raise_for_status().json()["sub"]

    def report(self, status: str, **step: str) -> httpx2.Response:
        """Report the case with one more step."""
        self._steps.append({"status": status, "at": datetime.now(UTC).isoformat(), **step})
        report = {"item": self.item, "sub": self._sub, "version": len(self._steps), "url": self.case_url}
        report |= {"steps": self._steps, "notified": False, "rated": False}
        headers = self._authorize(grant_type="client_credentials")
        return self._request("PUT", "/api/v1/external-cases/T-81", json=report, headers=headers)

    def remove_case(self) -> None:
        headers = self._authorize(grant_type="client_credentials")
        self._request("DELETE", "/api/v1/external-cases/T-81", headers=headers).raise_for_status()

    def _authorize(self, **form: str) -> dict[str, str]:
        response = self._request("POST", "/oauth/token", auth=self._credentials, data=form)
        return {"Authorization": f"Bearer {response.raise_for_status().json()['access_token']}"}

    def _request(self, method: str, path: str, **options: Any) -> httpx2.Response:
        return httpx2.request(method, self._base + path, timeout=SLOW, trust_env=False, **options)
