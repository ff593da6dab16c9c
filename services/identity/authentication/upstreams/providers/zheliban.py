"""Signs citizens in with 浙里办, the login of Zhejiang province. `zheliban_servicecode` is its older interface."""

from __future__ import annotations

import base64
import hmac
from collections.abc import Callable, Mapping
from datetime import datetime
from email.utils import format_datetime
from typing import Any, Final
from urllib.parse import urlencode, urlsplit

import httpx2
from pydantic import Field, SecretStr

from services.identity.authentication.upstreams.base import (
    CHECKED_ADDRESSES,
    CodeRefused,
    Kind,
    NotAMember,
    NotSignedIn,
    Options,
    Person,
    RefusesUs,
    SignIn,
    Unavailable,
    Unreadable,
    added,
)
from services.identity.authentication.upstreams.http_client import JsonResponse, code_of, fetch_json, message_of
from services.identity.authentication.upstreams.id_documents import document_among
from services.identity.authentication.upstreams.url_validation import HttpsUrl

_ACCESS_TOKEN = "/IC33000020220329000007/uc/sso/access_token"  # noqa: S105
_USER_INFO = "/IC33000020220329000008/uc/sso/getUserInfo"

_GATEWAY_REFUSES: Final = {
    "Invalid signature": "secret",
    "Invalid access key": "secret",
    "Clock skew exceeded": "clock",
    "The route_id is forbidden.": "component-not-granted",
}
"""What the province's gateway sends with status 401, and what it means. The clocks may differ by 90 seconds."""

_TICKET_REFUSED: Final = ("C-USER-SSO-TICKET-INVALID", "C-USER-SSO-TOKEN-INVALID")
_NOBODY: Final = "C-USER-SSO-USER-EMPTY"

_DOCUMENTS: Final[Mapping[str, tuple[str, ...]]] = {
    "ID_CARD": ("id_number",),
    "GANG_AO_TAI_RESIDENCE_CART": ("id_number",),
    "MAINLAND_TRAVEL_PERMIT_FOR_HONGKONG_AND_MACAO_RESIDENTS": ("home_return_permit", "home_return_permit_foreigner"),
    "MAINLAND_TRAVEL_PERMIT_FOR_TAIWAN_RESIDENTS": ("taiwan_permit",),
    "FOREIGN_PERMANENT_RESIDENT_ID_CARD": ("permanent_resident_card",),
}
"""Maps the upstream's kinds of identity documents to ours. A passport is missing, because nobody says which country has
issued it."""


class ZhelibanOptions(Options):
    app_id: str = Field(description="the id of our published application there (appId)")
    access_key: str = Field(description="the access key (AK) of the single sign-on component")
    secret_key: SecretStr = Field(description="its secret key (SK)")
    are_numbers_checked: bool = Field(
        default=False, description="whether it sends names and ID numbers only of people whose identity it has checked"
    )
    are_addresses_checked: bool = added(False, CHECKED_ADDRESSES)
    portal: HttpsUrl = Field(default="https://portal.zjzwfw.gov.cn", description="the address where people sign in")
    api: HttpsUrl = Field(
        default="https://ibcdsg.zj.gov.cn:8443/restapi/prod",
        description="the address that we ask; on the government's network it begins with https://bcdsg",
    )
    script: HttpsUrl = Field(
        default="https://assets.zjzwfw.gov.cn/assets/ZWJSBridge/1.1.0/zwjsbridge.js",
        description="the script that signs people in inside its app",
    )

    @property
    def verifies_identity(self) -> bool:
        return self.are_numbers_checked

    @property
    def source(self) -> str:
        return f"{self.portal} {self.app_id}"


