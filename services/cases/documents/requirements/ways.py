"""The ways in which a document is provided. Each has its rule and its SQL here, and all readers get it from `WAYS`.

`docs/develop/recipes/documents.md` says how to add one.

What is uploaded, seen, declared or stated absent under a compound material (`is_split`) counts for each of its parts,
in that same way.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from enum import Enum, auto
from typing import Final

from onehall.contracts.questions import Document
from services.cases.core.store import is_undone
from services.cases.documents.absences.domain import is_excusable
from services.cases.documents.attachments.domain import CLEAN, HANDED_IN, Attachment, is_members_card
from services.cases.documents.confirmations.record import Confirmation
from services.cases.documents.declarations.domain import Declaration, active_documents
from services.cases.documents.evidence import domain as evidence
from services.cases.rules.workflow.correction_history import OUTDATED_FORMS, Request

Records = Mapping[str, datetime]
"""When documents were last provided in one way, by their codes. One from before a request does not answer it."""
ALWAYS: Final = datetime.max.replace(tzinfo=UTC)


class Category(Enum):
    """What readers know of a way. It decides how pages, bookings, the case file and the figures show the document."""

    UPLOADED = auto()
    SEEN = auto()
    FETCHED = auto()
    DECLARED = auto()
    WAIVED = auto()
    CONFIRMED = auto()
    GENERATED = auto()
    ABSENT = auto()


class Visit(Enum):
    """Whether the applicant has yet to come in person, and so brings originals."""

    DUE = auto()
    DEPENDS_ON_ANSWERS = auto()
    NONE = auto()


@dataclass(frozen=True, slots=True)
class Facts:
    """What is known about the documents of an application. Whatever is left out provides nothing."""

    is_company: bool = False
    is_identified: bool = False
    """Whether a clerk has seen the applicant's ID card, and the form names nobody else."""
    is_by_representative: bool = False
    """Whether the company's legal representative files, and a clerk has seen their ID card."""
    is_for_applicant: bool = False
    """Whether the reader is the applicant, for whom it counts that they can do no more about a document."""
    files: Sequence[Attachment] = ()
    seen: Records = field(default_factory=dict)
    declarations: Sequence[Declaration] = ()
    evidence: Mapping[str, str] = field(default_factory=dict)
    """The status of each document's evidence."""
    absent: Mapping[str, str] = field(default_factory=dict)
    """The applicant's reasons for not having documents."""
    confirmations: Sequence[Confirmation] = ()
    fillable: Collection[str] = ()
    """The forms whose content are the answers."""
    check_code: str = ""
    may_confirm: bool = False
    """Whether the reader's confirmation would count."""
    is_filed: bool = True
    generated: Collection[str] = ()
    obtainable: Collection[str] = ()
    """What could be fetched if the applicant consented."""
    demanded: Collection[str] = ()
    """What staff have ever requested by name."""
    request: Request | None = None
    """The last request of staff."""
    is_answer_awaited: bool = False
    visit: Visit | None = None
    """What a case's progress or a bundle's parts say about the visit. Without it, the answers decide."""
    kept: Collection[str] = ()
    """Documents that keep their line although the answers no longer ask for them."""
    records: Mapping[Way, Records] = field(default_factory=dict)
    """What the ways' SQL has found."""


@dataclass(frozen=True, slots=True, eq=False)
class Way:
    """A way provides a document if its `rule` allows that, and if `sql` or `find` has a record of it. A way with
    neither needs no record.

    `sql` selects the application's key (`owner`), the document's code, and the time at which the document was provided.
    It reads the table `asked`, which has a row for each draft, case or joint case, with these columns:

    - `owner`: return it unchanged.
    - `draft`, `number`, `joint`: the draft's id, the case number and the joint case, or NULL.
    - `applicant`, `item`: the applicant, and the item's code.
    - `filed_at`: the time of filing, or the current time for a draft. Compare times with this column, so that later
      cases do not change an old case's checklist.

    The SQL takes no parameters. It needs an index, because the worklist runs it for a whole page of cases. It does not
    run for somebody who has booked a visit without starting an application. A joint case has its own document codes,
    which can differ from those of its parts. To read the case's history, copy `SEEN`, which skips undone entries.
    """

    name: str
    category: Category
    rule: Callable[[Document, Facts], bool] = lambda document, facts: True
    sql: str | None = None
    """Selects `owner`, the document's code and a time from `asked` (`store`). NULL is `ALWAYS`."""
    find: Callable[[Facts], Records] | None = None
    """Finds the same in what a page loads anyway, which saves the statement."""
    is_void: Callable[[Document, Facts], bool] = lambda document, facts: False
    """Whether it stays on record, but does not count."""
    is_proof: bool = False
    """Whether automatic approval takes the document as proven, without a comparison."""

    def counts(self, document: Document, facts: Facts) -> bool:
        return self.rule(document, facts) and not self.is_void(document, facts)

    def list_records(self, facts: Facts) -> Records | None:
        if self.find is None and self.sql is None:
            return None
        found = self.find(facts) if self.find else {}
        return {**found, **facts.records.get(self, {})}


def always(documents: Iterable[str]) -> Records:
    return dict.fromkeys(documents, ALWAYS)


def _list_checked_at(files: Iterable[Attachment]) -> Records:
    """Once a file is clean, `expires_at` is the time of its check. Nobody could read it before."""
    records: dict[str, datetime] = {}
    for file in files:
        if file.status in HANDED_IN:
            at = file.expires_at if file.status == CLEAN else ALWAYS
            records[file.document] = max(at, records.get(file.document, at))
    return records


