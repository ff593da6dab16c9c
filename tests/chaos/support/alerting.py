"""Prometheus and Alertmanager beside a platform, with the shipped files but shorter waits, and the mails that they
send."""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from email import message_from_bytes, policy
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from cli.local import health_check, monitoring
from cli.local.platform import Platform
from tests.chaos.support.faults import OURS, hold_for
from tests.support.fakes.smtp import Controller
from tests.support.servers.debian_servers import free_port, require_command, running
from tests.support.servers.processes import SLOW
from tests.support.servers.prometheus import Prometheus, running_prometheus

# The waits of the test, in seconds. The platform's own timers are not shortened, and the slowest of those that report a
# fault runs every 15 s. So a cause needs that much of a lead, or what it inhibits would be mailed before it.
MINUTE = 10
LONGER = 26
KEEP_FIRING = 18
AGE = 10
HOUR_OF_AGE = 120
GROUP_WAIT = 5
SCRAPE = 3

UNTIL_ANY_FIRES = AGE + LONGER + 3 * GROUP_WAIT
"""In seconds: what is wrong now has been mailed by then."""

OF_THE_MACHINE = {"DiskFilling", "CalendarEnds"}
"""These alerts are true or not depending on the disk and the date of the test's machine."""

_MAILED = re.compile(
    r"(?P<summary>.+)\n +(?P<name>\w+) \(\w+\), since .* UTC(?P<solved>, solved)?\n +What to do: (?P<link>.+)"
)


def shorten_rules(rules: str) -> str:
    """Shorten `for`, ranges, offsets and the ages at which something is late or new. All else stays as shipped."""

    def shorten(match: re.Match[str]) -> str:
        return f"{match[1]}{MINUTE if match[2] == '1m' else LONGER}s"

    rules = re.sub(r"(\bfor: |\[|offset )(\d+[mh])\b", shorten, rules)
    rules = re.sub(r"(_created < )\d+", rf"\g<1>{LONGER}", rules)
    rules = re.sub(r"(keep_firing_for: )\w+", rf"\g<1>{KEEP_FIRING}s", rules)
    rules = re.sub(r'(_oldest_seconds"\}\) > )(60|900)\b', rf"\g<1>{AGE}", rules)
    return re.sub(r'(_oldest_seconds"\}\) > )3600\b', rf"\g<1>{HOUR_OF_AGE}", rules)


def shorten_routes(configuration: str) -> str:
    return re.sub(r"(group_wait|group_interval): \w+", rf"\1: {GROUP_WAIT}s", configuration)


def describe(name: str, summary: str) -> str:
    """Return an alert's name with the first process or queue that its summary names: `ProcessMissing cases`."""
    for word in re.findall(r"[\w-]+(?:\.[\w-]+)*", summary):
        if word.split(".")[0] in (*OURS, "dept"):
            return f"{name} {word}"
    return name


class MailedAlert(NamedTuple):
    alert: str
    is_solved: bool
    link: str


class Mailbox:
    """The handler of Alertmanager's mail server."""

    def __init__(self) -> None:
        self.alerts: list[MailedAlert] = []

    async def handle_DATA(self, _server: Any, _session: Any, envelope: Any) -> str:  # noqa: N802
        text = message_from_bytes(envelope.content, policy=policy.default).get_body(("plain",)).get_content()
        for match in _MAILED.finditer(text.replace("\r\n", "\n")):
            if match["name"] not in OF_THE_MACHINE:
                alert = describe(match["name"], match["summary"])
                self.alerts.append(MailedAlert(alert, bool(match["solved"]), match["link"]))
        return "250 OK"

    def list_reported(self) -> set[str]:
        """A mail may repeat that an earlier alert is solved, because Prometheus sends that again for 15 minutes."""
        return {mailed.alert for mailed in self.alerts if not mailed.is_solved}

    def list_unsolved(self) -> set[str]:
        latest = {mailed.alert: mailed for mailed in self.alerts}
        return {alert for alert, mailed in latest.items() if not mailed.is_solved}


