"""Types of the import of staff from a sheet. The gateway and the command line read the sheet, and `identity` compares
it with the accounts."""

from typing import Final, Literal, NotRequired, TypedDict

from onehall.contracts.city import PostCount

MAX_ROWS: Final = 20_000
SHEET_ROLES: Final = ("clerk", "officer", "supervisor", "editor", "leader")
"""Operators and auditors never come from a sheet."""


class StaffRow(TypedDict):
    """A person as the sheet has them. `row` is the number of their row, by which errors and differences name them.

    `department`, `hall` and a leader's `region` are codes, which the caller has checked. Without them the person has
    none. Without `phone` or `email`, they keep theirs. Without `username`, they are recognised by their
    name together with `staff_number`, `phone`, `email` or department, and a new one gets a user name from the staff
    number or the pinyin of the name.
    """

    row: int
    name: str
    roles: list[str]
    username: NotRequired[str]
    staff_number: NotRequired[str]
    phone: NotRequired[str]
    email: NotRequired[str]
    department: NotRequired[str]
    hall: NotRequired[str]
    region: NotRequired[str]
    keeps: NotRequired[list[Literal["department", "hall", "region"]]]
    """The columns that the sheet does not have at all. An account keeps what it has there."""


StaffField = Literal["name", "username", "staff_number", "phone", "email", "roles", "department", "hall", "region"]
StaffRule = Literal[
    "required",  # also the department of an officer
    "format",  # no phone number, email address, user name or code; a name that is too long
    "unknown_role",  # `role`
    "protected_role",  # `role`: operator or auditor
    "needs_officer",  # a supervisor or an editor who is no officer
    "leader_alone",  # a leader with another role, a department or a hall
    "leader_region",  # a leader without a city or a district
    "needs_leader",  # somebody else with a region
    "duplicate",  # `row` is the same person, or has the same user name
    "ambiguous",  # several accounts could be this person (`usernames`), so the row needs a user name
    "protected_account",  # the user name is that of an operator or an auditor
    "taken",  # the user name is that of a citizen, or of a closed account
    "external_account",  # the row would change somebody whose roles come from an external login
    "verified_name",  # the row would change a name that was checked against an identity document
    "organisation",  # an organisation has the code of this department
]


class StaffError(TypedDict):
    """Why a row is refused. `rule` names the message, and `values` fill it in."""

    row: int
    field: StaffField
    rule: StaffRule
    values: dict[str, str]


class StaffDifference(TypedDict):
    """What the import does to an account. One that is `disabled` has no `row`. `fields` are those that differ in a
    changed one. `invitation` says how the person is invited, if they get a new invitation."""

    row: int | None
    username: str
    name: str
    change: Literal["added", "changed", "disabled"]
    fields: list[StaffField]
    before: NotRequired[dict[StaffField, str]]
    """What the account had in `fields`, and the department of a disabled one. Roles are separated by commas, and
    phone numbers and email addresses are left out."""
    invitation: Literal["mail", "sms", "print"] | None


class StaffNote(TypedDict):
    """What the import leaves as it is, although the row differs: an account that an operator has disabled
    (`stays_disabled`), or the phone number or email address of an account in use, which only its owner changes
    (`keeps_confirmed`)."""

    row: int
    field: StaffField
    rule: Literal["stays_disabled", "keeps_confirmed"]


class StaffImportResult(TypedDict):
    """Nothing is saved if there are `errors`.

    `differences` are all that the call has found. It saves a batch of them, and `remaining` is how many it has left:
    the caller repeats the call until that is 0. It is 0 in a dry run. `missing` counts the staff who are not in the
    sheet, and whom `disable_missing` disables.
    """

    differences: list[StaffDifference]
    errors: list[StaffError]
    notes: list[StaffNote]
    unchanged: int
    missing: int
    remaining: int
    post_changes: list[PostCount]


class ListedStaff(TypedDict):
    """A member of staff for a filled sheet, which imports without a difference. It has no phone number and no email
    address, because operators do not get to read these, and empty cells change nothing."""

    username: str
    name: str
    roles: list[str]
    department: str | None
    hall: str | None
    region: NotRequired[str | None]
