"""Data import: a case that came from another system goes on here: its owner finds it, and is notified about it from now
on."""

from __future__ import annotations

import csv
import io
import secrets
from datetime import UTC, datetime, timedelta

import pytest

from services.identity.demo import PARTICULARS
from tests.support.factories.legacy_exports import LegacySystem
from tests.support.servers.processes import wait_until

CASES = "/api/v1/cases"


@pytest.fixture(scope="module")
def imported(onehall, tmp_path_factory):
    """Two cases of the citizen that were taken over, by their legacy numbers. The second one is long overdue."""
    folder, number = tmp_path_factory.mktemp("export"), f"GA-{secrets.token_hex(6)}"
    system = LegacySystem(now=datetime.now(UTC))
    person = {"applyer_name": "陈晓明", "applyer_page_code": PARTICULARS["citizen"].id_number}
    # other tests may publish another item of the same name
    person["task_code"] = "residence-permit"
    for each, days in ((f"{number}-1", 2), (f"{number}-2", 100)):
        system.add(each, days=days, **person)
    for name, content in system.files("gb18030").items():
        (folder / name).write_bytes(content)
    listed = onehall("case", "take-over", *map(str, sorted(folder.iterdir())))
    rows = csv.DictReader(io.StringIO(listed.removeprefix("\ufeff")))
    return {row["former_number"].strip(): row["number"].strip() for row in rows}


def inbox_events(people, number):
    items = people.sign_in("citizen").get("/api/v1/inbox", params={"limit": 50}).raise_for_status().json()["items"]
    return [each["event"] for each in items if each["number"] == number]


def test_its_owner_and_the_department_find_an_imported_case_by_its_legacy_number(people, imported):
    for legacy_number, number in imported.items():
        for who in ("citizen", "officer"):
            found = people.sign_in(who).get(CASES, params={"q": legacy_number}).raise_for_status().json()["items"]
            assert [each["number"] for each in found] == [number], who


def test_the_owner_is_notified_of_new_events_but_not_of_imported_ones(people, imported):
    number, late = imported.values()
    people.act("officer", number, "request_correction", note="请补充现住址。", missing=[{"field": "current_address"}])
    assert wait_until("the applicant is told", lambda: inbox_events(people, number)) == ["case.correction-requested"]
    # events are notified in their order, so whatever the past has caused would be there by now
    assert inbox_events(people, late) == []
    history = people.history(late)
    assert history[-1]["event"] == "work.taken-over"
    assert datetime.fromisoformat(history[0]["at"]) < datetime.now(UTC) - timedelta(days=99)
