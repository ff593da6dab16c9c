"""Authentication of the API's callers (OAuth bearer and DPoP tokens, scopes), and the FastAPI dependencies that give
routes what they need from the application."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Depends, Request, Security
from fastapi.security import OAuth2AuthorizationCodeBearer, SecurityScopes

from gateway.auth.tokens import ClientNotKnown, InsufficientScope, TokenRefused
from gateway.files.service import Files
from gateway.http.head_requests import is_head
from gateway.http.webhook_url_check import WebhookUrlChecker
from gateway.rpc.catalogue_cache import Items
from gateway.rpc.client import Rpc
from gateway.web import action_metrics
from gateway.web.state import get_state
from onehall.contracts.actors import (
    ARCHIVE_SCOPE,
    FILE_SCOPE,
    RECORDS_SCOPE,
    REPORT_SCOPE,
    TICKETS_SCOPE,
    WORK_SCOPE,
    Actor,
)
from onehall.contracts.evidence import ANSWER_SCOPE

SCOPES = {
    "cases": "File and follow cases, rate them, read the inbox",
    RECORDS_SCOPE: "Look up the person's own records, and issue proofs (granted by an operator, with consent)",
    WORK_SCOPE: "Work on the cases that are assigned to the program (case systems of departments)",
    ARCHIVE_SCOPE: "Download the files of ended cases (archive systems of departments)",
    REPORT_SCOPE: "Report cases to the history of people who have consented (sites of departments)",
    FILE_SCOPE: "File cases for people whom the organisation has identified (programs of partners with an agreement)",
    "events": "Subscribe to the events of cases (programs of departments and of organisations with an agreement)",
    ANSWER_SCOPE: "Answer requests for evidence (programs of organisations with an agreement)",
    TICKETS_SCOPE: "Issue and report the tickets of a hall (queue machines)",
    "codes": "Read one-time codes that wait to be sent (programs of the platform only)",
    "contacts": "Read how accounts are reached (programs of the platform only)",
}

_SCHEME: dict[str, Any] = {
    "authorizationUrl": "/oauth/authorize",
    "tokenUrl": "/oauth/token",
    "scopes": SCOPES,
    "scheme_name": "oauth2",
    "auto_error": False,
}
Documented = Annotated[str | None, Depends(OAuth2AuthorizationCodeBearer(**_SCHEME))]
"""Makes the OpenAPI document say that an operation needs a token. `_actor_of` reads the header itself."""


class _ScopedActor(OAuth2AuthorizationCodeBearer):
    async def __call__(self, request: Request, scopes: SecurityScopes) -> Actor:  # type: ignore[override]
        """Return the actor (who is calling) that the request's access token names. Raise `InsufficientScope` if the
        token lacks a scope that the route needs."""
        actor = await _actor_of(request)
        for scope in scopes.scopes:
            if not actor.has_scope(scope):
                raise InsufficientScope(scope)
        return actor


get_actor = _ScopedActor(**_SCHEME)


async def get_subscriber(request: Request, _: Documented) -> Actor:
    """Return the actor if they may manage a department's subscriptions: a client with the scope `events`, or an officer
    with the scope `cases`. Raise `InsufficientScope` for anybody else."""
    actor = await _actor_of(request)
    if not (actor.has_scope("events") or (actor.has_role("officer") and actor.has_scope("cases"))):
        raise InsufficientScope("events")
    return actor


async def get_archivist(request: Request, _: Documented) -> Actor:
    """Return an archive's system, or an officer with the scope `cases`. Raise `InsufficientScope` for anybody else."""
    actor = await _actor_of(request)
    if not (actor.has_scope(ARCHIVE_SCOPE) or (actor.has_role("officer") and actor.has_scope("cases"))):
        raise InsufficientScope(ARCHIVE_SCOPE)
    return actor


async def get_record_reader(request: Request, _: Documented) -> Actor:
    """Return the actor if their client has the scope `records`, or is one of the platform's four channels."""
    actor = await _actor_of(request)
    if not (actor.has_scope(RECORDS_SCOPE) or (actor.is_page and actor.has_scope("cases"))):
        raise InsufficientScope(RECORDS_SCOPE)
    return actor


async def get_source(request: Request, _: Documented) -> Actor:
    """Return the actor if they may answer requests for evidence: a department's client or officer, or the client of
    another organisation, which has a scope of its own for this. Raise `InsufficientScope` for anybody else."""
    actor = await _actor_of(request)
    if not (actor.has_scope(ANSWER_SCOPE) or actor.has_scope("cases")):
        raise InsufficientScope(ANSWER_SCOPE)
    return actor


async def _actor_of(request: Request) -> Actor:
    scheme, _, token = request.headers.get("authorization", "").partition(" ")
    actor = await _authenticate(request, scheme.lower(), token.strip())
    request.state.channel = action_metrics.channel_of_caller(actor)
    tokens = get_state(request).tokens
    if await tokens.access_changes.catch_up_for(actor, request.method):
        await tokens.require_valid(token.strip())
    return actor


async def _authenticate(request: Request, scheme: str, token: str) -> Actor:
    tokens = get_state(request).tokens
    if scheme == "bearer" and token:
        return await tokens.actor_of(token)
    if scheme == "dpop":
        # RFC 9449, section 4.3: "There is not more than one DPoP HTTP request header field". If there are two, the
        # joined text is not a valid proof
        proof = ",".join(request.headers.getlist("dpop"))
        url = get_state(request).settings.base_url + request.url.path
        method = "HEAD" if is_head() else request.method
        return await tokens.actor_of_proved(token, proof, method, url)
    raise TokenRefused


CasesActor = Annotated[Actor, Security(get_actor, scopes=["cases"])]


async def require_known_client(actor: CasesActor) -> Actor:
    """Return the actor. Raise `ClientNotKnown` if the request comes from a client that has registered itself."""
    if actor.is_of_stranger:
        raise ClientNotKnown
    return actor


async def get_rpc(request: Request) -> Rpc:
    return get_state(request).rpc


async def get_items(request: Request) -> Items:
    return get_state(request).items


async def get_files(request: Request) -> Files:
    return get_state(request).files


async def get_endpoints(request: Request) -> WebhookUrlChecker:
    return get_state(request).endpoints


ActorOfKnownClient = Annotated[Actor, Depends(require_known_client)]
CodesActor = Annotated[Actor, Security(get_actor, scopes=["codes"])]
RecordsActor = Annotated[Actor, Security(get_record_reader, scopes=[RECORDS_SCOPE])]
ContactsActor = Annotated[Actor, Security(get_actor, scopes=["contacts"])]
Services = Annotated[Rpc, Depends(get_rpc)]
WebhookEndpoints = Annotated[WebhookUrlChecker, Depends(get_endpoints)]
FileService = Annotated[Files, Depends(get_files)]
Catalogue = Annotated[Items, Depends(get_items)]
