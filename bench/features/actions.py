"""The ordinary actions of citizens and staff. None can be repeated, so each round takes new cases through all."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack, closing
from functools import partial
from typing import Any

import httpx2

from bench.features.roles import sign_in_on_web, sign_in_to_api
from bench.features.stopwatch import ROUNDS, Cost, Stopwatch, find_least
from cli.demo import signing, staff_actions
from cli.demo.stories import ITEM
from tests.journeys.browser import Page
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.processes import wait_until

_PROPOSALS_LEFT = 20
"""So many proposals stay unsigned, which fills the signer's page."""


class Actions:
    def __init__(self, base: str, stopwatch: Stopwatch, clients: ExitStack) -> None:
        self._stopwatch = stopwatch
        self._costs: dict[str, list[Cost]] = {}
        self._citizen = clients.enter_context(closing(sign_in_to_api(base, "citizen")))
        self._officer = clients.enter_context(closing(sign_in_on_web(base, "officer")))
        self._proposer = clients.enter_context(closing(sign_in_on_web(base, "officer6")))
        self._reviewer = clients.enter_context(closing(sign_in_on_web(base, "reviewer")))
        self._signer = clients.enter_context(closing(sign_in_on_web(base, "signer")))
        self._officers_api = clients.enter_context(closing(sign_in_to_api(base, "officer")))

    def measure(self) -> dict[str, Cost]:
        for _ in range(ROUNDS):
            self._decide_case()
            self._act_on_proposal("sign a decision", self._signer, self._pass_proposal(), "sign")
        for _ in range(_PROPOSALS_LEFT):
            self._pass_proposal()
        # The pages of a draft need one that stays.
        draft = {"item": ITEM, "form": self._fill_form(ITEM)}
        self._citizen.post("/api/v1/drafts", json=draft).raise_for_status()
        return {name: find_least(costs) for name, costs in self._costs.items()}

    def _decide_case(self) -> None:
        citizen = self._citizen
        form = self._fill_form(ITEM)
        draft = self._time("begin a draft", partial(citizen.post, "/api/v1/drafts", json={"item": ITEM})).json()
        url = f"/api/v1/drafts/{draft['id']}"
        self._time("save a draft", partial(citizen.patch, url, json={"changes": form, "base": draft["revision"]}))
        application = {"item": ITEM, "form": form}
        number = self._time("file a case", partial(citizen.post, "/api/v1/cases", json=application)).json()["number"]
        self._time("delete a draft", partial(citizen.delete, url))
        staff_actions.hand_in_photo(citizen, number)
        staff_actions.accept(self._officers_api, number)
        self._press("approve a case", self._officer, number, "approve")
        rating = f"/api/v1/cases/{number}/rating"
        wait_until(
            "the case can be rated", lambda: "case.closed" in citizen.get(f"/api/v1/cases/{number}/encounters").text
        )
        self._time("rate a case", partial(citizen.post, rating, json={"score": 5}))

    def _pass_proposal(self) -> str:
        """Return the number of a new case that waits for its signature."""
        application = {"item": signing.ITEM, "form": self._fill_form(signing.ITEM)}
        number = self._citizen.post("/api/v1/cases", json=application).raise_for_status().json()["number"]
        self._press("propose a decision", self._proposer, number, "accept_and_approve")
        self._act_on_proposal("pass a proposal", self._reviewer, number, "pass")
        return str(number)

    def _fill_form(self, item: str) -> dict[str, Any]:
        example: dict[str, Any] = self._citizen.get(f"/api/v1/items/{item}").raise_for_status().json()["example"]
        return example | {"id_number": new_id_number()}

    def _press(self, name: str, officer: httpx2.Client, number: str, action: str) -> None:
        """The officer ticks every box, and so confirms the draft of the result and all warnings."""
        form = Page(officer.get(f"/cases/{number}")).form("/actions")
        button = next(field for field, value, _ in form.buttons if value == action)
        ticks = {}
        for field in form.fields.keys() & {"result.checked", "confirmed"}:
            ticks[field] = form.fields[field]
        self._time(name, partial(officer.post, form.action, data=form.values | ticks | {button: [action]}))

    def _act_on_proposal(self, name: str, person: httpx2.Client, number: str, does: str) -> None:
        form = Page(person.get(f"/cases/{number}/proposal")).form("/proposal")
        self._time(name, partial(person.post, form.action, data=form.values | {"does": [does]}))

    def _time(self, name: str, request: Callable[[], httpx2.Response]) -> httpx2.Response:
        responses = []

        def send() -> httpx2.Response:
            responses.append(request())
            return responses[-1]

        cost = self._stopwatch.measure(send, rounds=1)
        self._costs.setdefault(name, []).append(cost)
        return responses[0]
