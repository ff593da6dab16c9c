"""An operator's first hour with Docker Compose, as docs/operate/install/compose.md and run/backup.md describe it."""

from __future__ import annotations

import base64
import ipaddress
import json
import re
import secrets
import shutil
import uuid
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import quote

import httpx2
import pyotp
import pytest
import trustme
from playwright.sync_api import Page

from cli.offline import compose_images
from deploy.check import prometheus
from onehall.contracts import topology
from tests.compose import first_case, project
from tests.compose.docker import Compose, docker, find_free_subnet
from tests.support.browsers.shared_browser import SHARED
from tests.support.e2e.filing import photo_of
from tests.support.e2e.pages import follow, sign_in, visiting
from tests.support.factories.id_numbers import new_id_number
from tests.support.repository import ROOT
from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import SLOW, running, wait_until

BASE = "http://127.0.0.1:8000"
"""The URL that `settings.sh` writes. The test moves it to a free port."""

PASSWORD = f"{secrets.token_hex(6)} {secrets.token_hex(4)}"
CITIZEN = f"{secrets.token_hex(6)}@example.org"
ITEM = "residence-permit-330102"
ID_NUMBER = new_id_number()
NOTE = "已电话核实住址"


def copy_installation(folder: Path, checkout: Path) -> None:
    """Give the operator a copy of Compose's files, so that the checkout gets no `.env`. Containers mount the copy."""
    compose_images._copy_files(checkout, folder, (checkout / "docker-compose.yml").read_text())
    shutil.copy(Path(__file__).with_name("own_ports.yml"), folder)


def give_certificate(folder: Path) -> trustme.CA:
    """Put a certificate for the broker into the folder for an operator's own files, and return the CA that has signed
    it. Like a bought certificate, it is signed by an intermediate CA."""
    authority = trustme.CA()
    made = authority.create_child_ca().issue_cert("127.0.0.1")
    for part in made.cert_chain_pems:
        part.write_to_path(folder / "broker.crt", append=True)
    made.private_key_pem.write_to_path(folder / "broker.key")
    # only root could give the files to the broker's user, as the guide does
    for file in folder.glob("broker.*"):
        file.chmod(0o644)
    return authority


def new_key() -> str:
    return base64.urlsafe_b64encode(secrets.token_bytes(32)).decode()


