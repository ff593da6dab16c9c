"""Who has filed a case, and whether their identity was verified.

An identity is verified if a register, an external login, a clerk or a partner has confirmed who somebody is. A second
factor has not: it raises the level of assurance (`acr`), but everybody can add one to an account with a false name.
"""

from typing import Final, Literal, NotRequired, TypedDict

Status = Literal["verified", "unverified", "not-recorded"]
Comparison = Literal["same", "differs", "not-compared"]
Route = Literal["self", "agent", "counter", "written-authority", "partner"]
PartyRole = Literal["applicant", "agent", "stated-company"]
CompanyState = Literal["registered", "deregistered", "unknown"]
Requirement = Literal["required", "optional"]
REQUIREMENTS: Final[tuple[Requirement, ...]] = ("required", "optional")


class Verification(TypedDict):
    """`method` says who has confirmed the identity, such as `registry`, `upstream`, `counter` or `partner`."""

    method: str
    at: str


class Person(TypedDict):
    """Without a `verification`, the `name` is only what the person has stated."""

    name: str
    verification: Verification | None


class Filer(TypedDict):
    """The applicant is a `person` or has the name `company`. `agent` is the guardian, the agent or the company's member
    who has filed for them. `identity` is `verified` if it is for each of these people."""

    identity: Status
    route: Route | None
    person: Person | None
    company: str | None
    agent: Person | None
    company_verification: NotRequired[Verification]


class FiledBy(Filer):
    """`comparisons` has an outcome for each answer that is about the applicant."""

    comparisons: dict[str, Comparison]


class Party(TypedDict):
    """A person has their name at the filing, and a company its current one. `is_member` says whether the applicant
    belongs to a stated company now, or the account of a company's agent to that company. None is unknown."""

    role: PartyRole
    kind: Literal["person", "company"]
    name: str | None
    credit_code: NotRequired[str | None]
    former_names: NotRequired[list[str]]
    state: NotRequired[CompanyState]
    is_member: NotRequired[bool | None]
