"""What the gateway's tests use: an RPC object with canned responses, settings, and a signer of access tokens."""

from __future__ import annotations

import asyncio
import inspect
import json
import os
import time
from dataclasses import replace
from functools import cache
from importlib import import_module
from typing import Any

import httpx2
from fastapi import FastAPI
from joserfc import jwt
from joserfc.jwk import ECKey, KeySet

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import CaseDetail, CaseRow, HistoryEntry
from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.evidence import CaseEvidence
from chassis.domain.responses.offices import Office
from chassis.domain.responses.result_drafts import ResultDraft
from chassis.domain.responses.result_paper import CollectionPlace
from chassis.domain.responses.worklist import WorkRow
from chassis.webhooks.ssrf_guard import HostNotFound
from gateway.http.head_requests import require_read_only
from gateway.http.webhook_url_check import WebhookUrlChecker
from gateway.pages.platform.monitoring.poller import Poller
from gateway.rpc.calls import Call, Calls
from gateway.server.app import create_app
from gateway.settings import GatewaySettings
from gateway.web.state import GatewayState
from onehall.contracts.actors import Actor
from onehall.contracts.files import MAX_BYTES
from tests.support.factories.encryption_keys import FILES_KEY

BASE = "http://127.0.0.1:8000"
KEY = ECKey.generate_key("P-256", {"kid": "one", "use": "sig", "alg": "ES256"})
OTHER_KEY = ECKey.generate_key("P-256", {"kid": "other", "use": "sig", "alg": "ES256"})

NAME = {"zh-Hans": "居住证申领", "zh-Hant": "居住證申領", "en": "Residence permit"}

ITEM = {
    "code": "residence-permit",
    "name": NAME,
    "kind": "public-service",
    "department": "civil-affairs",
    "region": "511602",
    "summary": NAME,
    "promised_days": 10,
    "day_unit": "calendar",
    "fee": {"amount": "0", "text": {"zh-Hans": "免费", "zh-Hant": "免費", "en": "Free"}},
    "legal_basis": NAME,
    "documents": [{"code": "register-entry", "name": NAME, "required": False, "source": "department"}],
    "form": {
        "type": "object",
        "required": ["full_name", "ground"],
        "properties": {
            "full_name": {"x-title": {"zh-Hans": "姓名", "zh-Hant": "姓名", "en": "Full name"}, "type": "string"},
            "ground": {
                "x-title": {"zh-Hans": "事由", "zh-Hant": "事由", "en": "Ground"},
                "x-labels": {"home": {"zh-Hans": "住所", "zh-Hant": "住所", "en": "A home"}},
                "type": "string",
                "enum": ["home", "study"],
            },
            "people": {"x-title": {"zh-Hans": "人数", "zh-Hant": "人數", "en": "People"}, "type": "integer"},
            "alone": {"x-title": {"zh-Hans": "独居", "zh-Hant": "獨居", "en": "Alone"}, "type": "boolean"},
            "since": {
                "x-title": {"zh-Hans": "日期", "zh-Hant": "日期", "en": "Since"},
                "type": "string",
                "format": "date",
            },
        },
    },
    "layout": [{"title": NAME, "fields": ["full_name", "ground", "people", "alone", "since"]}],
    "example": {"full_name": "张三", "ground": "home"},
}


class SampleCase(CaseDetail, CaseRow, WorkRow):
    """Tests use one sample as a case, and as a row of a list."""


CASE: SampleCase = {
    "number": "OH-1",
    "item": "residence-permit",
    "item_name": NAME,
    "item_version": 1,
    "department": "civil-affairs",
    "region": "511602",
    "kind": "public-service",
    "applicant": "sub-9",
    "status": "submitted",
    "decision": None,
    "channel": "web",
    "submitted_at": "2026-11-01T02:03:04+00:00",
    "updated_at": "2026-11-01T02:03:04+00:00",
    "sequence": 1,
    "step": None,
    "handled_by": "civil-affairs",
    "answer_by": None,
    "delivered_by": None,
    "due": {"state": "none", "on": None, "statutory_on": None, "days_left": None, "is_tentative": False},
    "joint": None,
    "joint_case": None,
    "filed_hall": None,
    "papers": None,
    "appointment_on": None,
    "tasks": [],
    "form": {"full_name": "张三", "ground": "home"},
}

HISTORY: list[HistoryEntry] = [
    {
        "sequence": 1,
        "at": "2026-11-01T02:03:04+00:00",
        "event": "case.submitted",
        "channel": "web",
        "actor": "citizen",
        "note": None,
    }
]

