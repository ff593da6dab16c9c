"""An operator's first hour with Docker Compose, as docs/operate/install/compose.md describes it.

Runs inside `containers.in_a_machine`.
"""

from __future__ import annotations

import base64
import json
import os
import re
import secrets
import sys
import time
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import quote

import httpx2
import pyotp
import trustme

from deploy.check import prometheus
from onehall.contracts import topology
from tests.compose import project
from tests.compose.compose_emulator import Composed
from tests.compose.containers import CHECKOUT, OTHERS, run
from tests.compose.image_substitutes import LEFT_OUT
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.processes import running, wait_until

BASE = "http://127.0.0.1:8000"
PASSWORD = f"{secrets.token_hex(6)} {secrets.token_hex(4)}"
CITIZEN = f"{secrets.token_hex(6)}@example.org"
ITEM = "residence-permit-330102"


def filled_in() -> dict[str, str]:
    """Return `.env.example` as filled in by somebody who tries the platform on their own machine."""
    variables = project.read_variables(CHECKOUT / ".env.example")
    needed = set(re.findall(r"\$\{(\w+):\?", (CHECKOUT / "docker-compose.yml").read_text()))
    for name in needed | {"ONEHALL_HALL_CLIENT_SECRET", "ONEHALL_FILES_KEY", "ONEHALL_RATING_KEY"}:
        if not variables[name]:
            variables[name] = new_key() if name.endswith("_KEY") else secrets.token_hex(32)
    return variables | {
        "ONEHALL_BASE_URL": BASE,
        "AUTHLIB_INSECURE_TRANSPORT": "1",
        "ONEHALL_MAIL_FROM": "hall@hall.example",
        "ONEHALL_ALERTS_TO": "duty@hall.example",
        "COMPOSE_FILE": "docker-compose.yml:deploy/compose/departments.yml",
    }


def give_certificate(folder: Path) -> trustme.CA:
    """Put a certificate for the broker into the folder for an operator's own files, and return the CA that has signed
    it. Like a bought certificate, it is signed by an intermediate CA."""
    authority = trustme.CA()
    made = authority.create_child_ca().issue_cert("127.0.0.1")
    folder.mkdir()
    run("mount", "--bind", folder, CHECKOUT / "deploy/compose/own")
    for part in made.cert_chain_pems:
        part.write_to_path(folder / "broker.crt", append=True)
    made.private_key_pem.write_to_path(folder / "broker.key")
    for file in folder.iterdir():
        os.chown(file, OTHERS, OTHERS)
    (folder / "broker.key").chmod(0o400)
    return authority


def new_key() -> str:
    return base64.urlsafe_b64encode(secrets.token_bytes(32)).decode()


