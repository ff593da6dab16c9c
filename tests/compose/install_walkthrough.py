"""An operator's first hour with Docker Compose, as docs/operate/install/compose.md and run/backup.md describe it.

Runs inside `containers.in_a_machine`.
"""

from __future__ import annotations

import base64
import json
import os
import re
import secrets
import subprocess
import sys
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import quote

import httpx2
import pyotp
import trustme
from playwright.sync_api import Page

from cli.offline import compose_images
from deploy.check import prometheus
from onehall.contracts import topology
from tests.compose import docker_command, first_case, project
from tests.compose.compose_emulator import Composed
from tests.compose.containers import CHECKOUT, OTHERS, PATH, run
from tests.compose.image_substitutes import LEFT_OUT
from tests.support.browsers.shared_browser import SHARED
from tests.support.e2e.filing import photo_of
from tests.support.e2e.pages import follow, sign_in, visiting
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.processes import running, wait_until

BASE = "http://127.0.0.1:8000"
PASSWORD = f"{secrets.token_hex(6)} {secrets.token_hex(4)}"
CITIZEN = f"{secrets.token_hex(6)}@example.org"
ITEM = "residence-permit-330102"
ID_NUMBER = new_id_number()
NOTE = "已电话核实住址"


def copy_installation(folder: Path) -> None:
    """Give the operator a copy of Compose's files, so that the checkout gets no `.env`. Containers mount the copy."""
    compose_images._copy_files(CHECKOUT, folder, (CHECKOUT / "docker-compose.yml").read_text())
    for mounted in ("deploy/compose", "deploy/prometheus"):
        run("mount", "--bind", folder / mounted, CHECKOUT / mounted)


