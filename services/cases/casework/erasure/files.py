"""Finds the files of a case that can be erased, and the parts of a bundle that share each."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from chassis.domain.responses.erasures import ErasurePlace
from chassis.util.timestamps import time_view
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core.joint_parts import store as joint_store
from services.cases.core.joint_parts.domain import Part
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import joint_documents, step_files, store
from services.cases.documents.attachments.domain import ISSUED_RESULT, Attachment
from services.cases.documents.results import photos
from services.cases.documents.results import store as results
from services.cases.documents.results.domain import Result
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Use:
    """A case that has the file, and what it is there."""

    case: Case
    place: ErasurePlace


@dataclass(frozen=True, slots=True)
class FileTarget:
    """`others` are the other parts of the bundle that have the file. `results` show it, or were issued with it."""

    file: Attachment
    place: ErasurePlace
    others: Sequence[Use]
    is_printed: bool
    results: Sequence[Result] = ()

    @property
    def key(self) -> str:
        return f"file.{self.file.id}"

    @property
    def other_numbers(self) -> list[str]:
        return [use.case.number for use in self.others]


def list_files(tx: Transaction, case: Case) -> list[FileTarget]:
    if case.joint:
        parts = joint_store.load_parts(tx.session, case.joint)
        numbers = [part.case.number for part in parts if part.case]
        attached = store.list_of_joint(tx.session, tx.ciphers.files, case.joint)
    else:
        parts = []
        numbers = [case.number]
        attached = store.list_of_case(tx.session, tx.ciphers.files, case.number)
    issued = [result for result, _ in results.list_of_cases(tx.session, tx.ciphers.results, numbers)]
    printed_in = _list_printed(tx, issued)
    targets = []
    for file in attached:
        if file.document == ISSUED_RESULT and file.number == case.number:
            targets += _list_issued_file(file, issued)
        # Only a file that has passed its check has a media type. The check of another may still write to the store.
        if file.is_result or file.is_unsent or file.media_type is None:
            continue
        showing = printed_in.get(file.id, [])
        is_printed = not all(result.is_void for result in showing)
        if file.joint:
            uses = _find_uses(tx, file, parts)
            if own := uses.pop(case.number, None):
                targets.append(FileTarget(file, own.place, list(uses.values()), is_printed, showing))
        elif file.number == case.number:
            targets.append(FileTarget(file, _find_place(tx, case, file, {}), (), is_printed, showing))
    return targets


def _list_printed(tx: Transaction, issued: Sequence[Result]) -> dict[str, list[Result]]:
    """Map photos to their certificates. These are rendered from the upload each time, so an erasure changes them."""
    printed_in: dict[str, list[Result]] = {}
    for result in issued:
        if photo := photos.photo_of(tx, result, tx.item(result.item, result.item_version)):
            printed_in.setdefault(photo.id, []).append(result)
    return printed_in


def _list_issued_file(file: Attachment, issued: Sequence[Result]) -> list[FileTarget]:
    """The office's own file can be erased once every result that was issued with it is void."""
    own = [result for result in issued if (result.number, result.file_sha256) == (file.number, file.sha256)]
    if not all(result.is_void for result in own):
        return []
    place = ErasurePlace(kind="result-file", at=time_view(file.created_at), is_internal=False)
    if own:
        place["result"] = own[-1].document_number
    return [FileTarget(file, place, (), is_printed=False, results=own)]


def _find_uses(tx: Transaction, file: Attachment, parts: Sequence[Part]) -> dict[str, Use]:
    """A part that has not begun has no say: its department has not seen the file, and it may never begin."""
    code = _read_code(file)
    uses = {}
    for part in parts:
        if part.case and code in joint_documents.uploadable(tx, [part], code):
            own_codes = {shared: own for own, shared in part.documents.items()}
            uses[part.case.number] = Use(part.case, _find_place(tx, part.case, file, own_codes))
    return uses


def _read_code(file: Attachment) -> str:
    """A file that a correction has set aside has a prefix and a sequence before the code of its document."""
    return file.document.split(".", 2)[2] if file.is_set_aside else file.document


def _find_place(tx: Transaction, case: Case, file: Attachment, own_codes: Mapping[str, str]) -> ErasurePlace:
    item = tx.item(case.item, case.item_version)
    place = ErasurePlace(kind="file", at=time_view(file.created_at), is_internal=False)
    if file.is_answer_photo:
        return place
    if file.is_of_step:
        _, code = step_files.key_of(file)
        place["is_internal"] = item.procedure.steps[code].is_staffs
        named = item.description.get("steps", ())
    else:
        place["document"] = joint_code(own_codes, _read_code(file))
        code = place["document"].partition("--")[0]
        named = item.description.get("documents", ())
    for described in named:
        if described["code"] == code:
            place["name"] = dict(described["name"])
    return place
