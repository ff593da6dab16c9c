"""Calls the API and checks the responses against the OpenAPI document."""

from __future__ import annotations

import json
from typing import Any

import httpx2

from chassis.db.database import Database
from chassis.runtime.service import ANONYMOUS
from gateway.rpc.calls import Call
from services.cases.service import CasesService
from services.cases.settings import CasesSettings
from tests.support.checks.openapi_conformance import Description
from tests.support.factories.case_actions import ANY_VERSION, Members, complete_action
from tests.support.factories.encryption_keys import KEY
from tests.support.factories.sample_files import PDF
from tests.support.gateway.api import describe
from tests.support.gateway.fakes import FakeRpc, GatewayClient, bearer


def api_document() -> dict[str, Any]:
    """Return the API's description. It takes long to write, and is the same for every gateway with these settings."""
    return describe()


class Calls(FakeRpc):
    """Handles the gateway's calls. For `cases` it uses the service's own code, and for all other services the responses
    that the test has set."""

    def __init__(self, database: Database, **answers: Any) -> None:
        super().__init__({f"identity.{name}": response for name, response in answers.items()})
        process = {"environment": "local", "base_url": "http://127.0.0.1:8000", "rpc_secret": KEY}
        broker = {"AMQP_URI": "amqp://nobody@127.0.0.1:1//"}
        self._own = {
            "database": database,
            "settings": CasesSettings(cases_key=KEY, webhook_key=KEY, **process, **broker),
        }

    async def send(self, call: Call) -> Any:
        if call.service != "cases":
            return await super().send(call)
        entrypoints = CasesService()
        for attribute, value in (self._own | {"actor": call.actor or ANONYMOUS}).items():
            setattr(entrypoints, attribute, value)
        # as JSON, because the values cross the broker
        return json.loads(json.dumps(getattr(entrypoints, call.method)(*call.args, **call.kwargs)))


class Person:
    """A caller of the API with an access token. Every response that they get is compared with the API's description."""

    def __init__(self, client: GatewayClient, description: Description, **claims: Any) -> None:
        self._gateway = client
        self._description = description
        self._token = bearer(**claims)

    def send(self, method: str, path: str, headers: dict[str, str] | None = None, **sent: Any) -> httpx2.Response:
        response = self._gateway.request(method, f"/api/v1{path}", headers=self._token | (headers or {}), **sent)
        self._description.require_described(response)
        return response

    def ask(self, method: str, path: str, headers: dict[str, str] | None = None, **sent: Any) -> Any:
        return self.send(method, path, headers, **sent).raise_for_status().json()

    def get(self, path: str) -> Any:
        return self.ask("GET", path)

    def post(self, path: str, **body: Any) -> Any:
        return self.ask("POST", path, json=body)

    def act(self, number: str, action: str, **more: Any) -> Any:
        def send(members: Members) -> httpx2.Response:
            return self.send("POST", f"/cases/{number}/actions", ANY_VERSION, json={"action": action, **members})

        return complete_action(number, {"note": "so", **more}, send, self.get).raise_for_status().json()

    def hand_in(self, path: str, document: str) -> Any:
        return self.ask("POST", f"{path}/documents?document={document}", files={"file": ("a.pdf", PDF)})