def give_certificate(folder: Path) -> trustme.CA:
    """Put a certificate for the broker into the folder for an operator's own files, and return the CA that has signed
    it. Like a bought certificate, it is signed by an intermediate CA."""
    authority = trustme.CA()
    made = authority.create_child_ca().issue_cert("127.0.0.1")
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
        self.folder = folder
        self.installation = folder / "installation"
        self.env_file = self.installation / ".env"
        copy_installation(self.installation)
        self._shell("sh deploy/compose/settings.sh --write")
        self.variables = project.read_variables(self.env_file)
        self._set(
            ONEHALL_HALL_CLIENT_SECRET=secrets.token_hex(32),
            ONEHALL_ALERTS_TO="duty@hall.example",
            COMPOSE_FILE="docker-compose.yml:deploy/compose/departments.yml",
        )
        self.authorities = folder / "authorities.pem"
        give_certificate(self.installation / "deploy/compose/own").cert_pem.write_to_path(self.authorities)
        self.composed = Composed(folder, self.variables)
        docker_command.install(folder / "bin", self.composed, self.env_file)
        self.citizen = httpx2.Client(base_url=BASE, follow_redirects=True, timeout=30)
        self.operator_cookies = httpx2.Cookies()
        self.link = ""
        self.officer_secret = ""
        self.used_code = ""
        self.case = ""
        self.approved: first_case.Contents | None = None

    def start(self) -> None:
        self._shell("sh deploy/compose/permissions.sh")
        self._shell("docker compose up --build --wait")
        self.link = _found(r"(http\S+/first-operator/\S+)", self._shell("docker compose run --rm onehall init"))

    def update_the_clients(self) -> None:
        made = self._onehall("client", "platform")
        assert "notify, web, kiosk, hall" in made, made
        assert self._onehall("client", "platform") == made, "the command can be repeated"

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
        details = {"name": "陈晓明", "id_number": ID_NUMBER, "password": PASSWORD}
        _post(self.citizen, "/register/details", **details)

    def _code_in_mail(self) -> str | None:
        found = re.search(rf"^To: {CITIZEN}\nSubject: .*?([0-9]{{6}})$", self._mails(), re.MULTILINE)
        return found and found[1]

    def _mails(self) -> str:
        return self._shell("docker compose exec mail-sink onehall demo mails /tmp/mail")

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

    def approve_a_case(self) -> None:
        with self._signed_in() as (citizen, officer):
            self.case = first_case.apply(citizen, ITEM, ID_NUMBER, photo_of(self.folder, "photo"))
            first_case.add_note(officer, self.case, NOTE)
            first_case.approve(officer, self.case)
            wait_until("the citizen is told", lambda: "已经批准" in self._mails())
            self.approved = first_case.read(citizen, officer, self.case)
        assert self.approved.history
        assert self.approved.notes == [NOTE]
        assert len(self.approved.upload_digests) == len(first_case.DOCUMENTS)
        assert first_case.ADDRESS in self.approved.certificate

    @contextmanager
    def _signed_in(self) -> Iterator[tuple[Page, Page]]:
        """Yield new sessions of the citizen and the officer, who sets up a second factor the first time."""
        with (
            SHARED.using() as browser,
            visiting(browser, BASE, "zh-Hans") as citizen,
            visiting(browser, BASE, "zh-Hans") as officer,
        ):
            for page, username in ((citizen, CITIZEN), (officer, "li")):
                page.goto("/login/start")
                sign_in(page, username, PASSWORD)
            self.officer_secret = self.officer_secret or officer.locator(".oh-secret").inner_text()
            authenticator = pyotp.TOTP(self.officer_secret)
            wait_until("there is an unused code", lambda: authenticator.now() != self.used_code)
            self.used_code = authenticator.now()
            officer.locator("#code").fill(self.used_code)
            follow(officer.locator("form:has(#code) button").first)
            yield citizen, officer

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

    def back_up(self) -> None:
        output = self._shell("sh deploy/compose/backup.sh ../backup --keys ../keys")
        assert len(output.splitlines()) == 2, f"it names the backup and the keys, and warns of nothing: {output}"
        (copy,) = (self.folder / "keys").iterdir()
        self._shell(f"docker compose run --rm -T onehall key verify - <{copy}")

    def run_a_drill(self) -> None:
        output = self._shell("sh deploy/compose/restore.sh ../backup --drill")
        assert re.search(r"Texts decrypted: [1-9]", output), output
        assert "Cases: 1. Forms decrypted: 1. Files read: 3 " in output, output

    def change_and_lose_data(self) -> None:
        """The uploads are deleted, because a restore that left the files alone would otherwise pass."""
        with self._signed_in() as (citizen, officer):
            assert first_case.read(citizen, officer, self.case) == self.approved, "the drill has changed nothing"
            first_case.add_note(officer, self.case, "备份之后写的")
        self.composed.exec("gateway", "sh", "-c", "rm -r /files/*")

    def restore(self) -> None:
        output = self._shell("sh deploy/compose/restore.sh ../backup")
        assert "The previous data is kept" in output, output
        with self._signed_in() as (citizen, officer):
            restored = first_case.read(citizen, officer, self.case)
            assert restored == self.approved, f"{restored} is not {self.approved}"
            first_case.add_note(officer, self.case, "恢复之后写的")
        wait_until("the department has its queue again", lambda: self._consumers_of("dept.civil-affairs.all"))

    def _change(self, **variables: str) -> None:
        self._set(**variables)
        self.composed.up(self.variables)

    def _set(self, **variables: str) -> None:
        self.variables |= variables
        self.env_file.write_text("".join(f"{name}={value}\n" for name, value in self.variables.items()))

    def _shell(self, line: str) -> str:
        """Run a line of the manual in the installation's folder, and return what it prints."""
        done = subprocess.run(
            ["sh", "-c", line],
            cwd=self.installation,
            env={"PATH": f"{self.folder / 'bin'}:{PATH}"},
            input="",
            capture_output=True,
            text=True,
            check=False,
        )
        output = done.stdout + done.stderr
        assert done.returncode == 0, f"{line}: {output}"
        return output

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
        hour.sign_the_operator_in,
        hour.update_the_clients,
        hour.copy_a_template,
        hour.appoint_an_officer,
        hour.register_a_citizen,
        hour.open_the_platform_page,
        hour.rotate_a_key,
        hour.approve_a_case,
        hour.let_a_department_in,
        hour.check_metrics,
        hour.run_doctor,
        hour.back_up,
        hour.run_a_drill,
        hour.change_and_lose_data,
        hour.restore,
        hour.run_doctor,
    ]
    for step in steps:
        print(f"[{time.monotonic() - begun:4.0f} s] {step.__name__}", flush=True)
        step()
    SHARED.close()
    print(f"[{time.monotonic() - begun:4.0f} s] done", flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
