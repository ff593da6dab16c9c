"""The draft of a result, as `cases` sends it to whoever may approve the case."""

from typing import Final, Literal, NotRequired, TypedDict

from chassis.domain.responses.open_data import Answer, JsonSchema
from chassis.domain.responses.results import AnnexView, StatedField

MAX_LINE: Final = 500
MAX_NAME: Final = 100

LICENCE_PARTICULARS: Final = "licence_particulars"
"""The granted field that is the free line of a confirmed family."""
GRANTED_ROWS: Final = (":granted_line", ":amount", ":months")
"""The private rows of a result that say what was granted. The others say for whom, and to which account."""

ANSWER_ABOUT_OTHER: Final = "answer-about-other"
"""A note of a draft: the enquiry names somebody else, so only a counter hands out its answer."""
ANSWER_AT_COUNTER: Final = "answer-at-counter"
"""A note of a draft: whoever has filed the enquiry could not read its answer in the way in which they filed."""
BALANCE_UNCHECKED: Final = "balance-unchecked"
"""A note of a draft: a record limits the payment, but the case has none, or the reader may not read it."""

Asking = Literal["no", "folded", "open", "required", "named"]


class AskedEntries(TypedDict):
    granted_line: Asking
    payment: Asking
    concerned: Asking
    valid_until: Asking


class DraftPayment(TypedDict):
    amount: str
    period: str
    first_month: str | None
    last_month: str | None


class DraftPerson(TypedDict):
    name: str
    id_number: str | None


class ProposedEntries(TypedDict):
    granted_line: str | None
    payment: DraftPayment | None
    concerned: DraftPerson | None
    valid_until: str | None


class DraftAccount(TypedDict):
    entered_by: str | None
    """the way in which it was entered, such as `self`; null if that is unknown"""
    is_half_replaced: bool
    """of bank and number, only one is still that of an earlier case"""


class DraftBalance(TypedDict):
    title: dict[str, str]
    amount: str
    as_of: str
    """when the register has stated it. It may have changed since"""


class DraftSubject(TypedDict):
    pointer: str
    """the member of the approval that takes the line: `/granted/licence_particulars` or `/result/granted_line`"""
    words: str | None
    """what the applicant has written. Offer it to the officer, and never send it unread"""


class EditableValue(TypedDict):
    name: str
    question: JsonSchema
    """its JSON Schema"""
    value: Answer
    is_required: bool


class ResultDraft(TypedDict):
    digest: str
    """send it with the approval, which is refused if the draft has changed"""
    form: str
    name: dict[str, str]
    item_name: dict[str, str]
    department_name: dict[str, str]
    situation: dict[str, str]
    """the name of the chosen situation; empty if there is none"""
    person: str | None
    """the person who holds it, although the form names a company"""
    company_name: str | None
    """the holding company's registered name, which no correction of the case changes"""
    fields: list[StatedField]
    annex: list[AnnexView]
    numbered: list[dict[str, str]]
    """the titles of the numbers that the approval gives"""
    has_validity: bool
    valid_from: str | None
    valid_until: str | None
    default_until: str | None
    """the last day if the approval clears the proposed one"""
    granted_until: str | None
    """the granted field that is the last day"""
    granted_rows: dict[str, str]
    """for each granted field whose value a successor keeps, the name of its row in `fields`"""
    before: list[StatedField]
    editable: list[EditableValue]
    unstated: list[StatedField]
    notes: list[str]
    """warnings to show with the draft. Once the officer has seen them, send their codes in `confirmed`"""
    describes_change: bool
    """the applicant has written what changes, so the result must state a change or have a file"""
    needs_check: bool
    """whether the approval must send `checked`"""
    asks: AskedEntries
    proposed: ProposedEntries
    has_unnamed_grants: bool
    """earlier grants do not say whom they concern, so the duplicate check cannot find a person in them"""
    lacks_account: bool
    """the service may pay, and the case names no account"""
    account: DraftAccount | None
    public_holder: list[str]
    """what a verification will show of the holder"""
    public_titles: list[dict[str, str]]
    """the titles of the values that it will show whole"""
    photo: NotRequired[str]
    """the id of the file that is printed on the certificate"""
    balance: NotRequired[DraftBalance]
    """the balance in the applicant's record, with which the officer compares the payment"""
    subject: NotRequired[DraftSubject]
    """present if the officer must state what the result is about, or confirm the warning `no-subject`"""


class TypedInput(TypedDict):
    texts: list[str]
    replaces: str
    """A checksum of what the draft had proposed, if the applicant can correct that. Otherwise it is empty."""


class TypedEntries(TypedDict):
    """What an officer has typed into a draft and not yet issued. Only their page reads it."""

    digest: str
    inputs: dict[str, TypedInput]
    """By the names of the page's inputs."""
    ticks: list[str]
