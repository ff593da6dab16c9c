"""The actor (authenticated caller) of a request, and its channel. The gateway reads it from the access token, and the
services trust it."""

from __future__ import annotations

import re
import secrets
from collections.abc import Container
from dataclasses import dataclass, field, replace
from typing import Any

from onehall.contracts.successors import NO_SUCCESSORS, Successors

CHANNELS = ("hall", "web", "app", "kiosk")
OWN_CLIENTS = (*CHANNELS, "app-pages")
"""The ids of the platform's own clients (OAuth). `app` is the native app on phones, and `app-pages` are the pages at
`/app/`."""
PAGE_CLIENTS = ("web", "app-pages", "kiosk", "hall")
"""The clients of the platform's own pages."""
MANDATE = "urn:onehall:mandate"
"""The type of authorization detail (RFC 9396) that limits what somebody may do for another person."""
CHECKS = ("id-number", "code", "registry", "counter", "authority")
"""The ways in which the identity of the person at the counter can be checked. `id-number`: the clerk's device read the
number from the ID card. `code`: the person gave a code that was sent to their phone. `authority`: the person is not
there, and somebody else has shown their written authority.

`registry` and `counter` say how the account had been confirmed before that: by the population register, or at a counter
by a clerk who saw the card.
"""
IN_PERSON = 3
"""The level of assurance (`Actor.acr`) of a person whose identity was checked at a counter."""
SILENT = "silent"
"""The authentication method (`amr`) that marks a silent sign-in (`Actor.is_silent`). RFC 8176 has no name for it."""
_SELF_REGISTERED = re.compile(r"dyn-[0-9a-f]{24}")
WORK_SCOPE = "cases:work"
"""The scope of a department's own case system. Cases can be assigned to it, as to an officer."""
ARCHIVE_SCOPE = "cases:archive"
"""The scope of a department's archive system. It gets the packages of ended cases, and nothing else."""
RECORDS_SCOPE = "records"
"""The scope of a client that may show people their records. Only an operator gives it, and each person must consent."""
REPORT_SCOPE = "cases:report"
"""The scope of a site that reports its own cases. Only an operator gives it, and each person must consent."""
TICKETS_SCOPE = "tickets"
"""The scope of a hall's queue machine."""

FILE_SCOPE = "cases:file"
"""The scope of a partner: an organisation that files for people whom it has identified. It also needs an agreement that
names the service item."""
_READS_CASES = "cases"
_MORE_SCOPES = frozenset((WORK_SCOPE, FILE_SCOPE))
LEADER = "leader"
"""The role of those who lead a city or a district. They read the report on their region, and no case."""
STAFF_ROLES = ("clerk", "officer", "supervisor", "editor", "operator", "auditor", LEADER)
"""The roles of staff. If an account has several, they are always in this order. Supervisors and editors are also
officers."""
COMPANY_PREFIX = "company:"
_NOT_SENT = ("successors", "looked_up", "lacks_hall")


def is_company(subject: str) -> bool:
    """Return whether this account is a company's. The form of the subject shows it, so no RPC is needed."""
    return subject.startswith(COMPANY_PREFIX)


def new_client_id() -> str:
    """Return an id for a client that registers itself (dynamic client registration)."""
    return f"dyn-{secrets.token_hex(12)}"


def has_registered_itself(client: str) -> bool:
    """Return whether the client with this id has registered itself, in this release or an earlier one. No operator has
    checked such a client.

    The form of the id shows this, so the reader of a token needs no RPC to find out.
    """
    return _SELF_REGISTERED.fullmatch(client) is not None


@dataclass(frozen=True, slots=True)
class Mandate:
    """Limits what somebody may do for another person: to one service item, or to one case. A company's handler is
    limited to several `items`. Only one field is set."""

    item: str | None = None
    case: str | None = None
    items: tuple[str, ...] = ()

    @classmethod
    def from_dict(cls, fields: dict[str, Any]) -> Mandate:
        return replace(cls(**fields), items=tuple(fields.get("items", ())))

    def to_dict(self) -> dict[str, Any]:
        return {"item": self.item, "case": self.case, "items": list(self.items)}

    @property
    def all_items(self) -> tuple[str, ...]:
        """The items that are covered. There are none if the limit is one case."""
        return self.items if self.item is None else (self.item,)

    def covers(self, item: str, case: str | None = None) -> bool:
        return item in self.all_items if self.all_items else case is not None and case == self.case