EVIDENCE: CaseEvidence = {
    "id": None,
    "document": "permit",
    "paper": "permit-card",
    "source_kind": "department",
    "source": "civil-affairs",
    "source_name": None,
    "status": "wanted",
    "may": ["consent"],
    "consented_at": None,
    "asked_at": None,
    "due_at": None,
    "answered_at": None,
    "valid_until": None,
    "origin": None,
    "reason": None,
    "fields": {},
    "labels": {},
    "is_lost": False,
    "is_taken_back": False,
    "also_for": [],
    "check": {"fields": [], "differs": False, "reason": None},
}
EMPTY_START: dict[str, Any] = {"drafts": [], "existing": [], "questions": [], "hindrances": [], "registers": []}
"""The lists in the response to `cases.get_start`."""
SESSION_DEFAULTS: dict[str, Any] = {
    # a test chooses the language of its pages by `Accept-Language`
    "locale": None,
    "language_chosen": True,
    "is_verified": None,
    "large_text": None,
    "username": None,
    "unreachable": None,
    "age": None,
    "family": [],
    "companies": [],
    "expires_at": "2026-11-01T02:03:04+00:00",
}


def documents_of(*asked: dict[str, Any], **more: Any) -> DocumentsView:
    """Return the documents of a draft or case in the form in which `cases` returns them. `asked` are their codes, types
    and files."""
    whole: list[Any] = [{"most": 3, "most_bytes": MAX_BYTES, "legacy_types": [], "files": []} | each for each in asked]
    changes: Any = more
    return {
        "asked": whole,
        "missing": [],
        "may_follow": [],
        "until_acceptance": [],
        "declared": [],
        "declarable": [],
        "seen": [],
        "fetched": [],
        "waived": [],
        "offers": [],
        "may_be_absent": [],
        "absent": {},
        "forms": [],
        **changes,
    }


RESULT_DRAFT: ResultDraft = {
    "digest": "d1",
    "form": "decision",
    "name": NAME,
    "item_name": NAME,
    "department_name": NAME,
    "situation": {},
    "person": None,
    "company_name": None,
    "fields": [{"name": "holder", "title": NAME, "value": "何春生", "format": None, "labels": {}}],
    "annex": [],
    "numbered": [],
    "has_validity": False,
    "valid_from": None,
    "valid_until": None,
    "default_until": None,
    "granted_until": None,
    "granted_rows": {},
    "before": [],
    "editable": [],
    "unstated": [],
    "notes": [],
    "describes_change": False,
    "needs_check": False,
    "asks": {"granted_line": "open", "payment": "folded", "concerned": "folded", "valid_until": "folded"},
    "proposed": {"granted_line": None, "payment": None, "concerned": None, "valid_until": None},
    "has_unnamed_grants": False,
    "lacks_account": False,
    "account": None,
    "public_holder": ["何**"],
    "public_titles": [],
}
OFFICE: Office = {
    "department": "civil-affairs",
    "region": "511602",
    "name": {"zh-Hans": "民政局", "zh-Hant": "民政局", "en": "Civil Affairs Bureau"},
}
PLACE: CollectionPlace = {
    "hall": "here",
    "name": {"zh-Hans": "东区大厅", "en": "East hall"},
    "address": {"zh-Hans": "大街1号", "en": "1 Main Street"},
    "hours": {"zh-Hans": "仅周一", "en": "Mondays only"},
    "phone": "0826-5550100",
}
FILE: CaseFile = {
    "result_draft": RESULT_DRAFT,
    "case": CASE,
    "history": HISTORY,
    "item": ITEM,
    "documents": documents_of(),
    "waivers": {},
    "result": None,
    "actions": ["withdraw"],
    "joint": None,
    "crossing": None,
    "offices": {"competent": OFFICE, "helping": None},
    "evidence": [],
    "choices": {},
    "notes": [],
    "assigned": None,
    "assigned_name": None,
    "repeats": [],
    "differs_from_account": [],
    "unanswered": [],
    "decisions": [],
    "contacts": {"office": {"address": None, "phone": None, "hours": None}, "halls": []},
}

CLOSING = HISTORY[0] | {"sequence": 4, "event": "case.closed", "hall": None}
UNRATED = CLOSING | {
    "reasons": {"1": ["too-slow"], "5": ["quick"]},
    "is_rated": False,
    "may_change": False,
    "rating": None,
}
RATING = {"score": 4, "comment": "好", "reasons": ["quick"], "about": "service", "window": None, "is_anonymous": False}
RATED = UNRATED | {"is_rated": True, "rating": RATING}
SHOWN = {"number": "OH-1", "item_name": NAME, "applicant": "sub-1", "encounters": [CLOSING]}
"""The response of `cases` about a closed case. The applicant can rate how the case was closed."""


def listed(*encounters: dict[str, Any]) -> dict[str, Any]:
    return {"items": list(encounters), "next": None}


