"""The types that all kinds of upstreams share: a sign-in, the person who came back, the staff of an office, and the
errors with which a request to an upstream may end.

One process calls upstreams (`logout-identity`). It runs a kind's functions on its event loop, and ends each of them
after seven seconds. So a kind needs no timeouts of its own.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol, runtime_checkable

import httpx2
from pydantic import BaseModel, ConfigDict, Field, SecretStr


@dataclass(frozen=True, slots=True)
class SignIn:
    """One sign-in at an upstream. A kind gets the same values when the browser leaves and when it comes back.

    - `state`: 64 letters and digits, which must come back with the browser. It is empty if the browser came without
      having been sent, for example out of the upstream's own app.
    - `callback`: our URL to which the browser returns.
    - `nonce`, `verifier`: secrets of this sign-in (OpenID Connect Core, section 3.1.2.1; RFC 7636, section 4.1). Both
      have 64 letters and digits.
    - `is_fresh`: the person must prove again who they are, even if they are already signed in there.
    - `locale`: the language of our page: `zh-Hans`, `zh-Hant` or `en`.
    - `needs_consent`: the upstream must ask the person for offline access, so that we get a refresh token.
    - `agent`: how the browser names itself (`User-Agent`), in lower case. It is known only when the browser leaves.
    """

    state: str
    callback: str
    nonce: str
    verifier: str
    is_fresh: bool = False
    locale: str = "zh-Hans"
    agent: str = ""
    needs_consent: bool = False


@dataclass(frozen=True, slots=True)
class Person:
    """The person who came back, as the upstream describes them.

    - `subject`: the upstream's permanent id of the person. It is never empty, and nobody else ever gets it.
    - `name`: the name in the documents of the person, or an empty text.
    - `document`: the identity document as the upstream writes it: its kind (`contracts.identity_documents`) and its
      number. It is None if the upstream has not checked it.
    - `has_shown_face`: the upstream has compared the person's face with the document, now or earlier.
    - `phone`, `email`: addresses that the upstream has confirmed with a code, or None.
    - `signed_in_at`: when the person last proved there who they are. It is None if the upstream does not say it.
    - `has_two_factors`: the person has used two factors there.
    - `groups`: the groups or departments to which the person belongs there. They give staff their roles.
    - `session`: what the upstream needs to end its own session, such as an ID token.
    - `renewal`: a refresh token with which `Renews.renew` can ask for this person later.
    - `has_all_groups`: false if the upstream has left out the groups, so that they are unknown.
    - `their_level`: how well the upstream says that it has checked the person, in its own words.
    """

    subject: str
    name: str = ""
    document: tuple[str, str] | None = None
    has_shown_face: bool = False
    phone: str | None = None
    email: str | None = None
    signed_in_at: datetime | None = None
    has_two_factors: bool = False
    groups: tuple[str, ...] = ()
    session: str | None = None
    renewal: str | None = None
    has_all_groups: bool = True
    their_level: str = ""


@dataclass(frozen=True, slots=True)
class Member:
    """Somebody who works at an office, as the office's list says. `subject` is the same as in `Person`."""

    subject: str
    groups: tuple[str, ...] = ()


class NotSignedIn(Exception):
    """Raised when a request to an upstream has failed. `reason` is a code for logs and for operators. It never contains
    a person's data, a ticket or the text of a response.

    `word` says in metrics and to the gateway what has happened. `detail` is the upstream's own message. It may contain
    anything, so it is shown only to the operator who sets the upstream up, and never logged.
    """

    word = "refused"

    renewal: str | None = None
    """The token that `Renews.renew` had received before it failed. The previous one may no longer work."""

    def __init__(self, reason: str, detail: str = "") -> None:
        super().__init__(reason)
        self.reason = reason
        self.detail = detail


class Declined(NotSignedIn):
    """Raised when the person has pressed "cancel" at the upstream. The sign-in page opens again, and nothing is
    counted."""

    word = "declined"


class CodeRefused(NotSignedIn):
    """Raised when the upstream does not know the code or ticket that came with the browser. It may be used, expired or
    invented. The person begins again. Such responses are counted like wrong passwords."""

    word = "code-refused"


class NotAMember(NotSignedIn):
    """Raised when the upstream knows the person, but they are not one of its members, for example a guest of an
    office's messenger. They have to sign in in another way."""

    word = "not-a-member"


class UpstreamError(NotSignedIn):
    """Raised when the upstream or our set-up is the cause. The sign-in page names the upstream and offers all other
    sign-in methods. Operators see the error under its `word`."""

    word = "fault"


class Unavailable(UpstreamError):
    """Raised when the upstream can't be reached, or responds that it can't work now (status 5xx)."""

    word = "away"


class Slow(UpstreamError):
    """Raised when the upstream takes too long to respond."""

    word = "slow"


class Unreadable(UpstreamError):
    """Raised when a response is no JSON, or is not what the upstream's documentation promises."""

    word = "unreadable"


class RefusesUs(UpstreamError):
    """Raised when the upstream refuses our platform: `reason` is `secret`, `clock`, `address`, or its own code. An
    operator has to act."""

    word = "refuses-us"