@dataclass(frozen=True, slots=True)
class Actor:
    """The person or client that a request is made for.

    - `subject`: the account's `sub`, or the id of a client. It is never a name.
    - `roles`: the roles of staff. A citizen has none, and nobody has any in a client that has registered itself.
    - `scopes`: what the access token allows (RFC 6749, section 3.3).
    - `organisation`: the organisation outside government that a client works for. It is no department, and has no right
      over cases.
    - `act`: the subject of somebody who acts for the person, with an exchanged token (RFC 8693, section 4.1). They may
      do what the person may do, or only what `mandate` says.
    - `hall`: where the clerk or officer works who makes the request. It gives no right.
    - `region`: the region of this hall, if it has one. It comes from the services and not from the request, and limits
      what staff may do. For a hall in a township it is the county, and `township` has the nine digits.
    - `checks`: how the identity of the person was checked at the counter (`CHECKS`).
    - `program`: the department's own system that acts in the name of this official. It comes from the service `cases`
      and not from the request.
    - `acr`: the level of assurance. It is 1 if nobody has checked who the person is, 2 if a registry has or two factors
      were used, 3 if somebody has in person at a counter, and 0 if it is unknown.
    - `client_name`: the name of a department's case system, for the people who work beside it.
    - `represents`: the accounts of which this member of staff is a guardian or an agent, and the companies to which
      they belong or belonged within a year. It gives no right: their cases count as the actor's own.
    - `visitor`: the member or guardian who is at the counter while a clerk acts for their company or ward.
    - `successors`: who has inherited whose work. Like `region`, it comes from the services and not from the request.
    - `looked_up`: the numbers of other halls' cases that this clerk may open for now. It comes from `cases`.
    - `lacks_hall`: this clerk was given no hall, although there are halls in several regions.
      Like `region`, it comes from the services.
    - `leader_region`: the city or district whose report a leader reads. It comes from the token. Ask `is_leader` first.
    - `is_silent`: the person has signed in without typing anything, as inside WeChat. Anybody may hold their phone.
    """

    subject: str
    client: str
    channel: str = "web"
    roles: tuple[str, ...] = ()
    department: str | None = None
    scopes: tuple[str, ...] = ()
    organisation: str | None = None
    act: str | None = None
    acr: int = 0
    mandate: Mandate | None = None
    hall: str | None = None
    region: str | None = None
    checks: tuple[str, ...] = ()
    client_name: str | None = None
    program: str | None = None
    represents: tuple[str, ...] = ()
    visitor: str | None = None
    township: str | None = None
    successors: Successors = field(default=NO_SUCCESSORS, repr=False)
    leader_region: str | None = None
    is_silent: bool = False
    lacks_hall: bool = False
    looked_up: Container[str] = field(default=(), repr=False, compare=False)

    def __post_init__(self) -> None:
        # such a client never gets the person's staff roles, department or hall, whatever its token says
        if self.is_of_stranger and (self.roles or self.department or self.hall):
            for name, nothing in (("roles", ()), ("department", None), ("hall", None), ("leader_region", None)):
                object.__setattr__(self, name, nothing)

    @property
    def is_of_stranger(self) -> bool:
        """Whether the request comes from a dynamically registered client. People who use such a client have no staff
        roles."""
        return has_registered_itself(self.client)

    @property
    def is_page(self) -> bool:
        """Whether the request comes from the platform's own pages, which prefill and ask more than the API."""
        return self.client in PAGE_CLIENTS

    @property
    def is_case_system(self) -> bool:
        """Whether the request comes from a department's own case system, which works on the cases that are assigned to
        it. Its client id (`subject`) is then the assignee."""
        return self.subject == self.client and self.department is not None and WORK_SCOPE in self.scopes

    @property
    def is_site(self) -> bool:
        """Whether the request comes from a department's site, with its own token. A person's token has the same scope,
        and reports nothing."""
        return self.subject == self.client and self.department is not None and REPORT_SCOPE in self.scopes

    @property
    def is_partner(self) -> bool:
        """Whether the request comes from a partner's own client, which files for people. The partner is then the
        `organisation`."""
        is_client = self.subject == self.client and self.organisation is not None and self.department is None
        return is_client and FILE_SCOPE in self.scopes

    @property
    def role(self) -> str:
        """The role with which the actor appears in the history of a case: the role of staff, `citizen`, `agent`, or
        `system`."""
        if self.subject == SYSTEM_SUBJECT:
            return "system"
        # at a hall only a clerk acts for others
        if self.act is not None:
            return "clerk" if self.channel == "hall" else "agent"
        return self.roles_here[0] if self.roles else "citizen"

    @property
    def roles_here(self) -> tuple[str, ...]:
        """The actor's staff roles, in their order of priority for this channel. If several roles allow an action, the
        first one is used. Somebody who is both clerk and officer works as a clerk in the hall's client, and as an
        officer in any other."""
        return self.roles if self.channel == "hall" else tuple(sorted(self.roles, key=lambda role: role == "clerk"))

    @property
    def counter(self) -> str | None:
        """The hall, if the request is made at a counter of it, or None."""
        return self.hall if self.channel == "hall" else None

    @property
    def hand(self) -> str:
        """The subject of the person who really makes the request. If somebody acts for another person, it is the
        subject of the one who acts."""
        return self.act or self.subject

    @property
    def is_absent(self) -> bool:
        """Whether a clerk acts for somebody who is not at the counter. Their guardian has come, or somebody with a
        written authority, for which the level of assurance is lower than for people whom the clerk sees."""
        if self.guardian_at_counter:
            return True
        return self.act is not None and self.mandate is None and self.channel == "hall" and self.acr in (1, 2)

    @property
    def is_by_written_authority(self) -> bool:
        """Whether a clerk acts for somebody who has sent a messenger."""
        return self.is_absent and not self.guardian_at_counter

    @property
    def guardian_at_counter(self) -> str | None:
        """The guardian who is at the counter while a clerk acts for their ward."""
        return None if self.is_company else self.visitor

    @property
    def assignee(self) -> str:
        """The subject that is the assignee of a case while this actor works on it. For the officials of a department's
        own system this is the system."""
        return self.program or self.hand

    @property
    def is_for_another(self) -> bool:
        """Whether somebody else makes the request for the person: an agent, a guardian, or a clerk at a counter."""
        return self.act is not None or self.mandate is not None

    @property
    def is_operator(self) -> bool:
        """Whether this is an operator in person: no client with that role, and nobody who acts for an operator."""
        return self.has_role("operator") and not self.is_for_another and self.subject != self.client

    @property
    def works_on_cases(self) -> bool:
        """Whether the actor is a clerk or an officer. Other staff see only the cases that they see as citizens."""
        return self.has_role("clerk") or self.has_role("officer")

    @property
    def is_leader(self) -> bool:
        """Whether this is a leader in person. Without a `leader_region` the role gives no right."""
        is_in_person = not self.is_for_another and self.subject != self.client
        return self.has_role(LEADER) and self.leader_region is not None and is_in_person

    @property
    def is_company(self) -> bool:
        """Whether the request is made for a company, by a member or by a clerk."""
        return is_company(self.subject)

    @property
    def member(self) -> str | None:
        """The person who acts for a company, online or at a counter. None if the request is not for a company."""
        if not self.is_company:
            return None
        return self.visitor if self.channel == "hall" else self.act

    @property
    def speaks_for_applicant(self) -> bool:
        """Whether the actor may give the applicant's opinion: the person themselves or a company's member, but no agent
        of a person and no clerk."""
        return not self.is_for_another or (self.is_company and self.channel != "hall")

    def as_staff(self, role: str) -> Actor:
        """Return the same actor with only one role of staff, the one in which they act.

        A clerk works at a counter, whichever client they have open there.
        """
        return replace(self, roles=(role,), channel="hall" if role == "clerk" else self.channel)

    def works_for(self, department: str, region: str, item: str | None = None) -> bool:
        """Whether the actor's department has the work that is stored under `department`, as its own or inherited."""
        return self.department in self.successors.list_competent(department, region, item)

    def has_role(self, role: str) -> bool:
        return role in self.roles

    def has_scope(self, scope: str) -> bool:
        """Whether the access token allows this. Whoever works on cases, or files them for others, may also call what
        reads cases."""
        return scope in self.scopes or (scope == _READS_CASES and not _MORE_SCOPES.isdisjoint(self.scopes))

    def to_dict(self) -> dict[str, Any]:
        sent = {name: getattr(self, name) for name in self.__dataclass_fields__ if name not in _NOT_SENT}
        return sent | {"mandate": self.mandate.to_dict() if self.mandate else None}

    @classmethod
    def from_dict(cls, fields: dict[str, Any]) -> Actor:
        """Read an actor from the fields of an RPC. The caller may have another version, so fields may be missing. A
        missing field gives no right."""
        return cls(
            subject=fields["subject"],
            client=fields["client"],
            channel=fields.get("channel", "web"),
            roles=tuple(fields.get("roles", ())),
            department=fields.get("department"),
            scopes=tuple(fields.get("scopes", ())),
            organisation=fields.get("organisation"),
            act=fields.get("act"),
            acr=fields.get("acr", 0),
            mandate=Mandate.from_dict(fields["mandate"]) if fields.get("mandate") else None,
            hall=fields.get("hall"),
            checks=tuple(fields.get("checks", ())),
            client_name=fields.get("client_name"),
            represents=tuple(fields.get("represents", ())),
            visitor=fields.get("visitor"),
            leader_region=fields.get("leader_region"),
            is_silent=fields.get("is_silent", False),
        )


SYSTEM_SUBJECT = "system"
SYSTEM = Actor(subject=SYSTEM_SUBJECT, client="onehall")
"""The actor for everything that the platform does by itself, for example when a deadline passes or an event arrives."""