@cache
def parameters_of(name: str) -> inspect.Signature:
    """Return the parameters of a method that the gateway may call. The services are loaded here, and not with this
    module: the process that decodes pictures imports it too, and has little memory."""
    from chassis.runtime.rpc import Rpc

    service, method = name.split(".")
    entrypoints = getattr(import_module(f"services.{service}.service"), f"{service.title()}Service")
    marked = getattr(entrypoints, method)
    assert any(isinstance(each, Rpc) for each in marked.nameko_entrypoints), f"{name} is not marked with @rpc"
    return inspect.signature(marked)


class FakeRpc(Calls):
    """A fake of the client for the internal services, and records every call. `answers` maps each `service.method` to a
    value, an error to raise, or a function that returns the response. A call that the service's own method would refuse
    is a `TypeError`."""

    def __init__(self, answers: dict[str, Any] | None = None) -> None:
        super().__init__(lambda call: self.send(call))
        self.answers: dict[str, Any] = DEFAULTS | {"cases.get_start": self._start} | (answers or {})
        self.calls: list[tuple[str, tuple[Any, ...], Actor | None]] = []
        self.reachable = True

    async def send(self, call: Call) -> Any:
        parameters_of(call.name).bind(None, *call.args, **call.kwargs)
        # for a service, an argument that is `None` or `False` is the same as one that is not given
        named = dict(call.kwargs)
        named |= named.pop("options", {})
        given = {argument: value for argument, value in named.items() if value not in (None, False)}
        args = (*call.args, given) if given else call.args
        require_read_only(call.method, args)
        # the gateway polls this in the background, so it is no call of a request
        if call.name != "identity.list_access_changes":
            self.calls.append((call.name, args, call.actor))
        response = self.answers[call.name]
        if isinstance(response, Exception):
            raise response
        return response(*args) if callable(response) else response

    def _start(self, *_: Any) -> dict[str, Any]:
        """Return the response to `cases.get_start` if a test gives no other: the person can apply at once."""
        item = self.answers["cases.get_item"]
        if isinstance(item, Exception):
            raise item
        drafts = self.answers["cases.list_drafts"]["items"]
        known: dict[str, Any] = {"answers": {}, "sources": {}}
        return EMPTY_START | {"item": item, "drafts": drafts, "known": known}

    async def can_reach_services(self) -> bool:
        return self.reachable

    def of(self, name: str) -> list[tuple[Any, ...]]:
        """Return the arguments of every call of the method `name`. Arguments that are given by name come last, in one
        dictionary with the options of a filing."""
        return [args for called, args, _ in self.calls if called == name]


def answer_jwks(*_: Any) -> dict[str, Any]:
    document = KeySet([KEY]).as_dict(private=False)
    return {"status": 200, "headers": [["Content-Type", "application/json"]], "body": json.dumps(document)}


ID_NUMBER = "11010519491231002X"
NO_CASES: dict[str, Any] = {"items": [], "has_more": False}
ACCOUNT = {"name": "张三", "is_name_confirmed": True, "documents": [["id_number", ID_NUMBER]]}
"""The response of `identity.get_known_facts` about a person."""
DEFAULTS: dict[str, Any] = {
    "identity.list_findings": {"findings": [], "logins_added_at": {}, "posts": [], "can_verify_online": False},
    "cases.list_findings": {"findings": []},
    "notify.list_findings": {"findings": []},
    "rating.list_findings": {"findings": [], "has_places_file": False},
    "identity.list_mandates": {"received": [], "given": []},
    "identity.get_staff_names": {},
    "cases.get_city": None,
    "cases.list_page_jobs": [],
    "cases.get_case_row_count": 0,
    "identity.list_access_changes": {"keys": [], "cursor": "1/1:1:", "after": None},
    "cases.get_guide": {"life_events": [], "themes": [], "popular": [], "total": 0},
    "cases.get_offered_at": {"popular": [], "themes": [], "total": 0},
    "cases.get_overview": {"waiting": [], "under_way": NO_CASES, "offers": []},
    "cases.list_by_state": {"waiting": [], "under_way": NO_CASES, "done": NO_CASES},
    "identity.answer_protocol": answer_jwks,
    "identity.get_id_number": ID_NUMBER,
    "identity.get_known_facts": {},
    "identity.get_security": {"has_password": True},
    "cases.list_external_cases": {"items": [], "next": None},
    "cases.list_drafts": {"items": [], "next": None},
    "cases.list_earlier_files": {},
    "cases.list_declined_offers": [],
    "cases.get_own_tickets": [],
    "cases.get_offers": {"may_see": True, "offers": []},
    "cases.get_own_offers": [],
    "cases.list_own_objections": [],
    "cases.list_own_proofs": None,
    "cases.list_own_external_cases": {"items": [], "next": None},
    "cases.get_own_reminders": [],
    "cases.list_own_evidence": {"items": [], "next": None},
    "cases.list_certificates": {"items": [], "next": None},
    "cases.get_answer_choices": {"texts": [], "departments": []},
    "rating.count_bursts": 0,
    "rating.list_written": {"items": [], "next": None},
    "notify.get_unread": 0,
    "notify.mark_cases_read": 0,
}
"""The services' responses to calls that pages make in addition to those that a test is about. The keys are the names of
the methods."""


