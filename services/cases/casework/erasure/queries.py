"""What officers see of erasures: the page of one case, and the cases that wait for them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from chassis.domain.responses.erasures import Erasures, ErasureView, TargetView
from chassis.domain.responses.notices import Notice
from chassis.domain.responses.worklist import WorkRow, WorkRows
from chassis.util.pagination import cursor_after, decode, require_limit
from chassis.util.timestamps import time_view
from onehall.contracts import access
from services.cases.casework.erasure import answer_copies, result_copies, store
from services.cases.casework.erasure.access import require_eraser
from services.cases.casework.erasure.commands import has_lapsed
from services.cases.casework.erasure.files import FileTarget, list_files
from services.cases.casework.erasure.protection import list_values, load_protection
from services.cases.casework.erasure.store import Erasure
from services.cases.casework.erasure.text_copies import Copy
from services.cases.casework.erasure.texts import TextTarget, list_texts
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.handling import assignable_officers
from services.cases.core.locking_and_history import require_case
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.attachments.domain import CLEAN
from services.cases.documents.attachments.views import attachment_view
from services.cases.documents.notices.queries import load_notices
from services.cases.documents.results import store as results
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow.case import Case


def get_erasures(tx: Transaction, number: str, name: str | None = None) -> Erasures:
    """`name` is the reader's own. The access is logged."""
    case = require_case(cases.load_case(tx.session, number) if is_case_number(number) else None, number[:64])
    require_eraser(tx.actor, case)
    access_log.log_access(tx, case, access.CASE)
    files = list_files(tx, case)
    numbers = {number}
    for target in files:
        numbers.update(target.other_numbers)
    of_bundle = store.list_of_cases(tx.session, numbers)
    own = [erasure for erasure in of_bundle if erasure.number == number]
    file_targets = [_describe_file(tx, target, of_bundle) for target in files]
    return Erasures(
        case=case_view(tx, case),
        targets=file_targets + _describe_texts(tx, case),
        erasures=_describe_erasures(tx, case, own, name),
    )


def list_waiting(tx: Transaction, cursor: str | None, limit: int | None) -> WorkRows:
    """List the department's cases in which an erasure waits. The caller has checked that the actor is an officer."""
    size = require_limit(limit)
    rows = store.list_waiting_cases(tx.session, tx.actor, decode(cursor, is_case_number) or "", size + 1)
    items: list[WorkRow] = [{**case_view(tx, case)} for case in rows[:size]]
    return WorkRows(items=items, next=cursor_after(rows, size, lambda case: case.number))


def _describe_file(tx: Transaction, target: FileTarget, erasures: Sequence[Erasure]) -> TargetView:
    agreed = {erasure.number for erasure in erasures if erasure.target == target.key and erasure.status == "agreed"}
    awaited = [use.case.handed_over(tx.places.successors) for use in target.others if use.case.number not in agreed]
    return TargetView(
        key=target.key,
        places=[target.place],
        file=attachment_view(target.file),
        has_preview=target.file.status == CLEAN and not target.file.is_set_aside,
        texts=[],
        is_printed=target.is_printed,
        is_quoted=False,
        is_in_result=False,
        is_kept=False,
        has_sealed_copy=tx.has_seals and bool(target.results) and not (target.is_printed or target.file.is_result),
        awaited=sorted({case.department for case in awaited}),
    )


@dataclass(slots=True)
class _Remaining:
    """The texts that no erasure reaches, so that both officers know what stays."""

    in_results: set[str] = field(default_factory=set)
    protected: set[str] = field(default_factory=set)


def _describe_texts(tx: Transaction, case: Case) -> list[TargetView]:
    texts = list_texts(tx, case)
    remaining = _load_remaining(tx, case, texts)
    sealed = [notice for notice in load_notices(tx, case.number) if notice["sealed"]] if tx.has_seals else []
    return [_describe_text(tx, target, texts, remaining, sealed) for target in texts]


def _load_remaining(tx: Transaction, case: Case, targets: Sequence[TextTarget]) -> _Remaining:
    issued = results.list_of_case(tx.session, tx.ciphers.results, case.number)
    protection = load_protection(tx, case, issued)
    remaining = _Remaining()
    for result, content in issued:
        if result.is_void:
            remaining.protected |= result_copies.list_kept_texts(content, protection)
        else:
            remaining.in_results |= result_copies.list_stated_texts(content)
    remaining.protected |= _list_kept_answers(tx, case, targets)
    return remaining


def _list_kept_answers(tx: Transaction, case: Case, targets: Sequence[TextTarget]) -> set[str]:
    erasable = set()
    for target in targets:
        for copy in target.copies:
            if copy.place["kind"] == "answer":
                erasable.add((copy.place["field"], copy.texts[0]))
    kept = set()
    for form in answer_copies.list_forms(tx, case):
        for value in list_values(form):
            if (value.path, value.text) not in erasable:
                kept.add(value.text)
    return kept


def _describe_text(
    tx: Transaction, target: TextTarget, of_case: Sequence[TextTarget], remaining: _Remaining, sealed: Sequence[Notice]
) -> TargetView:
    return TargetView(
        key=target.key,
        places=[copy.place for copy in target.copies],
        file=None,
        has_preview=False,
        texts=list(target.texts),
        is_printed=False,
        is_quoted=any(other.quotes(target) for other in of_case if other is not target),
        is_in_result=_is_within(target, remaining.in_results),
        is_kept=_is_within(target, remaining.protected),
        has_sealed_copy=tx.has_seals and any(_is_sealed(copy, sealed) for copy in target.copies),
        awaited=[],
    )


def _is_sealed(copy: Copy, sealed: Sequence[Notice]) -> bool:
    kind = copy.place["kind"]
    if kind == "entry":
        return any(notice["sequence"] == copy.place["sequence"] for notice in sealed)
    if kind in ("answer", "person"):
        return any(notice["applicant"] in copy.texts or notice["named"] in copy.texts for notice in sealed)
    return kind == "result"


def _is_within(target: TextTarget, others: Collection[str]) -> bool:
    return any(typed in other for typed in target.texts for other in others)


def _describe_erasures(
    tx: Transaction, case: Case, erasures: Sequence[Erasure], reader_name: str | None
) -> list[ErasureView]:
    officers: list[str] = []
    for erasure in erasures:
        officers += erasure.officers
    names = assignable_officers.names_of(tx, officers)
    if reader_name:
        names[tx.actor.hand] = reader_name
    return [_describe_erasure(tx, case, erasure, names) for erasure in erasures]


def _describe_erasure(tx: Transaction, case: Case, erasure: Erasure, names: Mapping[str, str]) -> ErasureView:
    return ErasureView(
        id=erasure.id,
        target=erasure.target,
        place=erasure.place,
        reason=erasure.reason,
        status=erasure.status,
        at=time_view(erasure.erased_at or erasure.asked_at),
        is_own=erasure.asked_by == tx.actor.hand,
        has_lapsed=has_lapsed(tx, case, erasure),
        officers=[names.get(officer) for officer in erasure.officers],
    )
