"""An API client for people's contact details, the states of cases and the names of service items. Names are cached;
contact details are never stored here.

Events have no personal data, and a copy of all contact details in `notify` would be a second place to protect. So they
are fetched when a message is due. The cost: while the gateway or `identity` is down, messages wait.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Collection, Mapping
from dataclasses import asdict, dataclass, replace
from datetime import date, datetime
from functools import cache
from typing import Any

import httpx2

from chassis.domain.responses.bookings import BookingNotice
from chassis.net.ca_bundle import internal_authorities_for
from onehall.contracts.city import Unstaffed
from services.notify.domain import CHANNELS, PLACE_PREFIX, Channel
from services.notify.gateway_api_client import Api, ApiSettings, ApiUnavailable
from services.notify.rendering import Appointment, CaseState, ItemNames

log = logging.getLogger(__name__)

_TIMEOUT_SECONDS = 5.0
_NAMES_TTL_SECONDS = 300
_PAUSE_SECONDS = 10
_BATCH_SIZE = 100


class DirectoryUnavailable(ApiUnavailable):
    """Raised when the API is unavailable for contact details, names or the states of cases."""


@dataclass(frozen=True, slots=True)
class Contact:
    """A person's contact data. A field for an address is empty if the person has no such address."""

    email: str
    locale: str | None
    name: str
    phone: str = ""
    push: str = ""
    """The person's browsers that accept notices (web push), as JSON text."""
    wechat: str = ""
    letter: str = ""
    """`yes` if the person has a postal address, and empty otherwise. The address itself is given only to an officer who
    prints a letter."""
    roles: tuple[str, ...] = ()
    """The roles that the person has now as a member of the staff of `department`."""
    department: str | None = None

    @property
    def has_address(self) -> bool:
        """Whether the account has an email address or a phone number. If not, the addresses of a case are used."""
        return bool(self.email or self.phone)

    def address_of(self, channel: Channel) -> str:
        """Return the person's address on a channel, such as their phone number. It is empty if they have none."""
        return str(getattr(self, channel.address))


def share_addresses(contacts: Mapping[str, Contact], holder: str, agent: str) -> bool:
    """Whether the holder's messages go to the agent already, as a child's go to its guardian."""
    own = contacts.get(holder)
    other = contacts.get(agent)
    if own is None or other is None:
        return False
    return own.has_address and (own.email, own.phone) == (other.email, other.phone)


@dataclass(frozen=True, slots=True)
class Matter:
    """What a person's notification is about, as far as a mandate can be limited to it."""

    account: str
    item: str
    number: str | None