def make_settings(**changes: Any) -> GatewaySettings:
    """Return the settings of a gateway. Reading them takes longer than a request, so the same ones are read once."""
    return _read_settings(tuple(each for each in os.environ.items() if each[0].startswith("ONEHALL_")), **changes)


@cache
def _read_settings(_: tuple[tuple[str, str], ...], **changes: Any) -> GatewaySettings:
    values = {
        "environment": "local",
        "base_url": BASE,
        "AMQP_URI": "amqp://nobody@127.0.0.1:1//",
        "rpc_secret": "shared-by-the-door-and-the-services",
        "identity_url": "http://127.0.0.1:11",
        "cases_url": "http://127.0.0.1:12",
        "notify_url": "http://127.0.0.1:13",
        "rating_url": "http://127.0.0.1:14",
        "cookie_key": "A" * 43,
        "files_url": "memory://files",
        "files_key": FILES_KEY,
        "clamd": "127.0.0.1:1",
        **changes,
    }
    return GatewaySettings(**values)


def page_routes(app: FastAPI, *methods: str) -> list[tuple[str, str]]:
    """Return all routes of the application except those of the API. Each route is a method and a path with the names of
    its parameters."""
    return [
        (method, route.path)
        for route in app.state.gateway.route_index.routes
        for method in sorted(route.methods)
        if method in methods and not route.path.startswith("/api/")
    ]


class GatewayClient:
    """An HTTP client for the gateway's application. It keeps cookies as a browser does, and does not follow
    redirects."""

    def __init__(self, app: FastAPI, base_url: str) -> None:
        self.app = app
        self.base_url = base_url
        self.cookies = httpx2.Cookies()

    @property
    def state(self) -> GatewayState:
        state: GatewayState = self.app.state.gateway
        return state

    def replace_state(self, **fakes: Any) -> None:
        self.app.state.gateway = replace(self.state, **fakes)

    def request(self, method: str, url: str, **options: Any) -> httpx2.Response:
        return asyncio.run(self._request(method, url, options))

    async def _request(self, method: str, url: str, options: dict[str, Any]) -> httpx2.Response:
        transport = httpx2.ASGITransport(app=self.app)
        async with httpx2.AsyncClient(transport=transport, base_url=self.base_url, cookies=self.cookies) as client:
            response = await client.request(method, url, **options)
            self.cookies = client.cookies
            return response

    def get(self, url: str, **options: Any) -> httpx2.Response:
        return self.request("GET", url, **options)

    def post(self, url: str, **options: Any) -> httpx2.Response:
        return self.request("POST", url, **options)


def make_gateway_client(rpc: FakeRpc, **settings: Any) -> GatewayClient:
    made = make_settings(**settings)
    client = GatewayClient(create_app(made, rpc), made.base_url)  # type: ignore[arg-type]
    client.replace_state(
        endpoints=WebhookUrlChecker(resolve, made.webhook_networks, plain_at_loopback=not made.is_production),
        push_services=WebhookUrlChecker(resolve, ()),
        # it must not find a platform that runs beside the tests
        poller=Poller(rpc, None, poll_processes=list),
    )
    return client


async def resolve(host: str, _: int) -> list[str]:
    """A fake DNS resolver. `nowhere.example` does not exist, `inside.example` has a private address, and every other
    host has a public one."""
    if host == "nowhere.example":
        raise HostNotFound(host)
    return ["10.0.0.1"] if host == "inside.example" else ["192.0.1.1"]


def make_token(key: ECKey = KEY, header: dict[str, Any] | None = None, **claims: Any) -> str:
    now = int(time.time())
    content = {
        "iss": BASE,
        "sub": "sub-1",
        "aud": "urn:onehall:api",
        "client_id": "app",
        "scope": "openid cases",
        "channel": "app",
        "roles": [],
        "department": None,
        "iat": now,
        "exp": now + 86_400,
        "jti": "1",
        **claims,
    }
    return jwt.encode({"alg": "ES256", "typ": "at+jwt", "kid": key.kid, **(header or {})}, content, key)


def bearer(**claims: Any) -> dict[str, str]:
    return {"Authorization": f"Bearer {make_token(**claims)}"}


def web_session(**claims: Any) -> dict[str, Any]:
    """Return the response of `identity` about a session of the web channel. `claims` are for the access token of the
    session."""
    return SESSION_DEFAULTS | {
        "client": "web",
        "access_token": make_token(client_id="web", channel="web", **claims),
        "subject": "sub-1",
        "name": "张三",
        "roles": claims.get("roles", []),
        "department": None,
    }