class FirstHour:
    def __init__(self, folder: Path, project_name: str, checkout: Path = ROOT) -> None:
        """The image `onehall:<project_name>` must exist."""
        self.folder = folder
        self.installation = folder / "installation"
        self.env_file = self.installation / ".env"
        self.composed = Compose(self.installation, project_name)
        copy_installation(self.installation, checkout)
        self._shell("sh deploy/compose/settings.sh --write")
        self.variables = project.read_variables(self.env_file)
        assert self.base == BASE
        port = free_port()
        self._set(
            ONEHALL_VERSION=project_name,
            ONEHALL_PORT=str(port),
            ONEHALL_BASE_URL=f"http://127.0.0.1:{port}",
            ONEHALL_SUBNET=str(find_free_subnet()),
            # some engines allow less than the default
            ONEHALL_RABBITMQ_OPEN_FILES="8192",
            ONEHALL_HALL_CLIENT_SECRET=secrets.token_hex(32),
            ONEHALL_ALERTS_TO="duty@hall.example",
            COMPOSE_FILE="docker-compose.yml:deploy/compose/departments.yml:own_ports.yml",
        )
        self.authorities = folder / "authorities.pem"
        give_certificate(self.installation / "deploy/compose/own").cert_pem.write_to_path(self.authorities)
        self.citizen = httpx2.Client(base_url=self.base, follow_redirects=True, timeout=SLOW)
        self.operator_cookies = httpx2.Cookies()
        self.link = ""
        self.officer_secret = ""
        self.used_code = ""
        self.case = ""
        self.approved: first_case.Contents | None = None

    @property
    def base(self) -> str:
        return self.variables["ONEHALL_BASE_URL"]

    def close(self) -> None:
        self.citizen.close()
        # pytest shows this only after a failure
        print(self.composed.call("logs", "--tail", "20"))
        self.composed.call("down", "--volumes", "--remove-orphans")

    def start(self) -> None:
        self._shell("sh deploy/compose/permissions.sh")
        self._shell("docker compose up --wait")
        self.link = _found(r"(http\S+/first-operator/\S+)", self._shell("docker compose run --rm onehall init"))

    def update_the_clients(self) -> None:
        made = self._onehall("client", "platform")
        assert "notify, web, kiosk, hall" in made, made
        assert self._onehall("client", "platform") == made, "the command can be repeated"

    def sign_the_operator_in(self) -> None:
        with httpx2.Client(base_url=self.base, follow_redirects=True, timeout=SLOW) as browser:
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
            page = httpx2.get(f"{self.base}/operator/platform", cookies=self.operator_cookies, timeout=SLOW).text
            healths = dict(re.findall(r'data-part="([^"]+)" data-health="(\w+)"', page))
            has_alerts = 'data-code="alerts-unseen"' not in page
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
        _post(self.citizen, draft, item=ITEM, changed="current_address", current_address="用旧密钥保存")
        assert self._can_read(draft)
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
            visiting(browser, self.base, "zh-Hans") as citizen,
            visiting(browser, self.base, "zh-Hans") as officer,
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
        token = httpx2.post(f"{self.base}/oauth/token", auth=(client_id, secret), data=grant).raise_for_status().json()
        subscription = {"name": "all", "filter": {}, "delivery": "amqp", "start": "now"}
        bearer = {"Authorization": f"Bearer {token['access_token']}"}
        httpx2.post(f"{self.base}/api/v1/subscriptions", json=subscription, headers=bearer).raise_for_status()
        broker = self._shell("docker compose port rabbitmq 5671").strip().replace("0.0.0.0", "127.0.0.1")  # noqa: S104
        command = [
            "onehall.departments",
            "--department",
            "civil-affairs",
            "--subscription",
            "all",
            "--issuer",
            self.base,
        ]
        command += ["--client-id", client_id, "--amqp-uri", f"amqps://{broker}/"]
        given = {"ONEHALL_CLIENT_SECRET": secret, "SSL_CERT_FILE": str(self.authorities)}
        with running(command, given):
            wait_until("the program listens", lambda: self._consumers_of("dept.civil-affairs.all") == "1")

    def _consumers_of(self, queue: str) -> str | None:
        listed = self.composed.exec("rabbitmq", "rabbitmqctl", "--quiet", "list_queues", "name", "consumers")
        return dict(line.split("\t") for line in listed.splitlines()).get(queue)

    def check_metrics(self) -> None:
        """Check that Prometheus' container can reach every target of prometheus.yml. Then check that Prometheus misses
        no process."""
        jobs = prometheus.read(ROOT / "deploy/prometheus/prometheus.yml")["scrape_configs"]
        targets = [target for job in jobs for each in job["static_configs"] for target in each["targets"]]
        for target in targets:
            if not target.startswith("127.0.0.1"):
                self.composed.fetch("prometheus", f"http://{target}/metrics")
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

    def restart(self) -> None:
        self._shell("docker compose restart")
        self._shell("docker compose up --wait")
        self._require_unchanged_case()

    def start_before_the_servers(self) -> None:
        """After a reboot, Docker starts the containers in any order. None may exit because its server is late."""
        self._shell("docker compose stop")
        containers = self.composed.call("ps", "--all", "--quiet").split()
        servers = self.composed.call("ps", "--all", "--quiet", "postgres", "rabbitmq").split()
        booted_at = datetime.now(UTC)
        docker("start", *set(containers) - set(servers))
        processes = [process.name for process in topology.processes() if not process.is_optional]
        for name in ("migrate", "broker-accounts", *processes):
            wait_until(f"{name} has missed its server", partial(self._has_missed_its_server, name, booted_at))
        docker("start", *servers)
        self._shell("docker compose up --wait")
        restarts = docker("inspect", "--format", "{{.RestartCount}} {{.Name}}", *containers).splitlines()
        assert [line for line in restarts if not line.startswith("0 ")] == []
        self._require_unchanged_case()

    def _has_missed_its_server(self, name: str, since: datetime) -> bool:
        log = self.composed.call("logs", "--since", since.isoformat(), name)
        return "cannot" in log or "waiting up to" in log

    def down_and_up(self) -> None:
        """A proxy on this machine must still connect from the address that the operator has configured."""
        self._shell("docker compose down")
        self._shell("docker compose up --wait")
        proxy = ipaddress.ip_network(self.variables["ONEHALL_SUBNET"])[1]
        with httpx2.Client(base_url=self.base, timeout=SLOW) as client:
            client.get("/healthz").raise_for_status()
            # the kernel lists the peers of open connections in hexadecimal, last byte first
            assert f" {proxy.packed[::-1].hex().upper()}:" in self.composed.exec("gateway", "cat", "/proc/net/tcp")
        self._require_unchanged_case()

    def _require_unchanged_case(self) -> None:
        with self._signed_in() as (citizen, officer):
            found = first_case.read(citizen, officer, self.case)
        assert found == self.approved, f"{found} is not {self.approved}"

    def back_up(self) -> None:
        output = self._shell("sh deploy/compose/backup.sh ../backup --keys ../keys")
        assert len(output.splitlines()) == 2, f"it names the backup and the keys, and warns of nothing: {output}"
        (copy,) = (self.folder / "keys").iterdir()
        self._shell(f"docker compose run --rm -T onehall key verify - <{copy}")

    def run_a_drill(self) -> None:
        output = self._shell("sh deploy/compose/restore.sh ../backup --drill")
        assert re.search(r"Texts decrypted: [1-9]", output), output
        assert "Cases: 1. Forms decrypted: 1. Files read: 3 " in output, output

    def refuse_a_damaged_backup(self) -> None:
        """A restore finds the damage before it stops the platform."""
        running_before = self.composed.call("ps", "--quiet")
        for name in ("files.tar.gz", "databases.tar.gz"):
            damaged = shutil.copytree(self.folder / "backup", self.folder / f"damaged-{name}")
            content = (damaged / name).read_bytes()
            (damaged / name).write_bytes(content[: len(content) // 2])
            with pytest.raises(AssertionError, match=r"Nothing was changed"):
                self._shell(f"sh deploy/compose/restore.sh {damaged}")
        assert self.composed.call("ps", "--quiet") == running_before

    def change_and_lose_data(self) -> None:
        """The uploads are deleted, because a restore that left the files alone would otherwise pass."""
        with self._signed_in() as (citizen, officer):
            assert first_case.read(citizen, officer, self.case) == self.approved, "nothing has changed so far"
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
        self._shell("docker compose up --wait")

    def _set(self, **variables: str) -> None:
        self.variables |= variables
        self.env_file.write_text("".join(f"{name}={value}\n" for name, value in self.variables.items()))

    def _shell(self, line: str) -> str:
        return self.composed.shell(line)

    def _onehall(self, *arguments: str, typed: Sequence[str] = ()) -> str:
        return self.composed.run("onehall", *arguments, typed=typed)


def _post(browser: httpx2.Client, path: str, **fields: str) -> str:
    response = browser.post(path, data=fields)
    assert response.is_success, f"{path}: {response.status_code} {response.text}"
    return response.text


def _found(pattern: str, page: str) -> str:
    found = re.search(pattern, page)
    assert found, f"no {pattern} in {page}"
    return found[1].replace("&amp;", "&")
