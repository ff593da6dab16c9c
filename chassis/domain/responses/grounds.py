"""What a decision rests on. These types are public, because a case's package has them (`case_record`)."""

from typing import Literal, NotRequired, TypedDict


class Person(TypedDict):
    """Somebody who has acted. `system` is the department's own system in which they did."""

    account: str
    name: str | None
    system: str | None


class CheckOutcome(TypedDict):
    """`outcome` is `passed` or `nothing-to-check`."""

    check: str
    outcome: str


class DocumentGround(TypedDict):
    """`proof` is `fetched`, `seen`, `waived`, `generated` or `unread`."""

    code: str
    name: dict[str, str]
    proof: str


class ValueGround(TypedDict):
    """`source` is `account`, `document`, `list`, `predecessor`, `office` or `statement`."""

    title: dict[str, str]
    source: str
    document: dict[str, str] | None


class ListRow(TypedDict):
    title: str
    line: int
    approved_by: Person | None
    approved_at: str | None


class Signature(TypedDict):
    """`by` is null in the applicant's export of their personal data."""

    role: Literal["proposed", "reviewed", "signed"]
    by: Person | None
    at: str


class Grounds(TypedDict):
    """What a decision rests on. Only an automatic one has `checks` and `documents`. `warnings` are the confirmed ones
    that concern no other case. They are null if the caller did not ask for warnings. `reason` is
    null unless the officer has written it for the case file. Only a decision that was proposed and then signed has
    `signatures`."""

    is_automatic: bool
    checks: list[CheckOutcome]
    documents: list[DocumentGround]
    values: list[ValueGround]
    list_row: ListRow | None
    warnings: list[str] | None
    steps_not_passed: list[dict[str, str]]
    reason: str | None
    signatures: NotRequired[list[Signature]]