UPLOADED: Final = Way(
    "uploaded",
    Category.UPLOADED,
    sql="SELECT owner, document, checked_at FROM files WHERE NOT is_unsent AND NOT is_reused",
    find=lambda facts: _list_checked_at(file for file in facts.files if not (file.is_unsent or file.is_reused)),
)
REUSED: Final = Way(
    "reused",
    Category.UPLOADED,
    sql="SELECT owner, document, checked_at FROM files WHERE NOT is_unsent AND is_reused",
    find=lambda facts: _list_checked_at(file for file in facts.files if file.is_reused and not file.is_unsent),
)
UNSENT: Final = Way(
    "unsent",
    Category.UPLOADED,
    rule=lambda document, facts: facts.is_for_applicant,
    sql="SELECT owner, document, checked_at FROM files WHERE is_unsent",
    find=lambda facts: _list_checked_at(file for file in facts.files if file.is_unsent),
)
SEEN: Final = Way(
    "seen",
    Category.SEEN,
    sql=f"""
        SELECT owner, code, entry.at
        FROM asked JOIN case_history AS entry USING (number), jsonb_array_elements_text(entry.details -> 'seen') AS code
        WHERE entry.details ? 'seen' AND NOT {is_undone("entry")} AND NOT EXISTS (
            SELECT FROM case_history AS later WHERE later.number = entry.number AND later.sequence > entry.sequence
                AND later.details -> '{OUTDATED_FORMS}' ? code
        )
    """,  # noqa: S608 - of constants
    find=lambda facts: facts.seen,
    # The photo that a certificate shows has to be a file.
    is_void=lambda document, facts: bool(document.described.get("is_printed")),
    is_proof=True,
)


def _is_anothers(document: Document, facts: Facts) -> bool:
    """What was found by the applicant's own number does not stand for somebody else's document."""
    return document.holder == "other" and document.source == "applicant" and not document.keys


FETCHED: Final = Way(
    "fetched",
    Category.FETCHED,
    sql="SELECT owner, document, NULL FROM asked JOIN evidence USING (number) WHERE status = 'used'",
    find=lambda facts: always(code for code, status in facts.evidence.items() if status == evidence.USED),
    is_void=_is_anothers,
)
ASKED: Final = Way(
    "asked",
    Category.FETCHED,
    sql="SELECT owner, document, NULL FROM asked JOIN evidence USING (number) WHERE status IN ('asked', 'provided')",
    find=lambda facts: always(
        code for code, status in facts.evidence.items() if status in (evidence.ASKED, evidence.PROVIDED)
    ),
    is_void=_is_anothers,
)
"""The source is asked, or the applicant has yet to accept its response. So staff do not have the document."""
DECLARED: Final = Way(
    "declared",
    Category.DECLARED,
    sql="SELECT owner, document, NULL FROM asked JOIN declarations USING (number) WHERE demanded_at IS NULL",
    find=lambda facts: always(active_documents(facts.declarations)),
)
CONFIRMED: Final = Way(
    "confirmed",
    Category.CONFIRMED,
    rule=lambda document, facts: document.is_confirmable,
    sql="SELECT owner, document, NULL FROM asked JOIN form_confirmations USING (number) WHERE is_current",
    find=lambda facts: always(given.document for given in facts.confirmations if given.is_current),
    # Staff who request the form itself, and not one of its answers, want it signed.
    is_void=lambda document, facts: document.code in facts.demanded,
)
ABSENT: Final = Way(
    "absent",
    Category.ABSENT,
    sql="""
        SELECT owner, CASE WHEN joint IS NULL THEN document ELSE code_in_part(asked.number, document) END, NULL
        FROM asked JOIN absent_documents AS absent ON absent.number = coalesce(joint, asked.number)
    """,
    find=lambda facts: always(facts.absent),
    is_void=lambda document, facts: not is_excusable(document) or document.code in facts.demanded,
)


def _is_verified_card(document: Document, facts: Facts) -> bool:
    """A linked 工伤职工身份证 is the applicant's when the worker files, but not the member's when the employer does."""
    if not (facts.is_identified and document.is_own_id):
        return False
    return not facts.is_company or is_members_card(document)


OWN_LICENCE: Final = Way(
    "own-licence",
    Category.WAIVED,
    # A company has an account only once a clerk or the register has confirmed its licence.
    rule=lambda document, facts: facts.is_company and document.is_own_licence,
    is_proof=True,
)
OWN_ID: Final = Way("own-id", Category.WAIVED, rule=_is_verified_card, is_proof=True)
REPRESENTATIVE_ID: Final = Way(
    "representative-id",
    Category.WAIVED,
    rule=lambda document, facts: facts.is_by_representative and document.is_representative_id,
    is_proof=True,
)
GENERATED: Final = Way(
    "generated", Category.GENERATED, rule=lambda document, facts: document.code in facts.generated, is_proof=True
)
HELD_LICENCE: Final = Way("held-licence", Category.WAIVED)
"""The applicant has chosen their electronic licence. The form then drops its document, so this is not in `WAYS`."""

WAYS: Final = (
    UPLOADED,
    REUSED,
    UNSENT,
    SEEN,
    FETCHED,
    ASKED,
    DECLARED,
    CONFIRMED,
    OWN_LICENCE,
    OWN_ID,
    REPRESENTATIVE_ID,
    GENERATED,
    ABSENT,
)