class Alerting:
    """What Prometheus sees, and what the person on call reads. Alerts are written as `describe` does."""

    def __init__(self, prometheus: Prometheus, mailbox: Mailbox) -> None:
        self.prometheus = prometheus
        self.mailbox = mailbox

    def list_active(self) -> dict[str, str]:
        """Return the state of each alert that is `pending` or `firing`, except the one that always fires."""
        active = {}
        for alert in self.prometheus.get("alerts")["alerts"]:
            name = alert["labels"]["alertname"]
            if name not in {"AlertingWorks", *OF_THE_MACHINE}:
                active[describe(name, alert["annotations"]["summary"])] = alert["state"]
        return active

    def require_open(self, expected: set[str], inhibited: frozenset[str] | set[str] = frozenset()) -> None:
        """Wait until the `expected` alerts were mailed and the `inhibited` ones fire. Then no others may be open."""
        firing = dict.fromkeys(expected | inhibited, "firing")
        self._await(f"{sorted(firing)} fire", lambda active: firing.items() <= active.items())
        self._await("no more is about to fire", lambda active: "pending" not in active.values())
        self._await(f"{sorted(expected)} are mailed", lambda _: expected <= self.mailbox.list_unsolved())
        hold_for(GROUP_WAIT + SCRAPE)
        assert self.mailbox.list_unsolved() == expected, self.mailbox.alerts

    def require_solved(self, reported: set[str]) -> None:
        """Wait until all is well. Then exactly the `reported` alerts must have been mailed, and mailed as solved."""
        self.await_quiet()
        assert self.mailbox.list_reported() == reported, self.mailbox.alerts

    def await_quiet(self) -> None:
        self._await("every alert has ended", lambda active: not active and not self.mailbox.list_unsolved())

    def _await(self, what: str, holds: Callable[[dict[str, str]], bool]) -> None:
        # it polls once a second, because the platform needs the CPU
        for _ in range(SLOW):
            active = self.list_active()
            if holds(active):
                return
            hold_for(1)
        raise AssertionError(f"not within {SLOW} s: {what}. Active: {active}. Mailed: {self.mailbox.alerts}")


@contextmanager
def alerting_for(platform: Platform) -> Iterator[Alerting]:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="onehall-alerts-")))
        shutil.copytree(monitoring.RULES, folder, dirs_exist_ok=True)
        rules = folder / "alerts.yml"
        rules.write_text(shorten_rules(rules.read_text()))
        routes = folder / "alertmanager.yml"
        routes.write_text(shorten_routes(routes.read_text()))

        mailbox = Mailbox()
        mail_server = Controller(mailbox, hostname="127.0.0.1", port=free_port(), ready_timeout=SLOW)
        mail_server.start()
        stack.callback(mail_server.stop)
        port = stack.enter_context(_running_alertmanager(folder, mail_server.port))

        targets = [(program.process, program.port) for program in platform.programs]
        intervals = {"scrape_interval": f"{SCRAPE}s", "evaluation_interval": "2s"}
        yield Alerting(stack.enter_context(running_prometheus(targets, rules, intervals, port)), mailbox)


@contextmanager
def _running_alertmanager(folder: Path, smtp_port: int) -> Iterator[int]:
    """Start Alertmanager by its script in `folder`, and yield its port."""
    program = require_command("prometheus-alertmanager", "prometheus-alertmanager")
    port = free_port()
    data = folder / "data"
    data.mkdir()
    command = [
        "env",
        f"ONEHALL_ALERTS_TO={monitoring.TO}",
        "ONEHALL_ALERTS_URL=",
        "ONEHALL_ALERTS_HEARTBEAT_URL=",
        "ONEHALL_MAIL_FROM=noreply@onehall.example",
        "ONEHALL_SMTP_HOST=127.0.0.1",
        f"ONEHALL_SMTP_PORT={smtp_port}",
        "ONEHALL_SMTP_STARTTLS=false",
        *("sh", folder / "alertmanager.sh", program, data),
        *(f"--web.listen-address=127.0.0.1:{port}", "--cluster.listen-address="),
    ]
    with running(command, folder, data / "alertmanager.yml", lambda: health_check.is_ok(port, "/-/ready")):
        yield port