class Zheliban:
    app = "dtdreamweb"

    def __init__(self, options: ZhelibanOptions, http: httpx2.AsyncClient, now: Callable[[], datetime]) -> None:
        self._options = options
        self.script = options.script
        self._http = http
        self._now = now

    async def login_url(self, sign_in: SignIn) -> str:
        """Return the URL of the sign-in page. The URL to which it returns is registered there, and `sp` comes back
        unchanged."""
        query = urlencode({"appId": self._options.app_id, "sp": sign_in.state})
        return f"{self._options.portal}/uc/sso/login?{query}"

    async def person_of(self, sign_in: SignIn, params: Mapping[str, str]) -> Person:
        ticket = params.get("ticketId")
        if not ticket:
            raise CodeRefused("missing")
        token = (await self._redeem_ticket(ticket)).get("accessToken")
        if not isinstance(token, str) or not token:
            raise Unreadable("accessToken")
        user_info = await self._post(_USER_INFO, {"token": token})
        about = user_info.get("personInfo")
        if user_info.get("userType", "PERSON") != "PERSON":
            raise NotAMember("legal-person")
        if not isinstance(about, dict) or not isinstance(about.get("userId"), str) or not about["userId"].strip():
            raise Unreadable("personInfo")
        return self._person_of(about)

    async def health_check(self) -> None:
        """Find out whether our keys are right, with a ticket that cannot exist."""
        try:
            await self._redeem_ticket("onehall")
        except CodeRefused:
            return

    async def sign_out_url(self, session: str | None, back: str) -> str:
        """Return the URL that signs the person out there. It does not lead back here."""
        return f"{self._options.portal}/uc/unifiedLogout"

    async def _redeem_ticket(self, ticket: str) -> dict[str, Any]:
        return await self._post(_ACCESS_TOKEN, {"ticketId": ticket, "appId": self._options.app_id})

    async def _post(self, path: str, body: dict[str, str]) -> dict[str, Any]:
        url = self._options.api.rstrip("/") + path
        options = self._options
        secret = options.secret_key.get_secret_value()
        headers = _signed(urlsplit(url).path, options.access_key, secret, self._now())
        response = await fetch_json(self._http, "POST", url, json=body, headers=headers)
        if response.status != httpx2.codes.OK or response.content.get("success") is not True:
            raise _refusal_of(response)
        data = response.content.get("data")
        if not isinstance(data, dict):
            raise Unreadable("data")
        return data

    def _person_of(self, about: dict[str, Any]) -> Person:
        is_checked = self._options.are_numbers_checked
        name, phone = about.get("userName"), about.get("phone")
        kinds = _DOCUMENTS.get(str(about.get("idType")), ())
        return Person(
            subject=about["userId"],
            name=name if is_checked and isinstance(name, str) else "",
            document=document_among(kinds, about.get("idNo")) if is_checked else None,
            phone=phone if isinstance(phone, str) and phone and self._options.are_addresses_checked else None,
        )


def _signed(path: str, access_key: str, secret: str, now: datetime) -> dict[str, str]:
    """Return the headers with which the province's gateway accepts a POST without a query."""
    date = format_datetime(now, usegmt=True)
    text = f"POST\n{path}\n\n{access_key}\n{date}\n"
    signature = base64.b64encode(hmac.digest(secret.encode(), text.encode(), "sha256")).decode()
    return {
        "X-BG-HMAC-ACCESS-KEY": access_key,
        "X-BG-HMAC-ALGORITHM": "hmac-sha256",
        "X-BG-DATE-TIME": date,
        "X-BG-HMAC-SIGNATURE": signature,
    }


def _refusal_of(response: JsonResponse) -> NotSignedIn:
    message = message_of(response.content)
    if response.status == httpx2.codes.TOO_MANY_REQUESTS:
        return Unavailable(str(response.status))
    if response.status != httpx2.codes.OK:
        return RefusesUs(_GATEWAY_REFUSES.get(str(response.content.get("message")), str(response.status)), message)
    code = code_of(response.content.get("errorCode"))
    if code in _TICKET_REFUSED:
        return CodeRefused(code, message)
    return NotAMember(code, message) if code == _NOBODY else RefusesUs(code, message)


KIND = Kind("zheliban", ZhelibanOptions, Zheliban)
