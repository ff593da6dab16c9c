"""Signs citizens in with the older interface of 浙里办, which applications with a service code use."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any, Final
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

import httpx2
from pydantic import Field, SecretStr

from services.identity.authentication.upstreams.base import (
    CHECKED_ADDRESSES,
    CodeRefused,
    Kind,
    NotSignedIn,
    Options,
    Person,
    RefusesUs,
    SignIn,
    Unreadable,
    added,
)
from services.identity.authentication.upstreams.http_client import code_of, fetch_json, message_of
from services.identity.authentication.upstreams.id_documents import document_among
from services.identity.authentication.upstreams.url_validation import HttpsUrl

_TICKET_REFUSED: Final = ("6001", "6002", "6003", "6004")
"""The error codes that mean that the ticket has expired, is no ticket, belongs to another application, or is
garbled."""

_CHECKED_LEVELS: Final = ("2", "3")
"""The levels (`authlevel`) at which the name and the number of a document were checked."""

_DOCUMENTS: Final[Mapping[str, tuple[str, ...]]] = {
    "1": ("id_number",),
    "4": ("home_return_permit", "home_return_permit_foreigner"),
    "5": ("taiwan_permit",),
    "6": ("permanent_resident_card",),
}
"""Maps the upstream's kinds of identity documents (`idtype`) to ours. The upstream does not say which country has
issued a passport."""

_TIME_ZONE = ZoneInfo("Asia/Shanghai")


class ServicecodeOptions(Options):
    service_code: str = Field(description="our service code there (servicecode)")
    service_password: SecretStr = Field(description="its password (servicepwd)")
    are_addresses_checked: bool = added(False, CHECKED_ADDRESSES)
    portal: HttpsUrl = Field(default="https://puser.zjzwfw.gov.cn", description="the address where people sign in")
    api: HttpsUrl = Field(
        default="https://appapi.zjzwfw.gov.cn/sso/servlet/simpleauth", description="the address that we ask"
    )

    @property
    def verifies_identity(self) -> bool:
        return True

    @property
    def source(self) -> str:
        return f"{self.portal} {self.service_code}"


class Servicecode:
    def __init__(self, options: ServicecodeOptions, http: httpx2.AsyncClient, now: Callable[[], datetime]) -> None:
        self._options = options
        self._http = http
        self._now = now

    async def login_url(self, sign_in: SignIn) -> str:
        """Return the URL of the sign-in page. `goto` comes back as `sp`."""
        query = {"action": "ssoLogin", "servicecode": self._options.service_code, "goto": sign_in.state}
        return f"{self._options.portal}/sso/newusp.do?{urlencode(query)}"

    async def person_of(self, sign_in: SignIn, params: Mapping[str, str]) -> Person:
        ticket = params.get("ticket")
        if not ticket:
            raise CodeRefused("missing")
        token = (await self._request("ticketValidation", st=ticket)).get("token")
        if not isinstance(token, str) or not token:
            raise Unreadable("token")
        person = _person_of(await self._request("getUserInfo", token=token))
        return person if self._options.are_addresses_checked else replace(person, phone=None)

    async def health_check(self) -> None:
        """Find out whether our service code is right, with a ticket that cannot exist."""
        try:
            await self._request("ticketValidation", st="onehall-ticket")
        except CodeRefused:
            return

    async def _request(self, method: str, **sent: str) -> dict[str, Any]:
        options = self._options
        time = self._now().astimezone(_TIME_ZONE).strftime("%Y%m%d%H%M%S")
        text = f"{options.service_code}{options.service_password.get_secret_value()}{time}"
        # the interface demands MD5. What protects the password is the connection
        sign = hashlib.md5(text.encode(), usedforsecurity=False).hexdigest()
        form = {"servicecode": options.service_code, "time": time, "sign": sign, "datatype": "json"}
        response = await fetch_json(self._http, "POST", options.api, params={"method": method}, data=form | sent)
        result = code_of(response.content.get("result"))
        if response.status != httpx2.codes.OK or result != "0":
            raise _refusal_of(response.status, result, message_of(response.content))
        return response.content


def _refusal_of(status: int, result: str, message: str) -> NotSignedIn:
    if status != httpx2.codes.OK:
        return RefusesUs(str(status), message)
    return CodeRefused(result, message) if result in _TICKET_REFUSED else RefusesUs(result, message)


def _person_of(user_info: dict[str, Any]) -> Person:
    subject, phone = user_info.get("userid"), user_info.get("mobile")
    if not isinstance(subject, str) or not subject.strip():
        raise Unreadable("userid")
    is_checked = str(user_info.get("authlevel")) in _CHECKED_LEVELS
    kinds = _DOCUMENTS.get(str(user_info.get("idtype")), ())
    return Person(
        subject=subject,
        name=str(user_info.get("username") or "") if is_checked else "",
        document=document_among(kinds, user_info.get("idnum")) if is_checked else None,
        phone=phone if isinstance(phone, str) and phone else None,
    )


KIND = Kind("zheliban-servicecode", ServicecodeOptions, Servicecode)
