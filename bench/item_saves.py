"""Compares a save in the item editor, of a service with 30 questions, with an officer's page of a case."""

from __future__ import annotations

import json
import statistics
from collections.abc import Iterator

import httpx2
import yaml

from bench import citizen_pages
from bench.support.filings import filing, prepare
from bench.support.results_table import Result
from cli.local.platform import Platform
from tests.support.gateway.item_editing import PageForm

ROUNDS = 100
_KINDS: tuple[dict[str, object], ...] = (
    {},
    {"kind": "date"},
    {"kind": "amount"},
    {"kind": "yes-no"},
    {"choices": ["甲", "乙", "丙"]},
)
_SERVICE = {
    "promised_days": 5,
    "statutory_days": 20,
    "asks": {
        f"第{page}页": {f"q{page}{n}": {"title": f"问题{page}{n}", **kind} for n, kind in enumerate(_KINDS)}
        for page in range(6)
    },
    "documents": {f"doc-{n}": f"材料{n}" for n in range(5)},
}


def measure(platform: Platform) -> Iterator[Result]:
    """The two take turns, so that other load on the machine slows them alike."""
    base, (token, form) = platform.environment["ONEHALL_BASE_URL"], prepare(platform)
    filed = httpx2.post(
        f"{base}/api/v1/cases", json=json.loads(filing(token, form).body), headers={"Authorization": f"Bearer {token}"}
    )
    case = f"/cases/{filed.raise_for_status().json()['number']}"
    headers = {"Cookie": citizen_pages.sign_in(base, "editor"), "Origin": base, "Accept": "text/html"}
    with httpx2.Client(base_url=base, headers=headers, timeout=60) as client:
        url = f"{_begin(client)}/questions?open=question-q00"
        page, saves, views = client.get(url), [], []
        [name] = (name for name, values in PageForm(page.text, "editor").fields.items() if values == ["问题00"])
        for number in range(ROUNDS):
            fields = PageForm(page.text, "editor").fields | {name: [f"名称{number}"]}
            page = client.post(url, data=fields, headers={"X-Requested-With": "fetch"}).raise_for_status()
            saves.append(page.elapsed.total_seconds() * 1000)
            views.append(client.get(case).raise_for_status().elapsed.total_seconds() * 1000)
        if int(PageForm(page.text, "editor").fields["revision"][0]) < ROUNDS:
            raise RuntimeError("the editor has not saved every change")
    save, view = statistics.median(saves), statistics.median(views)
    yield Result.at_most(f"a save in the editor, over a case's page ({save:.1f}/{view:.1f} ms)", save / view, 3.00)


def _begin(client: httpx2.Client) -> str:
    begun = client.post("/department/items/new", data={"name": "三十问", "region": "511602", "audience": "individual"})
    home = begun.headers["location"].removesuffix("/service")
    source = client.get(f"{home}/source.yaml").text + yaml.safe_dump(_SERVICE, sort_keys=False)
    client.post(f"{home}/file", data={"revision": "1"}, files={"file": ("source.yaml", source.encode())})
    return home
