"""The city library: a small website at which people sign in with their OneHall account, and sign out at both.

It imports nothing of OneHall, so you can copy it (docs/integrate/sign-in.md). It keeps its sessions in memory.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from html import escape
from secrets import token_urlsafe
from typing import Any
from urllib.parse import urlencode, urlsplit

import requests
from authlib.integrations.requests_client import OAuth2Session, OAuthError
from joserfc import jwt
from joserfc.errors import JoseError
from joserfc.jwk import KeySet
from werkzeug import Request, Response, run_simple
from werkzeug.utils import redirect

LOGOUT_EVENT = "http://schemas.openid.net/event/backchannel-logout"
PAGE = """<!doctype html><html lang="{language}"><meta charset="utf-8">
<meta name="viewport" content="width=device-width"><title>{title}</title><style>
body {{ font: 1.125rem/1.6 system-ui, sans-serif; margin: 0; padding: 12vh 1rem; background: #f4efe4; color: #2b2118 }}
main {{ max-width: 28rem; margin: auto; padding: 1rem 2rem; background: #fff; border-top: 6px solid #7a3e1d }}
button {{ font: inherit; padding: .6rem 1.2rem; border: 0; background: #7a3e1d; color: #fff; cursor: pointer }}
</style><main><h1>{title}</h1><p>{text}</p>
<form method="post" action="/{action}"><button>{button}</button></form>
<p><a href="{issuer}/">{back}</a></p></main></html>"""
WORDS = {
    "language": ("zh-Hans", "en"),
    "title": ("市图书馆", "City library"),
    "back": ("返回政务服务网", "Back to OneHall"),
    "sign-in": ("登录", "Sign in"),
    "sign-out": ("退出登录", "Sign out"),
    "hello": ("您好，<b>{name}</b>", "Hello, <b>{name}</b>"),
    "stranger": ("您还没有登录。", "You are not signed in."),
    "failed": ("登录未成功。", "The sign-in has failed."),
    "down": ("暂时连不上政务服务网。", "OneHall does not respond."),
}


@dataclass(frozen=True)
class Reader:
    name: str
    sid: str
    id_token: str


class Library:
    def __init__(self, url: str, issuer: str, client_id: str, secret: str) -> None:
        self.url, self.issuer, self.client_id, self.secret = url, issuer, client_id, secret
        self.readers: dict[str, Reader] = {}

    def respond(self, request: Request) -> Response:
        routes = {
            ("GET", "/"): self.show_home,
            ("POST", "/sign-in"): self.sign_in,
            ("GET", "/callback"): self.finish_sign_in,
            ("POST", "/sign-out"): self.sign_out,
            ("POST", "/backchannel-logout"): self.on_logout,
        }
        route = routes.get((request.method, request.path))
        try:
            return route(request) if route else Response("Not found", 404)
        except requests.RequestException:
            return self.render(request, "down", status=502)
        except OAuthError, JoseError, ValueError:
            return self.render(request, "failed", status=400)

    def show_home(self, request: Request) -> Response:
        # browsers send a cookie to all ports of a host, so ours have names of their own
        if "lang" in request.args:
            return self.redirect_with_cookie("/", "library_language", request.args["lang"][:2])
        reader = self.readers.get(request.cookies.get("library_session", ""))
        if reader is None:
            return self.render(request, "stranger")
        return self.render(request, "hello", "sign-out", reader.name)

    def sign_in(self, request: Request) -> Response:
        state, verifier, endpoint = token_urlsafe(), token_urlsafe(48), self.discover("authorization_endpoint")
        with self.connect() as client:
            url, _ = client.create_authorization_url(endpoint, state, verifier)
        return self.redirect_with_cookie(url, "library_sign_in", f"{state}.{verifier}")

    def finish_sign_in(self, request: Request) -> Response:
        state, _, verifier = request.cookies.get("library_sign_in", "").partition(".")
        code = request.args.get("code")
        if not (code and state and request.args.get("state") == state and request.args.get("iss") == self.issuer):
            raise ValueError("the person has refused, or this browser has not begun the sign-in")
        with self.connect() as client:
            tokens = client.fetch_token(self.discover("token_endpoint"), code=code, code_verifier=verifier)
            claims = self.verify(tokens["id_token"]).claims
            person = client.get(self.discover("userinfo_endpoint")).json()
        session = token_urlsafe()
        self.readers[session] = Reader(person.get("name", claims["sub"]), claims["sid"], tokens["id_token"])
        return self.redirect_with_cookie("/", "library_session", session)

    def sign_out(self, request: Request) -> Response:
        reader = self.readers.pop(request.cookies.get("library_session", ""), None)
        if reader is None:
            return redirect("/", 303)
        query = urlencode({"id_token_hint": reader.id_token, "post_logout_redirect_uri": f"{self.url}/"})
        return redirect(f"{self.discover('end_session_endpoint')}?{query}", 303)

    def on_logout(self, request: Request) -> Response:
        """OneHall posts here when the person has signed out elsewhere (Back-Channel Logout 1.0)."""
        token = self.verify(request.form.get("logout_token", ""))
        if token.header.get("typ") != "logout+jwt" or LOGOUT_EVENT not in token.claims.get("events", {}):
            raise ValueError("this is no logout token")
        for session, reader in list(self.readers.items()):
            if reader.sid == token.claims["sid"]:
                self.readers.pop(session, None)
        return Response(status=204)

    def connect(self) -> OAuth2Session:
        client = OAuth2Session(
            self.client_id,
            self.secret,
            scope="openid profile",
            redirect_uri=f"{self.url}/callback",
            code_challenge_method="S256",
            default_timeout=10,
        )
        # a proxy cannot reach a platform on this machine
        client.trust_env = urlsplit(self.issuer).hostname not in ("127.0.0.1", "localhost")
        return client

    def fetch_json(self, url: str) -> Any:
        with self.connect() as client:
            response = client.request("GET", url, withhold_token=True)
        response.raise_for_status()
        return response.json()

    def discover(self, name: str) -> str:
        return str(self.fetch_json(f"{self.issuer}/.well-known/openid-configuration")[name])

    def verify(self, text: str) -> jwt.Token:
        # the keys are rotated without notice. A busy site caches them, and fetches them again for an unknown `kid`
        keys = KeySet.import_key_set(self.fetch_json(self.discover("jwks_uri")))
        token = jwt.decode(text, keys, ["RS256", "ES256"])
        jwt.JWTClaimsRegistry(
            leeway=60,
            iss={"essential": True, "value": self.issuer},
            aud={"essential": True, "value": self.client_id},
            exp={"essential": True},
            sid={"essential": True},
        ).validate(token.claims)
        return token

    def redirect_with_cookie(self, url: str, name: str, value: str) -> Response:
        response = redirect(url, 303)
        response.set_cookie(name, value, httponly=True, samesite="Lax", secure=self.url.startswith("https:"))
        return response

    def render(
        self, request: Request, key: str, action: str = "sign-in", name: str = "", status: int = 200
    ) -> Response:
        is_chinese = (request.cookies.get("library_language") or request.accept_languages.best or "zh").startswith("zh")
        words = {word: chinese if is_chinese else english for word, (chinese, english) in WORDS.items()}
        text = words[key].format(name=escape(name))
        page = PAGE.format(text=text, action=action, button=words[action], issuer=escape(self.issuer), **words)
        return Response(page, status, {"Cache-Control": "no-store"}, mimetype="text/html")


if __name__ == "__main__":
    site = os.environ.get("SITE_URL", "http://127.0.0.1:9556")
    library = Library(site, os.environ["ISSUER"], os.environ["CLIENT_ID"], os.environ["CLIENT_SECRET"])
    run_simple("127.0.0.1", urlsplit(site).port or 9556, Request.application(library.respond), threaded=True)
