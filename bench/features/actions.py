"""The ordinary actions of citizens and staff. None can be repeated, so each round takes new cases through all."""

from __future__ import annotations

import uuid
from collections.abc import Callable
from contextlib import ExitStack, closing
from datetime import UTC, datetime
from functools import partial
from typing import Any, Final

import httpx2

from bench.features.roles import open_browser, sign_in_on_web, sign_in_to_api
from bench.features.stopwatch import ROUNDS, Cost, Stopwatch, find_least
from chassis.domain.responses.proposals import MAX_SIGNED_AT_ONCE
from cli.demo import library_card, oidc_client, signing, staff_actions
from cli.demo.stories import ITEM
from cli.local.fakes.library import REPORT_SCOPE
from services.identity.demo import CLIENT_SECRET, LIBRARY, PARTICULARS, PASSWORD
from tests.journeys.browser import Page
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.processes import wait_until

CHECK_PASSWORD: Final = "sign in: check the password"
SIGN_SEVERAL: Final = f"sign {MAX_SIGNED_AT_ONCE} decisions at once"


class Actions:
    def __init__(self, base: str, library: str, stopwatch: Stopwatch, clients: ExitStack) -> None:
        self._base = base
        self._library = library
        self._stopwatch = stopwatch
        self._costs: dict[str, list[Cost]] = {}
        self._citizen = clients.enter_context(closing(sign_in_to_api(base, "citizen")))
        self._officer = clients.enter_context(closing(sign_in_on_web(base, "officer")))
        self._proposer = clients.enter_context(closing(sign_in_on_web(base, "officer6")))
        self._reviewer = clients.enter_context(closing(sign_in_on_web(base, "reviewer")))
        self._signer = clients.enter_context(closing(sign_in_on_web(base, "signer")))
        self._supervisor = clients.enter_context(closing(sign_in_on_web(base, "supervisor")))
        self._officers_api = clients.enter_context(closing(sign_in_to_api(base, "officer")))

    def measure(self) -> dict[str, Cost]:
        for _ in range(ROUNDS):
            self._decide_case()
            self._act_on_proposal("sign a decision", self._signer, self._pass_proposal(), "sign")
            self._sign_in()
            self._publish_bulletin()
            self._report_case()
        self._fill_signers_page()
        self._sign_several()
        self._fill_signers_page()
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

    def _sign_in(self) -> None:
        with open_browser(self._base) as browser:
            step = self._time("sign in: begin", partial(browser.get, "/login/start"))
            while step.next_request is not None:
                step = self._time(f"sign in: {step.next_request.url.path}", partial(browser.send, step.next_request))
            credentials = {"username": "citizen2", "password": PASSWORD}
            step = self._time(CHECK_PASSWORD, partial(browser.post, step.url, data=credentials))
            while step.next_request is not None:
                name = f"sign in: then {step.next_request.url.path}"
                step = self._time(name, partial(browser.send, step.next_request))

    def _publish_bulletin(self) -> None:
        form = Page(self._officer.get("/department/bulletins/new")).form("/edit")
        typed = {"kind": ["policy"], "title-zh-Hans": ["公交免费"], "text-zh-Hans": ["五月起，凭卡免费乘车。" * 50]}
        saved = self._time("save a bulletin", partial(self._officer.post, form.action, data=form.values | typed))
        url = saved.headers["Location"]
        for person, action in ((self._officer, "submit"), (self._supervisor, "approve")):
            form = Page(person.get(url)).form(url)
            self._time(f"{action} a bulletin", partial(person.post, url, data=form.values | {"action": [action]}))

    def _report_case(self) -> None:
        client = oidc_client.Client(LIBRARY, f"{self._library}/callback", CLIENT_SECRET, f"openid {REPORT_SCOPE}")
        with closing(oidc_client.sign_in(self._base, client, "citizen2", PASSWORD)) as site:
            sub = site.get("/oauth/userinfo").raise_for_status().json()["sub"]
            site.fetch_token(grant_type="client_credentials", scope=REPORT_SCOPE)
            url = f"/api/v1/external-cases/{uuid.uuid4()}"
            steps = [{"status": "submitted", "at": datetime.now(UTC).isoformat()}]
            case = {"item": library_card.ITEM, "sub": sub, "version": 1, "url": f"{self._library}/", "steps": steps}
            self._time("report a new case", partial(site.put, url, json=case))
            steps.append({"status": "closed", "decision": "approved", "at": datetime.now(UTC).isoformat()})
            self._time("report a case's end", partial(site.put, url, json=case | {"version": 2}))

    def _fill_signers_page(self) -> None:
        for _ in range(MAX_SIGNED_AT_ONCE):
            self._pass_proposal()

    def _sign_several(self) -> None:
        form = Page(self._signer.get("/work/signing")).form("/work/signing")
        ticks = {"proposal": form.fields["proposal"]}
        signed = self._time(SIGN_SEVERAL, partial(self._signer.post, form.action, data=form.values | ticks))
        if signed.headers["Location"].count("signed=") != MAX_SIGNED_AT_ONCE:
            raise RuntimeError("not every decision was signed")

    def _pass_proposal(self) -> str:
        """Return the number of a new case that waits for its signature."""
        # An application for somebody else gets a warning, and cannot be signed among several.
        name = self._citizen.get("/oauth/userinfo").raise_for_status().json()["name"]
        form = {"full_name": name, "id_number": PARTICULARS["citizen"].id_number, "trees": str(uuid.uuid4())}
        application = {"item": signing.ITEM, "form": self._fill_form(signing.ITEM) | form}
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
