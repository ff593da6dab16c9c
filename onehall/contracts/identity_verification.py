"""Who has filed a case, and whether their identity was verified.

An identity is verified if a register, an external login, a clerk or a partner has confirmed who somebody is. A second
factor has not: it raises the level of assurance (`acr`), but everybody can add one to an account with a false name.
"""

from datetime import datetime
from typing import Annotated, Final, Literal, NotRequired, TypedDict

Status = Literal["verified", "unverified", "not-recorded"]
Comparison = Literal["same", "differs", "not-compared"]
Route = Literal["self", "agent", "counter", "written-authority", "partner"]
PartyRole = Literal["applicant", "agent", "stated-company"]
CompanyState = Literal["registered", "deregistered", "unknown"]
Requirement = Literal["required", "optional"]
REQUIREMENTS: Final[tuple[Requirement, ...]] = ("required", "optional")


class Verification(TypedDict):
    method: str
    """who has confirmed it"""
    at: Annotated[str, datetime]


class Person(TypedDict):
    name: str
    """the name of the account. Without `verification`, nobody has confirmed it"""
    verification: Verification | None


class Filer(TypedDict):
    identity: Status
    """`verified` only if that is true of `person` and of `agent`"""
    route: Route | None
    """how it was filed, or null if that was not recorded"""
    person: Person | None
    """the applicant, unless that is a company"""
    company: str | None
    """the name of the company that applies"""
    company_verification: NotRequired[Verification]
    """how and when the company's business licence was verified"""
    agent: Person | None
    """the guardian, agent or company's member who has filed it"""


class FiledBy(Filer):
    comparisons: dict[str, Comparison]
    """the answers about the applicant, by field, compared with what the account has confirmed"""


class Party(TypedDict):
    role: PartyRole
    """`stated-company`: a person has typed its code. The case is still the person's"""
    kind: Literal["person", "company"]
    name: str | None
    """a person's at the filing, a company's now. Null if it was not recorded"""
    credit_code: NotRequired[str | None]
    former_names: NotRequired[list[str]]
    state: NotRequired[CompanyState]
    """of a company. `unknown`: it is not confirmed here"""
    is_member: NotRequired[bool | None]
    """whether the applicant belongs to the stated company now, or the agent to theirs. Null if unknown"""