class WrongToken(UpstreamError):
    """Raised when a token is not signed by the upstream, is not for us, or belongs to another sign-in."""

    word = "wrong-token"


class Upstream(Protocol):
    """An external login with which people sign in here."""

    async def login_url(self, sign_in: SignIn) -> str:
        """Return the URL at the upstream to which the browser goes. Raise an `UpstreamError`."""

    async def person_of(self, sign_in: SignIn, params: Mapping[str, str]) -> Person:
        """Return who came back. `params` are the parameters with which the browser returned. Raise `NotSignedIn`.

        Send a code or ticket only once, also after an error: a second request would use up or end the sign-in.
        """


@runtime_checkable
class HasHealthCheck(Protocol):
    """An upstream with a health check, which needs no sign-in."""

    async def health_check(self) -> None:
        """Check whether the upstream works for us. Raise an `UpstreamError` if it does not."""


@runtime_checkable
class SignsOut(Protocol):
    """An upstream whose own session can be ended."""

    async def sign_out_url(self, session: str | None, back: str) -> str:
        """Return the URL at the upstream that ends its session. `session` is the one of `Person`, and `back` our URL to
        which the browser then returns. Raise an `UpstreamError`."""


@runtime_checkable
class HasScript(Protocol):
    """An upstream in whose own app a script gives the ticket, without a redirect.

    - `app`: a text in the `User-Agent` of that app, in lower case.
    - `script`: the URL of the upstream's script. Only the entrance page may load it.
    """

    app: str
    script: str


@runtime_checkable
class ListsStaff(Protocol):
    """An upstream that can list who works at an office."""

    def list_staff(self, known: Collection[str] = ()) -> AsyncIterator[Member]:
        """Return all who work there now. Raise an `UpstreamError` if any part of the list is missing: anybody who is
        not in the list loses their access.

        `known` are the ids of those who have signed in here. If the list also has people whose login is disabled, the
        known ones among them are returned without groups. So they lose their roles, but not the link.
        """


@runtime_checkable
class HasDepartments(Protocol):
    """An upstream whose groups are departments in a tree."""

    async def list_parents(self) -> Mapping[str, str]:
        """Return the parent of each department. Raise an `UpstreamError`."""


@runtime_checkable
class AsksConsent(Protocol):
    """An upstream that may give a `renewal` only after it has asked the person (`SignIn.needs_consent`).

    - `wants_offline_access`: we ask for offline access, so consent can help.
    - `reads_groups`: it is set up for staff.
    """

    wants_offline_access: bool
    reads_groups: bool


@runtime_checkable
class Renews(Protocol):
    """An upstream that has no list of staff, but can be asked about one person at a time."""

    async def renew(self, renewal: str) -> Person:
        """Return the person as they are now, with a new `renewal`. Raise `CodeRefused` if the upstream no longer
        accepts this one."""


class Options(BaseModel):
    """The base class of a kind's settings. An operator gives them with `onehall upstream add`, where each field's
    description is shown as help. They are encrypted in the database. Secrets are of the type `SecretStr`."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    @property
    def source(self) -> str:
        """A text that says who issues the ids of people (`Person.subject`), for example the URL of the upstream and our
        id there. It can't change later, because people are linked by these ids."""
        raise NotImplementedError

    @property
    def expects_document(self) -> bool:
        """Whether the operator has asked for identity documents, so that it is a mistake if none arrives."""
        return False

    @property
    def verifies_identity(self) -> bool:
        """Whether a sign-in can confirm a citizen's identity document."""
        return self.expects_document

    def redact(self, text: str) -> str:
        """Return a message of the upstream without our secrets, which it may quote."""
        for _, value in self:
            if isinstance(value, SecretStr) and value.get_secret_value():
                text = text.replace(value.get_secret_value(), "***")
        return text[:_MAX_DETAIL]

    @classmethod
    def added_fields(cls) -> set[str]:
        """Return the names of the settings that were declared with `added`."""
        return {name for name, field in cls.model_fields.items() if field.json_schema_extra == _ADDED}


_ADDED: dict[str, Any] = {"added": True}
_MAX_DETAIL = 300

CHECKED_ADDRESSES = (
    "whether it has checked with a code the phone numbers and email addresses that it calls verified. Only then do new "
    "accounts get them"
)
"""The description of the setting `are_addresses_checked`, which every kind has that sends such addresses. It is off by
default, because the real owner of a mistyped address could recover the account."""


def added(default: Any, description: str) -> Any:
    """Declare a setting that is stored in plain text beside the encrypted ones, in `added_options`. It must not be a
    secret."""
    return Field(default=default, description=description, json_schema_extra=_ADDED)


@dataclass(frozen=True, slots=True)
class Kind:
    """A kind of upstream.

    - `name`: its word in `onehall upstream add --kind`.
    - `options`: the class of its settings.
    - `open`: makes the upstream from its settings, an HTTP client and a clock. The client trusts the usual certificate
      authorities, uses the proxy of the environment, and follows no redirects.
    """

    name: str
    options: type[Options]
    open: Callable[[Any, httpx2.AsyncClient, Callable[[], datetime]], Upstream]