class Directory:
    """Reads contact data, states of cases and names of service items from the API. `now` is a monotonic clock in
    seconds."""

    def __init__(self, http: httpx2.Client, secret: str, now: Callable[[], float] = time.monotonic) -> None:
        self._api = Api(http, secret, now)
        self._now = now
        self._names: dict[str, tuple[ItemNames, float]] = {}
        self._names_pause = 0.0

    def contacts(self, subjects: Collection[str]) -> dict[str, Contact]:
        """Return the contact data of several people with one request. Somebody who is missing from the result has no
        account any more.

        Raise `DirectoryUnavailable`.
        """
        try:
            return self._find(sorted(subjects))
        except (httpx2.HTTPError, ValueError, KeyError, TypeError, AttributeError) as error:
            raise DirectoryUnavailable(f"contacts: {error!r}") from error

    def case_states(self, numbers: Collection[str]) -> dict[str, CaseState]:
        """Return the state of several cases, and of messages to departments, by their numbers. This takes one request.
        Raise `DirectoryUnavailable`."""
        try:
            response = self._api.post("/api/v1/contacts/cases", {"numbers": sorted(numbers)})
            found = response.raise_for_status().json()
            helpers = {helper for fields in found.values() for helper in (fields.get("helpers") or {}).values()}
            names = {subject: each.name for subject, each in self._find(sorted(helpers)).items()} if helpers else {}
            return {number: _case_state(fields, names) for number, fields in found.items()}
        except (httpx2.HTTPError, ValueError, KeyError, TypeError, AttributeError) as error:
            raise DirectoryUnavailable(f"cases: {error!r}") from error

    def bookings(self, ids: Collection[str]) -> dict[str, BookingNotice]:
        """Return what messages say about these bookings. Raise `DirectoryUnavailable`."""
        try:
            response = self._api.post("/api/v1/contacts/bookings", {"bookings": sorted(ids)})
            return dict(response.raise_for_status().json())
        except (httpx2.HTTPError, ValueError, KeyError, TypeError) as error:
            raise DirectoryUnavailable(f"bookings: {error!r}") from error

    def agents(self, matters: Collection[Matter]) -> dict[Matter, list[str]]:
        """Return who may act now in each of at most 100 matters. Raise `DirectoryUnavailable`."""
        ordered = list(matters)
        try:
            response = self._api.post("/api/v1/contacts/agents", {"matters": [asdict(matter) for matter in ordered]})
            return dict(zip(ordered, response.raise_for_status().json(), strict=True))
        except (httpx2.HTTPError, ValueError, TypeError) as error:
            raise DirectoryUnavailable(f"agents: {error!r}") from error

    def helpers_of(self, numbers: Collection[str]) -> dict[str, Mapping[str, str]]:
        """Return who has acted for the applicants of these cases (`CaseState.helpers`). If the API is unavailable,
        nobody is named."""
        try:
            return {number: case_state.helpers for number, case_state in self.case_states(numbers).items()}
        except DirectoryUnavailable as error:
            log.warning("the names of people who act for others cannot be read: %s", error)
            return {}

    def postal_addresses(
        self, subjects: Collection[str], printer: Mapping[str, str | None]
    ) -> dict[str, dict[str, str]]:
        """Return people's postal addresses for letters, with one request. `printer` says which officer prints them.
        Raise `DirectoryUnavailable`."""
        try:
            response = self._api.post(
                "/api/v1/contacts/letters", {"subjects": sorted(subjects), "printer": dict(printer)}
            )
            return dict(response.raise_for_status().json())
        except (httpx2.HTTPError, ValueError, TypeError) as error:
            # without the text of the error, which may repeat the response
            raise DirectoryUnavailable(f"postal addresses: {type(error).__name__}") from error

    def case_addresses(self, numbers: Collection[str], printer: Mapping[str, str | None]) -> dict[str, str]:
        """Return the postal addresses that belong to these cases, each in one line. Raise `DirectoryUnavailable`."""
        try:
            payload = {"numbers": sorted(numbers), "printer": dict(printer)}
            return dict(self._api.post("/api/v1/contacts/cases/letters", payload).raise_for_status().json())
        except (httpx2.HTTPError, ValueError, TypeError) as error:
            raise DirectoryUnavailable(f"addresses of cases: {type(error).__name__}") from error

    def report_reached(self, results: Mapping[str, str], about: str | None = None) -> None:
        """Report for at most 100 cases whether their requests are `reached`, `unreached` or `pending`. With `about`,
        the results are those of their `question` or `decision`. Raise `DirectoryUnavailable`."""
        report: dict[str, object] = {
            result: [number for number in results if results[number] == result]
            for result in ("reached", "unreached", "pending")
        }
        if about:
            report["about"] = about
        try:
            self._api.post("/api/v1/contacts/cases/reached", report).raise_for_status()
        except (httpx2.HTTPError, ValueError, KeyError, TypeError) as error:
            raise DirectoryUnavailable(f"reached: {type(error).__name__}") from error

    def staff_of(self, role: str, department: str | None, region: str | None) -> list[str]:
        """Return the accounts of all staff who have this role. If `department` or `region` is given, only staff from
        there are returned.

        Raise `DirectoryUnavailable`.
        """
        try:
            response = self._api.post(
                "/api/v1/contacts/staff", {"role": role, "department": department, "region": region}
            )
            return [str(subject) for subject in response.raise_for_status().json()]
        except (httpx2.HTTPError, ValueError, TypeError) as error:
            raise DirectoryUnavailable(f"staff: {error!r}") from error

    def list_unstaffed(self) -> list[Unstaffed]:
        """Return the offices that have work and no officer. Raise `DirectoryUnavailable`."""
        try:
            return list(self._api.post("/api/v1/contacts/unstaffed", {}).raise_for_status().json())
        except (httpx2.HTTPError, ValueError, TypeError) as error:
            raise DirectoryUnavailable(f"unstaffed offices: {error!r}") from error

    def mark_unreachable(self, accounts: Mapping[str, datetime]) -> None:
        """Report to the service `identity` which accounts have an email address that does not exist, each with the time
        of the mail that bounced.

        Raise `DirectoryUnavailable`.
        """
        marks = [{"subject": subject, "written_at": at.isoformat()} for subject, at in accounts.items()]
        try:
            for start in range(0, len(marks), _BATCH_SIZE):
                response = self._api.post("/api/v1/contacts/unreachable", {"mails": marks[start : start + _BATCH_SIZE]})
                if response.status_code == httpx2.codes.UNPROCESSABLE_CONTENT:
                    # raise no error, because the caller would then repeat the same request for ever
                    log.error(
                        "%d accounts have an email address that does not work, but the API refuses to mark it as wrong",
                        len(accounts),
                    )
                else:
                    response.raise_for_status()
        except (httpx2.HTTPError, ValueError, KeyError, TypeError, AttributeError) as error:
            raise DirectoryUnavailable(f"unreachable: {type(error).__name__}") from error

    def find_contact(self, subject: str) -> Contact | None:
        """Return the contact data of an account, or None if it is unknown or the API is unavailable."""
        try:
            return self.contacts([subject]).get(subject)
        except DirectoryUnavailable as error:
            log.warning("the contact data of an account cannot be read: %s", error)
            return None

    def item_names(self, item: str) -> ItemNames:
        """Return the name of a service item or a rated place in each language.

        A published name is cached, with a TTL of five minutes. While the API is unavailable, the last known name is
        returned. A service that is not published yet has the name of its draft.
        """
        names, until = self._names.get(item, ({}, 0.0))
        if self._now() < max(until, self._names_pause):
            return names
        path = f"places/{item.removeprefix(PLACE_PREFIX)}" if item.startswith(PLACE_PREFIX) else f"items/{item}"
        try:
            response = self._api.get(f"/api/v1/{path}")
            if response.status_code == httpx2.codes.NOT_FOUND:
                # not cached, because the service may be renamed or published at any moment
                return names or self._find_draft_names(item)
            names = dict(response.raise_for_status().json()["name"])
        except (httpx2.HTTPError, ValueError, KeyError, TypeError) as error:
            log.warning(
                "the name of the service item %s cannot be read, so its last known name is used: %r", item, error
            )
            # without this pause, every reader of an inbox would wait for the API again
            self._names_pause = self._now() + _PAUSE_SECONDS
            return names
        self._names[item] = (names, self._now() + _NAMES_TTL_SECONDS)
        return names

    def is_item(self, item: str) -> bool:
        """Whether there is a service item with this code. Raise `DirectoryUnavailable`."""
        try:
            response = self._api.get(f"/api/v1/items/{item}")
            if response.status_code == httpx2.codes.NOT_FOUND:
                return False
            response.raise_for_status()
        except httpx2.HTTPError as error:
            raise DirectoryUnavailable(f"item: {error!r}") from error
        return True

    def _find_draft_names(self, item: str) -> ItemNames:
        if item.startswith(PLACE_PREFIX):
            return {}
        return dict(self._api.post("/api/v1/contacts/item-draft", {"item": item}).raise_for_status().json())

    def _find(self, subjects: list[str]) -> dict[str, Contact]:
        response = self._api.post("/api/v1/contacts", {"subjects": subjects})
        if response.status_code != httpx2.codes.UNPROCESSABLE_CONTENT:
            return {subject: _contact(fields) for subject, fields in response.raise_for_status().json().items()}
        # one invalid subject must not block the mail of the others, so the list is split
        middle = len(subjects) // 2
        return self._find(subjects[:middle]) | self._find(subjects[middle:]) if middle else {}


