"""The router of the provider: lists the endpoints that clients call directly, and dispatches each request to the right
one."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from authlib.oauth2 import OAuth2Error

from services.identity.oauth.clients.rate_limits import LIMITED
from services.identity.oauth.endpoints import client_registration, device_authorization, discovery, pushed_requests
from services.identity.oauth.http import HttpRequest, HttpResponse, http_response
from services.identity.oauth.server import Provider

JSON = ("Content-Type", "application/json")
CACHED = ("Cache-Control", "public, max-age=300")


@dataclass(frozen=True, slots=True)
class Endpoint:
    """An endpoint of the provider that clients call directly. `path` is its path on the gateway, and `name` is its name
    in the discovery document."""

    methods: tuple[str, ...]
    handle: Callable[[Provider, HttpRequest], HttpResponse]
    path: str
    name: str


def _token(provider: Provider, request: HttpRequest) -> HttpResponse:
    return provider.create_token_response(request)


def _revoke(provider: Provider, request: HttpRequest) -> HttpResponse:
    return provider.create_endpoint_response("revocation", request)


def _introspect(provider: Provider, request: HttpRequest) -> HttpResponse:
    return provider.create_endpoint_response("introspection", request)


def _userinfo(provider: Provider, request: HttpRequest) -> HttpResponse:
    return provider.create_endpoint_response("userinfo", request)


def _jwks(provider: Provider, request: HttpRequest) -> HttpResponse:
    return http_response(200, {"keys": list(provider.issuer.keys.public)}, [JSON, CACHED])


def _configuration(provider: Provider, request: HttpRequest) -> HttpResponse:
    paths = {endpoint.name: endpoint.path for endpoint in ENDPOINTS.values()}
    return http_response(200, discovery.configuration(provider.issuer.url, paths), [JSON, CACHED])


ENDPOINTS = {
    "token": Endpoint(("POST",), _token, "/oauth/token", "token_endpoint"),
    "revoke": Endpoint(("POST",), _revoke, "/oauth/revoke", "revocation_endpoint"),
    "par": Endpoint(("POST",), pushed_requests.push, "/oauth/par", "pushed_authorization_request_endpoint"),
    "device_authorization": Endpoint(
        ("POST",), device_authorization.authorize_device, device_authorization.PATH, "device_authorization_endpoint"
    ),
    "introspect": Endpoint(("POST",), _introspect, "/oauth/introspect", "introspection_endpoint"),
    "register": Endpoint(("POST",), client_registration.register, client_registration.PATH, "registration_endpoint"),
    "userinfo": Endpoint(("GET", "POST"), _userinfo, "/oauth/userinfo", "userinfo_endpoint"),
    "jwks": Endpoint(("GET", "HEAD"), _jwks, "/oauth/jwks", "jwks_uri"),
}
"""The endpoints that the discovery document lists. The gateway calls them by these keys."""

UNLISTED = {
    "configuration": Endpoint(("GET", "HEAD"), _configuration, "/.well-known/openid-configuration", "-"),
    "registration": Endpoint(
        ("GET", "PUT", "DELETE"), client_registration.manage, f"{client_registration.PATH}/-", "-"
    ),
}
"""Endpoints that are not in the discovery document. Clients know their URLs from the standard, or from their own
registration."""


def dispatch(provider: Provider, endpoint: str, request: HttpRequest) -> HttpResponse:
    called = (ENDPOINTS | UNLISTED)[endpoint]
    if request.method not in called.methods:
        return http_response(405, "", [("Allow", ", ".join(called.methods))])
    limits = provider.limits if endpoint in LIMITED else None
    try:
        if limits is not None:
            limits.require_ip()
        response = called.handle(provider, request)
    except OAuth2Error as error:
        # Authlib does not handle errors that are raised before it knows which grant or endpoint is called
        response = provider.handle_error_response(request, error)
    if limits is not None:
        limits.count_response(response)
    return response
