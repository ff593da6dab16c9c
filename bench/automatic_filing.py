"""Compares a filing that is approved automatically with a plain one."""

from __future__ import annotations

import statistics
from collections.abc import Iterator
from contextlib import closing

from bench.support.results_table import Result
from cli.demo.guides import AUTOMATIC_CODE
from cli.demo.oidc_client import Client, sign_in
from cli.demo.stories import ITEM, PASSWORD

ROUNDS = 50


def measure(base_url: str) -> Iterator[Result]:
    """The two take turns, so that other load on the machine slows them alike."""
    with closing(sign_in(base_url, Client("app", "http://127.0.0.1:9777/callback"), "citizen2", PASSWORD)) as citizen:
        forms = {
            AUTOMATIC_CODE: citizen.get(f"/api/v1/items/{AUTOMATIC_CODE}/known-answers").json()["answers"],
            ITEM: citizen.get(f"/api/v1/items/{ITEM}").json()["example"],
        }
        times: dict[str, list[float]] = {item: [] for item in forms}
        # each kind follows each equally often, because the events of a filing slow the next one
        for item in (AUTOMATIC_CODE, AUTOMATIC_CODE, ITEM, ITEM) * ROUNDS:
            filed = citizen.post("/api/v1/cases", json={"item": item, "form": forms[item]}).raise_for_status()
            if item == AUTOMATIC_CODE and filed.json()["decision"] != "approved":
                raise RuntimeError("the case was not approved automatically")
            times[item].append(filed.elapsed.total_seconds() * 1000)
    automatic = statistics.median(times[AUTOMATIC_CODE])
    plain = statistics.median(times[ITEM])
    name = f"an automatic filing over a plain one ({automatic:.1f}/{plain:.1f} ms)"
    yield Result.at_most(name, automatic / plain, 3.00)
