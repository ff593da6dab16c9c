"""The photo on a certificate: a picture that its holder has handed in with the application, or that the counter has
taken."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotPermitted
from onehall.contracts.events import CasePhotoRequested
from onehall.contracts.files import MEDIA_TYPES, PICTURES
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import locking_and_history
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain as files
from services.cases.documents.attachments import store
from services.cases.documents.attachments.domain import Attachment, printed_in
from services.cases.documents.results.domain import CERTIFICATE, Result
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

ASK: Final = "ask_for_photo"
REQUEST_INTERVAL: Final = timedelta(days=1)
"""After this time, staff can ask an applicant for the photo again."""

MISSING, REQUESTED, ARRIVED = "missing", "requested", "arrived"

_MEDIA_TYPES: Final = tuple(MEDIA_TYPES[kind] for kind in PICTURES)
_STATES: Final = text(
    f"""
    SELECT number, CASE WHEN EXISTS (
        SELECT FROM attachments AS file WHERE (file.number = cases.number OR file.joint = cases.joint)
            AND {store.document_in("file", "cases.number")} = printed.document
            AND file.status = '{files.CLEAN}' AND file.media_type = ANY(:pictures) AND NOT {store.is_unsent("file")}
            AND {store.rejected_at("file")} IS NULL
    ) THEN '{ARRIVED}' WHEN EXISTS (
        SELECT FROM case_history WHERE case_history.number = cases.number AND event = '{CasePhotoRequested.type}'
    ) THEN '{REQUESTED}' ELSE '{MISSING}' END AS state
    FROM unnest(CAST(:numbers AS text[]), CAST(:documents AS text[])) AS printed (number, document)
    JOIN cases USING (number)
    """  # noqa: S608 - the text has no user input
)
_HAS_ERASED_NEWER: Final = text(
    """
    SELECT EXISTS (
        SELECT FROM erasures WHERE number = :number AND status = 'erased' AND place ->> 'document' = :document
            AND CAST(place ->> 'at' AS timestamptz) BETWEEN :since AND :until AND erased_at >= :until
    )
    """
)


def list_states(tx: Transaction, listed: Iterable[Case]) -> dict[str, str]:
    """Map the numbers of open cases whose certificate shows a photo to `MISSING`, `REQUESTED` or `ARRIVED`.

    An upload has no event, so this is how a department's own system learns that the photo has come.
    """
    printed = {
        case.number: document
        for case in listed
        if case.status in states.OPEN and (document := printed_in(tx.item(case.item, case.item_version).description))
    }
    values = {"numbers": list(printed), "documents": list(printed.values()), "pictures": list(_MEDIA_TYPES)}
    return {row.number: row.state for row in tx.session.execute(_STATES, values)} if printed else {}


def photo_errors(tx: Transaction, case: Case, item: ServiceItem) -> list[Fault]:
    """Return an error if the certificate of this case would have no photo."""
    document = printed_in(item.description)
    if document is None or _has_picture(tx, case, document):
        return []
    return [Fault(pointer=f"/documents/{document}", rule="printed", value=document)]


def _has_picture(tx: Transaction, case: Case, document: str) -> bool:
    handed_in = store.list_of_case(tx.session, tx.ciphers.files, case.number)
    return any(file.document == document and _is_printable(file) for file in handed_in)


def _is_printable(file: Attachment) -> bool:
    """An applicant can still delete an unsent file, which may belong to a correction of another part."""
    return file.status == files.CLEAN and file.media_type in _MEDIA_TYPES and not (file.is_rejected or file.is_unsent)


def ask_for_photo(tx: Transaction, number: str, note: str | None = None) -> None:
    """Ask the applicant of an open case to bring the photo that its certificate shows.

    This is no request for a correction, because the office should have taken the picture: the case continues, and
    cannot lapse over it. A second press on the same day changes nothing. Raise `NotFound`, `NotPermitted`, or
    `ActionNotAllowed` if the photo is there or not needed.
    """
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), str(number)[:64])
    roles.require_visible(tx.actor, case)
    if not roles.may_work_on(tx.actor, case):
        raise NotPermitted(ASK)
    document = printed_in(tx.item(case.item, case.item_version).description)
    if document is None or _has_picture(tx, case, document) or case.status not in states.OPEN:
        raise ActionNotAllowed(ASK, case.status)
    history = cases.load_history(tx, case.number)
    if not any(entry.event == CasePhotoRequested.type and entry.at > tx.now - REQUEST_INTERVAL for entry in history):
        role = next(part for part in roles.roles_of(tx.actor, case) if part in states.STAFF)
        locking_and_history.add_history_entry(
            tx, case, CasePhotoRequested, tx.actor.as_staff(role), note, document=document
        )


def photo_of(tx: Transaction, result: Result, item: ServiceItem) -> Attachment | None:
    """Return the newest picture from before the certificate was issued, if the item's certificates have a photo.

    The picture is found again each time and not stored with the result, so that nothing is added to a decided case. If
    there is only a damaged one, it is returned: a certificate must not be made without its photo then.
    """
    document = _find_document(result, item)
    if document is None:
        return None
    photo = _choose_photo(store.list_of_case(tx.session, tx.ciphers.files, result.number), document, result)
    if photo and result.is_void and _has_erased_newer(tx, result, photo):
        return None
    return photo


def _was_rejected(photo: Attachment, result: Result) -> bool:
    """A later request, in a reopened case or in another part of a joint case, does not change a certificate."""
    return photo.rejected_at is not None and photo.rejected_at <= result.issued_at


def _has_erased_newer(tx: Transaction, result: Result, photo: Attachment) -> bool:
    """An older picture must not take the place of the one that was printed and then erased."""
    values = {"number": result.number, "document": photo.document, "since": photo.created_at, "until": result.issued_at}
    return bool(tx.session.execute(_HAS_ERASED_NEWER, values).scalar())


def find_draft_photo(handed_in: Sequence[Attachment], result: Result, item: ServiceItem) -> str | None:
    """Return the id of the picture that an approval would print now. The caller has loaded the case's files."""
    document = _find_document(result, item)
    if document is None:
        return None
    photo = _choose_photo([file for file in handed_in if _is_printable(file)], document, result)
    return photo.id if photo else None


