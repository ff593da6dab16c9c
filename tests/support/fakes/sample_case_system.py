"""The sample of a department's own case system, with an official who decides every case on the desk. Tests kill it."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Collection, Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import httpx2
import psycopg2

from cli.demo.stories import SECRET
from cli.local.platform import Platform
from onehall.departments.sample import SUBSCRIPTION
from services.identity.demo import CASE_SYSTEM
from tests.support.factories.demo_users import People, client_of
from tests.support.factories.sample_files import PDF
from tests.support.servers.processes import SLOW, kill, wait_until

ITEM = "birth-registration"
"""A department may hand in one of its documents."""
DOCUMENT = "marriage-certificate"
ORIGINALS = ("birth-certificate", "parents-identity-cards", "household-register")
"""The documents that the official has seen, because nobody uploads them."""
MAX_BATCH_SIZE = 100
"""How many cases one call may assign."""

_PROGRAM = """
import json, os, threading, time
from pathlib import Path
from onehall.departments import sample

def decide_all():
    database, official = sample.open_database(), ("8017", "欧阳明")
    document, paper = os.environ["DOCUMENT"], Path(os.environ["PAPER"])
    while True:
        for number, refusal in database.execute("SELECT number, refusal FROM desk").fetchall():
            # these cases repeat one example, and this official confirms the warnings about that
            _, _, warnings = (refusal or "").partition("add to --details: ")
            details = {"seen": os.environ["ORIGINALS"].split()} | json.loads(warnings or "{}")
            sample.decide(database, number, "accept_and_approve", official, "checked", document, paper, details=details)
        time.sleep(0.05)

threading.Thread(target=decide_all, daemon=True).start()
sample.main(["run"])
"""
_EFFECTS = """
SELECT (SELECT count(*) FROM case_history WHERE number = wanted AND event = 'case.approved'),
    (SELECT count(*) FROM case_notes WHERE number = wanted),
    (SELECT count(*) FROM attachments WHERE number = wanted AND status = 'clean'), count(*)
FROM unnest(%s) AS wanted GROUP BY 1, 2, 3
"""
_DECIDED = "SELECT count(DISTINCT number) FROM case_history WHERE number = ANY(%s) AND event = 'case.approved'"


class CaseSystem:
    """Its process can be killed and started again. Its database stays."""

    def __init__(self, platform: Platform, folder: Path) -> None:
        self._cases = platform.environment["ONEHALL_CASES_DATABASE_URL"]
        self._log = folder / "log"
        broker = urlsplit(platform.environment["ONEHALL_SUBSCRIBER_AMQP_URI"])
        document_file = folder / "marriage.pdf"
        document_file.write_bytes(PDF)
        self._environment = {
            "ONEHALL_ISSUER": platform.environment["ONEHALL_BASE_URL"],
            "ONEHALL_AMQP_URI": broker._replace(netloc=broker.netloc.rpartition("@")[2]).geturl(),
            "ONEHALL_CLIENT_ID": CASE_SYSTEM,
            "ONEHALL_CLIENT_SECRET": SECRET,
            "CASE_SYSTEM_DATABASE": str(folder / "cases.db"),
            "PAPER": str(document_file),
            "DOCUMENT": DOCUMENT,
            "ORIGINALS": " ".join(ORIGINALS),
        }
        self._process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        with self._log.open("ab") as log:
            command = [sys.executable, "-c", _PROGRAM]
            self._process = subprocess.Popen(command, env=os.environ | self._environment, stderr=log)

    def command(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        command = [sys.executable, "-m", "onehall.departments.sample", *arguments]
        environment = os.environ | self._environment
        return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=SLOW, check=False)

    def kill(self) -> None:
        assert self._process is not None
        assert self._process.poll() is None, f"it has ended by itself: {self.log()}"
        kill(self._process)

    def log(self) -> str:
        return self._log.read_text()

    def effects(self, numbers: Collection[str]) -> dict[tuple[int, int, int], int]:
        """Count the approvals, notes and files of each case. Return how many cases have these three numbers."""
        with closing(psycopg2.connect(self._cases)) as connection, connection.cursor() as cursor:
            cursor.execute(_EFFECTS, [list(numbers)])
            return {(approvals, notes, files): cases for approvals, notes, files, cases in cursor.fetchall()}

    def count_decided(self, numbers: Collection[str]) -> int:
        with closing(psycopg2.connect(self._cases)) as connection, connection.cursor() as cursor:
            cursor.execute(_DECIDED, [list(numbers)])
            return int(cursor.fetchall()[0][0])


@contextmanager
def working(platform: Platform, folder: Path) -> Iterator[CaseSystem]:
    system = CaseSystem(platform, folder)
    system.start()
    try:
        yield system
    except AssertionError as error:
        error.add_note(f"The end of the case system's log:\n{system.log()[-5_000:]}")
        raise
    finally:
        system.kill()
        # the platform is shared, and `onehall doctor` would report a subscription that nobody reads
        with client_of(platform, CASE_SYSTEM) as client:
            client.delete(f"/api/v1/subscriptions/{SUBSCRIPTION}").raise_for_status()


def assign(people: People, filed: Sequence[httpx2.Response]) -> list[str]:
    """Let the supervisor assign these new cases to the system, as soon as it has called. Return their numbers."""
    cases = [response.raise_for_status().json() for response in filed]
    for begin in range(0, len(cases), MAX_BATCH_SIZE):
        batch = [
            {name: case[name] for name in ("number", "sequence")} for case in cases[begin : begin + MAX_BATCH_SIZE]
        ]

        def try_once(batch: list[dict[str, object]] = batch) -> bool:
            payload = {"to": [CASE_SYSTEM], "cases": batch}
            response = people.sign_in("supervisor").post("/api/v1/cases/assignments", json=payload)
            # cases that are locked at this moment are skipped, for example by an earlier attempt that timed out
            return response.is_success and not response.json()["left"]

        wait_until("they are assigned", try_once)
    return [case["number"] for case in cases]