def open_directory(api_url: str, secret: str) -> Directory:
    # the gateway is in the same network, so no proxy is used
    verify = internal_authorities_for(api_url)
    return Directory(httpx2.Client(base_url=api_url, timeout=_TIMEOUT_SECONDS, trust_env=False, verify=verify), secret)


@cache
def directory_of(settings: ApiSettings) -> Directory:
    """Return the `Directory` of this process. All callers share its caches and connections."""
    return open_directory(settings.api_url, settings.notify_client_secret.get_secret_value())


def _contact(fields: dict[str, Any]) -> Contact:
    addresses: dict[str, Any] = {
        each.address: fields.get(each.address) or "" for each in CHANNELS.values() if each.address
    }
    roles = tuple(fields.get("roles", "").split())
    contact = Contact(locale=fields.get("locale"), name=fields.get("name") or "", **addresses)
    return replace(contact, roles=roles, department=fields.get("department") or None)


def _case_state(fields: dict[str, Any], names: Mapping[str, str]) -> CaseState:
    # somebody who has closed their account has no name any more
    helpers = {event: names.get(helper, "") for event, helper in (fields.get("helpers") or {}).items()}
    paper = fields.get("result_paper")
    return CaseState(
        status=str(fields["status"]),
        missing=tuple(dict(name) for name in fields.get("missing", ())),
        answer_by=_day(fields.get("answer_by")),
        due_on=_day(fields.get("due_on")),
        collection=fields.get("collection"),
        delivery=tuple(fields.get("delivery", ())),
        valid_until=_day(fields.get("valid_until")),
        department=fields.get("department"),
        department_name=fields.get("department_name") or {},
        halls=fields.get("halls") or {},
        code=fields.get("progress_code"),
        progress_link=fields.get("progress_link"),
        late_days=fields.get("late_days", 0),
        officer=fields.get("officer", ""),
        assignee=fields.get("assignee"),
        handled_by=fields.get("handled_by"),
        decision=fields.get("decision"),
        named=fields.get("named") or "",
        phone=fields.get("phone") or "",
        has_postal_address=bool(fields.get("has_postal_address")),
        appointment=_appointment(fields.get("appointment")),
        step=fields.get("step"),
        remedy=fields.get("remedy"),
        later_step=fields.get("later_step") or {},
        office=fields.get("office") or {},
        collect_at=paper["place"] if paper else None,
        helpers={event: name for event, name in helpers.items() if name},
    )


def _appointment(fields: dict[str, Any] | None) -> Appointment | None:
    if not fields:
        return None
    details = {name: str(fields.get(name) or "") for name in ("time", "place", "who")}
    return Appointment(date.fromisoformat(fields["on"]), **details)


def _day(day: str | None) -> date | None:
    return date.fromisoformat(day) if day else None
