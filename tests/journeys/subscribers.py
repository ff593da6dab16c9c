"""The department's own programs. A supervisor sets them up on the pages, and they are the snippets that these show."""

from __future__ import annotations

import html
import os
import re
import shlex
import subprocess
import sys
from contextlib import ExitStack
from itertools import groupby

from tests.journeys.browser import Page, translate
from tests.journeys.catalogue import SERVICES
from tests.journeys.city import DEPARTMENT, City
from tests.journeys.model import Journey, Person
from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import wait_until

TEST_EVENT = ("onehall.test", "test")
_OF_DEPARTMENT = """
    SELECT split_part(routing_key, '.', 1) || '.' || split_part(routing_key, '.', 2) FROM outbox
    WHERE subject = %s AND routing_key NOT LIKE 'work.%%' AND routing_key NOT LIKE 'applicant.%%'
        AND EXISTS (SELECT FROM unnest(routing_key || other_keys) AS key WHERE split_part(key, '.', 3) = %s)
    ORDER BY sequence
"""


class Subscribers:
    """A webhook and a queue that get every type of event."""

    def __init__(self, city: City) -> None:
        self._city = city
        self._programs = ExitStack()
        self._supervisor = Person.new(role="officer supervisor")
        city.register(self._supervisor, hall=None)

    def connect(self) -> None:
        """Go from the empty page to the first event in each program."""
        # a department without services cannot subscribe
        self._city.items[SERVICES[0]] = SERVICES[0].publish(self._city)
        browser = self._city.browser(self._supervisor)
        home = browser.open("/login/start?next=/department/")
        link = next(link for link in home.links if link.endswith("/new-subscription"))
        form = browser.open(link).form("/new-subscription")
        url = f"http://127.0.0.1:{free_port()}/onehall"
        self._run("webhook", browser.submit(form, {"name": "webhook", "url": url, "events": "every"}))
        browser.submit(form, {"name": "queue", "way": "amqp", "events": "every"}).require_ok()
        wait_until("the queue exists", lambda: translate("status.active") in self.open("queue").text)
        self._run("queue", self.press("queue", "add-client"))
        for name in ("webhook", "queue"):
            self.press(name, "test")
        wait_until("both have the test event", lambda: self.read("webhook") == self.read("queue") == [TEST_EVENT])

    def close(self) -> None:
        self._programs.close()

    def open(self, name: str) -> Page:
        return self._city.browser(self._supervisor).open(f"/department/subscriptions/{name}")

    def press(self, name: str, action: str, **typed: str) -> Page:
        forms = self.open(name).forms
        form = next(
            form for form in forms if ("action", action, "") in form.buttons or [action] in form.values.values()
        )
        return self._city.browser(self._supervisor).submit(form, {"action": action, **typed}).require_ok()

    def read(self, name: str) -> list[tuple[str, ...]]:
        """Return the type and the subject of each event that a program has printed."""
        lines = (self._city.folder / f"{name}.out").read_text().splitlines()
        return [tuple(line.split()) for line in lines if not line.startswith("connecting")]

    def check(self, journey: Journey) -> None:
        """Each program has got the events of the case in their order, also those from the time of the pause."""
        expected = [kind for (kind,) in self._city.ledger.query("cases", _OF_DEPARTMENT, journey.number, DEPARTMENT)]
        posted, read = (
            [kind for kind, case in self.read(name) if case == journey.number] for name in ("webhook", "queue")
        )
        journey.record("events.webhook", posted == expected, (posted, expected))
        # the snippet drops no duplicates, and gets an event again if its token ends before it has acknowledged it
        journey.record("events.queue", _without_repeats(read) == _without_repeats(expected), (read, expected))

    def _run(self, name: str, page: Page) -> None:
        exports = [shlex.split(line)[1] for line in _find_snippet(page, "commands").splitlines() if "export" in line]
        environment = {"PATH": os.environ["PATH"], **dict(export.split("=", 1) for export in exports)}
        output = self._programs.enter_context((self._city.folder / f"{name}.out").open("w"))
        command = [sys.executable, "-c", _find_snippet(page, "program")]
        program = subprocess.Popen(command, env=environment, stdout=output)
        self._programs.callback(program.wait)
        self._programs.callback(program.terminate)


def _find_snippet(page: Page, name: str) -> str:
    found = re.search(rf'id="{name}">.*?<code>(.*?)</code>', page.require_ok().html, re.DOTALL)
    assert found, page
    return html.unescape(found[1])


def _without_repeats(types: list[str]) -> list[str]:
    return [kind for kind, _ in groupby(types)]
