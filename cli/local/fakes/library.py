"""The city library: a small website at which people sign in with their OneHall account, and sign out at both.
It issues reader's cards, which appear in the histories at OneHall of those who consent.

It imports nothing of OneHall, so you can copy it (docs/integrate/sign-in.md, other-sites.md). It keeps its sessions and
cards in memory.
"""

from __future__ import annotations

import os
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from html import escape
from secrets import token_hex, token_urlsafe
from typing import Any
from urllib.parse import parse_qs, urlencode, urlsplit

import requests
from authlib.integrations.requests_client import OAuth2Session, OAuthError
from joserfc import jwt
from joserfc.errors import JoseError
from joserfc.jwk import KeySet
from werkzeug import Request, Response, run_simple
from werkzeug.utils import redirect

LOGOUT_EVENT = "http://schemas.openid.net/event/backchannel-logout"
SIGN_IN_SCOPE = "openid profile"
REPORT_SCOPE = "cases:report"
ITEM = "reader-card"
PAGE = """<!doctype html><html lang="{language}"><meta charset="utf-8">
<meta name="viewport" content="width=device-width"><title>{title}</title><style>
body {{ font: 1.125rem/1.6 system-ui, sans-serif; margin: 0; padding: 12vh 1rem; background: #f4efe4; color: #2b2118 }}
main {{ max-width: 28rem; margin: auto; padding: 1rem 2rem; background: #fff; border-top: 6px solid #7a3e1d }}
button {{ font: inherit; padding: .6rem 1.2rem; border: 0; background: #7a3e1d; color: #fff; cursor: pointer }}
section {{ margin: 1.5rem 0; padding: 0 1rem 1rem; border: 1px solid #7a3e1d }}
</style><main><h1>{title}</h1><p>{text}</p>{card}{form}
<p><a href="{issuer}/">{back}</a></p></main></html>"""
FORM = """<form method="post" action="/{action}"><button>{button}</button></form>"""
WORDS = {
    "language": ("zh-Hans", "en"),
    "title": ("市图书馆", "City library"),
    "back": ("返回政务服务网", "Back to OneHall"),
    "sign-in": ("登录", "Sign in"),
    "sign-out": ("退出登录", "Sign out"),
    "hello": ("您好，<b>{name}</b>", "Hello, <b>{name}</b>"),
    "stranger": ("您还没有登录。", "You are not signed in."),
    "failed": ("登录未成功。", "The sign-in has failed."),
    "declined": (
        "您没有同意授权。您仍然可以登录并申请，只是申请不会显示在政务服务网上。",
        "You did not allow the access. You can still sign in and apply, but OneHall will not show your applications.",
    ),
    "sign-in-only": ("仅登录", "Only sign in"),
    "card": ("读者证", "Reader's card"),
    "no-card": ("凭读者证可以借阅图书。", "With a card you can borrow books."),
    "applied": (
        "申请 {reference} 已收到。在演示中，请您代替馆员发证。",
        "We have your application {reference}. In the demo, you play the librarian, too.",
    ),
    "issued": ("读者证 {reference} 已发放。", "Your card {reference} has been issued."),
    "apply": ("申请读者证", "Apply for a reader's card"),
    "issue": ("发证", "Issue it"),
    "history": ("在政务服务网查看此申请", "See the application at OneHall"),
    "refused": ("政务服务网未接受本次报送。", "OneHall has refused the report."),
    "down": ("暂时连不上政务服务网。", "OneHall does not respond."),
}


@dataclass(frozen=True)
class Reader:
    name: str
    sid: str
    id_token: str
    sub: str
    has_consented: bool


@dataclass
class Card:
    """An application for a reader's card. `number` is the one under which OneHall shows it."""

    sub: str
    reference: str = field(default_factory=lambda: f"R-{token_hex(4).upper()}")
    applied_at: datetime = field(default_factory=lambda: datetime.now(UTC))
    issued_at: datetime | None = None
    number: str | None = None