class FirstHour:
    def __init__(self, folder: Path) -> None:
        self.variables = filled_in()
        self.authorities = folder / "authorities.pem"
        give_certificate(folder / "own").cert_pem.write_to_path(self.authorities)
        self.composed = Composed(folder, self.variables)
        self.citizen = httpx2.Client(base_url=BASE, follow_redirects=True, timeout=30)
        self.operator_cookies = httpx2.Cookies()
        self.link = ""

    def start(self) -> None:
        self.composed.up(self.variables)

    def make_clients_and_a_link(self) -> None:
        made = self._onehall("client", "platform")
        assert "notify, web, kiosk, hall" in made, made
        assert self._onehall("client", "platform") == made, "the command can be repeated"
        self.link = _found(r"(http\S+/first-operator/\S+)", self._onehall("init"))

    def sign_the_operator_in(self) -> None:
        with httpx2.Client(base_url=BASE, follow_redirects=True, timeout=30) as browser:
            page = _post(browser, self.link, name="Jane", username="jane", password=PASSWORD, again=PASSWORD)
            # staff has a second factor, and sets it up now
            code = pyotp.TOTP(_found(r"oh-secret\">(\w+)<", page)).now()
            action = _found(r"action=\"(/login/second/set-up\?[^\"]+)\"", page)
            _post(browser, action, sealed=_found(r"name=\"sealed\" value=\"([^\"]+)\"", page), code=code)
            assert browser.get("/operator/").url.path == "/operator/checklist"
            assert "jane" in browser.get("/operator/staff").raise_for_status().text
            self.operator_cookies = browser.cookies

    def open_the_platform_page(self) -> None:
        """The gateway finds every process by its name, and reads Prometheus."""

        def is_all_seen() -> bool:
            page = httpx2.get(f"{BASE}/operator/platform", cookies=self.operator_cookies, timeout=30).text
            healths = dict(re.findall(r'data-part="([^"]+)" data-health="(\w+)"', page))
            has_alerts = "prometheus" in LEFT_OUT or 'data-code="alerts-unseen"' not in page
            return "relay-cases" in healths and set(healths.values()) == {"well"} and has_alerts

        wait_until("the Platform page shows every part as healthy", is_all_seen)

    def copy_a_template(self) -> None:
        assert self.citizen.get("/api/v1/items").json()["items"] == [], "a new platform has nothing of the demo"
        self._onehall("catalogue", "copy", "residence-permit", "--department", "civil-affairs", "--region", "330102")
        wait_until("the item is published", lambda: self.citizen.get(f"/items/{ITEM}").is_success)

    def appoint_an_officer(self) -> None:
        """Without one, `onehall doctor` reports that nobody works on the service."""
        post = ("--role", "officer", "--department", "civil-affairs", "--email", "li@hall.example")
        self._onehall("user", "add", "li", *post, typed=[PASSWORD, PASSWORD])

    def register_a_citizen(self) -> None:
        page = self.citizen.get("/register").text
        assert 'name="email"' in page
        assert 'name="phone"' not in page, "a trial platform sends no text messages"
        _post(self.citizen, "/register", email=CITIZEN)
        code = wait_until("the mail is there", self._code_in_mail)
        _post(self.citizen, "/register/codes?by=email", email=code)
        details = {"name": "陈晓明", "id_number": new_id_number(), "password": PASSWORD}
        _post(self.citizen, "/register/details", **details)

    def _code_in_mail(self) -> str | None:
        mails = self.composed.exec("mail-sink", "onehall", "demo", "mails", "/tmp/mail")  # noqa: S108 in the container
        found = re.search(rf"^To: {CITIZEN}\nSubject: .*?([0-9]{{6}})$", mails, re.MULTILINE)
        return found and found[1]

    def rotate_a_key(self) -> None:
        """Rotate a key in the four steps of docs/operate/run/keys.md, and check after each step that data that was
        encrypted with the old key can still be read."""
        draft = f"/drafts/{uuid.uuid4()}"
        _post(self.citizen, draft, item=ITEM, full_name="用旧密钥保存")
        old, new = self.variables["ONEHALL_CASES_KEY"], new_key()
        for key, other in ((old, new), (new, old)):
            self._change(ONEHALL_CASES_KEY=key, ONEHALL_OTHER_CASES_KEY=other)
            assert self._can_read(draft)
        assert "1 of drafts.content were encrypted again" in self._onehall("key", "reseal")
        self._change(ONEHALL_OTHER_CASES_KEY="")
        assert self._can_read(draft)

    def _can_read(self, draft: str) -> bool:
        return "用旧密钥保存" in self.citizen.get(f"{draft}/check").raise_for_status().text

    def let_a_department_in(self) -> None:
        """Check that a department's subscriber on another machine can read events from the broker. It signs in with a
        token, over TLS."""
        client_id = "dept-civil-affairs"
        owner = ("--department", "civil-affairs", "--grant", "client_credentials", "--scope", "cases events")
        secret = json.loads(self._onehall("client", "add", client_id, *owner))["client_secret"]
        grant = {"grant_type": "client_credentials", "scope": "cases events"}
        token = httpx2.post(f"{BASE}/oauth/token", auth=(client_id, secret), data=grant).raise_for_status().json()
        subscription = {"name": "all", "filter": {}, "delivery": "amqp", "start": "now"}
        bearer = {"Authorization": f"Bearer {token['access_token']}"}
        httpx2.post(f"{BASE}/api/v1/subscriptions", json=subscription, headers=bearer).raise_for_status()
        command = ["departments", "--department", "civil-affairs", "--subscription", "all", "--issuer", BASE]
        command += ["--client-id", client_id, "--amqp-uri", "amqps://127.0.0.1:5671/"]
        given = {"ONEHALL_CLIENT_SECRET": secret, "SSL_CERT_FILE": str(self.authorities)}
        with running(command, given):
            wait_until("the program listens", lambda: self._consumers_of("dept.civil-affairs.all") == "1")

    def _consumers_of(self, queue: str) -> str | None:
        listed = self.composed.exec("rabbitmq", "rabbitmqctl", "--quiet", "list_queues", "name", "consumers")
        return dict(line.split("\t") for line in listed.splitlines()).get(queue)

    def check_metrics(self) -> None:
        """Check that Prometheus' container can reach every target of prometheus.yml. Then check that Prometheus misses
        no process."""
        jobs = prometheus.read(CHECKOUT / "deploy/prometheus/prometheus.yml")["scrape_configs"]
        targets = [target for job in jobs for each in job["static_configs"] for target in each["targets"]]
        for target in targets:
            if not target.startswith("127.0.0.1"):
                self.composed.fetch("prometheus", f"http://{target}/metrics")
        if "prometheus" not in LEFT_OUT:
            wait_until("nothing is missed", lambda: self._query("onehall:expected") and not self._missed())

    def _missed(self) -> list[Any]:
        return [*self._query("onehall:missing"), *self._query("up == 0")]

    def _query(self, query: str) -> list[Any]:
        url = f"http://prometheus:9090/api/v1/query?query={quote(query)}"
        found: list[Any] = json.loads(self.composed.fetch("gateway", url))["data"]["result"]
        return found

    def run_doctor(self) -> None:
        """Check that `onehall doctor` finds every process by its name, in a container."""
        output = self._onehall("doctor")
        assert "All is well." in output, output
        assert all(process.name in output for process in topology.processes() if not process.is_optional)

    def _change(self, **variables: str) -> None:
        self.variables |= variables
        self.composed.up(self.variables)

    def _onehall(self, *arguments: str, typed: list[str] | None = None) -> str:
        return self.composed.run("onehall", *arguments, variables=self.variables, typed=typed or [])


def _post(browser: httpx2.Client, path: str, **fields: str) -> str:
    response = browser.post(path, data=fields)
    assert response.is_success, f"{path}: {response.status_code} {response.text}"
    return response.text


def _found(pattern: str, page: str) -> str:
    found = re.search(pattern, page)
    assert found, f"no {pattern} in {page}"
    return found[1].replace("&amp;", "&")


def main(folder: Path) -> None:
    # in the memory of this machine, so that nothing is left of it
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", folder)
    begun = time.monotonic()
    hour = FirstHour(folder)
    steps: list[Callable[[], None]] = [
        hour.start,
        hour.make_clients_and_a_link,
        hour.sign_the_operator_in,
        hour.copy_a_template,
        hour.appoint_an_officer,
        hour.register_a_citizen,
        hour.open_the_platform_page,
        hour.rotate_a_key,
        hour.let_a_department_in,
        hour.check_metrics,
        hour.run_doctor,
    ]
    for step in steps:
        print(f"[{time.monotonic() - begun:4.0f} s] {step.__name__}", flush=True)
        step()
    print(f"[{time.monotonic() - begun:4.0f} s] done", flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