def prevent_replacement(tx: Transaction, handed_in: Sequence[Attachment], approved_id: str) -> None:
    """A newer photo that passes its check after the approval would be printed unseen. So the officer waits for a file
    that is being checked. An incomplete upload may never end, so it is cancelled. So is a photo in an unsent correction
    of another part of the joint case."""
    approved = next(file for file in handed_in if file.id == approved_id)
    newer = [
        file for file in handed_in if file.document == approved.document and file.created_at >= approved.created_at
    ]
    for file in newer:
        if file.status == files.RECEIVED:
            raise InvalidInput([Fault(pointer="/result/digest", rule="photoUnchecked", value=True)])
        if file.status == files.UPLOADING or file.is_unsent:
            store.abandon(tx.session, file.id)


def _find_document(result: Result, item: ServiceItem) -> str | None:
    return printed_in(item.description) if result.form == CERTIFICATE else None


def _choose_photo(handed_in: Sequence[Attachment], document: str, result: Result) -> Attachment | None:
    """A rejected picture allows no approval. It still ranks, because a stored certificate may have no other."""
    pictures = [
        each
        for each in handed_in
        if each.document == document
        and each.status in (files.CLEAN, files.REFUSED)
        # a file that was refused at its first check has no media type
        and each.media_type in _MEDIA_TYPES
        and each.created_at <= result.issued_at
    ]

    def rank(picture: Attachment) -> tuple[bool, bool, bool, datetime]:
        is_clean = picture.status == files.CLEAN
        return not picture.is_unsent, not _was_rejected(picture, result), is_clean, picture.created_at

    return max(pictures, key=rank, default=None)


def shown_photo(tx: Transaction, result: Result, item: ServiceItem) -> str | None:
    """Return the id of the picture on the certificate (`photo_of`), if people can view it."""
    photo = photo_of(tx, result, item)
    return photo.id if photo and photo.status == files.CLEAN else None