class Library:
    def __init__(self, url: str, issuer: str, client_id: str, secret: str) -> None:
        self.url, self.issuer, self.client_id, self.secret = url, issuer, client_id, secret
        self.readers: dict[str, Reader] = {}
        self.cards: dict[str, Card] = {}

    def respond(self, request: Request) -> Response:
        routes: dict[tuple[str, str], Callable[[Request], Response]] = {
            ("GET", "/"): self.show_home,
            ("POST", "/sign-in"): self.sign_in,
            ("POST", "/sign-in-only"): partial(self.sign_in, scope=SIGN_IN_SCOPE),
            ("GET", "/callback"): self.finish_sign_in,
            ("POST", "/apply"): self.apply_for_card,
            ("POST", "/issue"): self.issue_card,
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
            query = urlencode({name: value for name, value in request.args.items() if name != "lang"})
            return self.redirect_with_cookie(f"/?{query}".rstrip("?"), "library_language", request.args["lang"][:2])
        # A link at OneHall asks for a sign-in (OpenID Connect Core, section 4). Our session may be somebody else's.
        if request.args.get("iss") == self.issuer:
            return self.sign_in(request)
        reader = self.find_reader(request)
        if reader is None:
            return self.render(request, "stranger")
        return self.render(request, "hello", "sign-out", reader.name, card=self.describe_card(request, reader))

    def sign_in(self, request: Request, scope: str = f"{SIGN_IN_SCOPE} {REPORT_SCOPE}") -> Response:
        state, verifier, endpoint = token_urlsafe(), token_urlsafe(48), self.discover("authorization_endpoint")
        with self.connect() as client:
            url, _ = client.create_authorization_url(endpoint, state, verifier, scope=scope)
        # Only the card is taken from the target, so that no link can use the library to redirect to another site.
        target = parse_qs(urlsplit(request.args.get("target_link_uri", "")).query)
        reference = target.get("card", [""])[0]
        return self.redirect_with_cookie(url, "library_sign_in", f"{state}.{verifier}.{reference}")

    def finish_sign_in(self, request: Request) -> Response:
        state, verifier, reference = request.cookies.get("library_sign_in", "..").split(".", 2)
        # The reports are optional, so a refusal must not keep anybody from the service.
        if request.args.get("error") == "access_denied":
            return self.render(request, "declined", "sign-in-only")
        code = request.args.get("code")
        if not (code and state and request.args.get("state") == state and request.args.get("iss") == self.issuer):
            raise ValueError("OneHall has sent an error, or this browser has not begun the sign-in")
        with self.connect() as client:
            tokens = client.fetch_token(self.discover("token_endpoint"), code=code, code_verifier=verifier)
            claims = self.verify(tokens["id_token"]).claims
            person = client.get(self.discover("userinfo_endpoint")).json()
        session = token_urlsafe()
        name = person.get("name", claims["sub"])
        has_consented = REPORT_SCOPE in tokens["scope"].split()
        self.readers[session] = Reader(name, claims["sid"], tokens["id_token"], claims["sub"], has_consented)
        path = f"/?card={reference}" if reference in self.cards else "/"
        return self.redirect_with_cookie(path, "library_session", session)

    def apply_for_card(self, request: Request) -> Response:
        reader = self.find_reader(request)
        if reader is None:
            return redirect("/", 303)
        card = self.find_card(request, reader)
        if card is None or card.issued_at is not None:
            card = Card(reader.sub)
            self.cards[card.reference] = card
        return self.report(request, reader, card)

    def issue_card(self, request: Request) -> Response:
        reader = self.find_reader(request)
        card = self.find_card(request, reader) if reader else None
        if reader is None or card is None:
            return redirect("/", 303)
        card.issued_at = card.issued_at or datetime.now(UTC)
        return self.report(request, reader, card)

    def report(self, request: Request, reader: Reader, card: Card) -> Response:
        """Send the whole case with the library's own token. A real site retries in the background until it succeeds."""
        url = f"{self.url}/?card={card.reference}"
        if card.number is None and not reader.has_consented:
            return redirect(url, 303)
        steps = [{"status": "submitted", "at": card.applied_at.isoformat()}]
        if card.issued_at is not None:
            steps.append({"status": "closed", "decision": "approved", "at": card.issued_at.isoformat()})
        case: dict[str, Any] = {"item": ITEM, "sub": card.sub, "version": len(steps), "url": url, "steps": steps}
        with self.connect() as client:
            client.fetch_token(self.discover("token_endpoint"), grant_type="client_credentials", scope=REPORT_SCOPE)
            response = client.put(f"{self.issuer}/api/v1/external-cases/{card.reference}", json=case)
        # The person has removed the case from their history. Their card is still valid.
        if response.status_code == 410:
            card.number = None
            return redirect(url, 303)
        if not response.ok:
            return self.render(request, "refused", status=502)
        card.number = response.json()["number"]
        return redirect(url, 303)

    def find_reader(self, request: Request) -> Reader | None:
        return self.readers.get(request.cookies.get("library_session", ""))

    def find_card(self, request: Request, reader: Reader) -> Card | None:
        """Return the reader's card that the URL names, or else their newest."""
        own = [card for card in list(self.cards.values()) if card.sub == reader.sub]
        for card in own:
            if card.reference == request.args.get("card"):
                return card
        return own[-1] if own else None

    def describe_card(self, request: Request, reader: Reader) -> str:
        words = translate(request)
        card = self.find_card(request, reader)
        text, action = words["no-card"], "apply"
        if card is not None and card.issued_at is None:
            text, action = words["applied"].format(reference=card.reference), "issue"
        elif card is not None:
            text = words["issued"].format(reference=card.reference)
        if card is not None and card.number is not None:
            text += f' <a href="{escape(self.issuer)}/cases/{escape(card.number)}">{words["history"]}</a>'
        form = FORM.format(action=action, button=words[action])
        return f"<section><h2>{words['card']}</h2><p>{text}</p>{form}</section>"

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
        self, request: Request, key: str, action: str = "sign-in", name: str = "", status: int = 200, card: str = ""
    ) -> Response:
        words = translate(request)
        text = words[key].format(name=escape(name))
        form = FORM.format(action=action, button=words[action])
        page = PAGE.format(**words | {"text": text, "card": card, "form": form, "issuer": escape(self.issuer)})
        return Response(page, status, {"Cache-Control": "no-store"}, mimetype="text/html")


def translate(request: Request) -> dict[str, str]:
    is_chinese = (request.cookies.get("library_language") or request.accept_languages.best or "zh").startswith("zh")
    return {word: chinese if is_chinese else english for word, (chinese, english) in WORDS.items()}


if __name__ == "__main__":
    site = os.environ.get("SITE_URL", "http://127.0.0.1:9556")
    library = Library(site, os.environ["ISSUER"], os.environ["CLIENT_ID"], os.environ["CLIENT_SECRET"])
    run_simple("127.0.0.1", urlsplit(site).port or 9556, Request.application(library.respond), threaded=True)
