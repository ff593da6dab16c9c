"""Lists a department's distinct blanks, and reads one for its check or its review."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from math import ceil
from typing import Final

from chassis.domain.paper_forms.proposal import Proposal
from chassis.domain.responses import LanguageText
from chassis.domain.responses.paper_forms import (
    CheckedService,
    FormService,
    FormSummary,
    PaperFormList,
    PaperFormRow,
    PaperFormSample,
    PaperFormView,
)
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.catalogue.home_page import count_filings
from services.cases.catalogue.links.model import normalize
from services.cases.catalogue.source.compiler import compile_item
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access
from services.cases.item_editing.paper_forms import blanks, proposals, publication
from services.cases.item_editing.paper_forms.blanks import BlankFile, Use
from services.cases.rules.validation import field_error

PAGE_SIZE: Final = 30
_SERVICES_IN_ROW: Final = 5


def list_forms(tx: Transaction, q: str = "", state: str = "", page: int = 1) -> PaperFormList:
    """Officers who are no editors get only what is in review."""
    filings = count_filings(tx.session)
    found = [blank for blank in _list_most_filed(tx, filings) if _matches(blank, q)]
    if not access.is_editor(tx.actor):
        found = [blank for blank in found if blank.state == "submitted"]
    shown = [blank for blank in found if state in ("", blank.state)]
    pages = ceil(len(shown) / PAGE_SIZE)
    page = max(1, min(page, pages))
    return {
        "items": [_describe_row(blank, filings, q) for blank in shown[(page - 1) * PAGE_SIZE : page * PAGE_SIZE]],
        "counts": dict(Counter(blank.state for blank in found)),
        "page": page,
        "pages": pages,
    }


def list_waiting(tx: Transaction) -> dict[str, LanguageText]:
    """Return the names of the forms that the actor can approve, by their files."""
    if tx.actor.is_case_system or not tx.catalogue.blank_forms:
        return {}
    if not blanks.list_drafts(tx, status="submitted"):
        return {}
    return {blank.draft.file: blank.uses[0].name for blank in blanks.list_files(tx) if "approve" in blank.actions}


def get_form(tx: Transaction, file: str) -> PaperFormView:
    """Reviewers read it also after the review, to learn how that has ended."""
    return describe_form(tx, blanks.require_file(tx, file)) | {"next_file": _find_next(tx, file)}


def get_sample(tx: Transaction, file: str) -> PaperFormSample:
    stored = blanks.load_proposal(tx, blanks.require_file(tx, file))
    if stored is None:
        raise NotFound("file", file)
    proposal = Proposal.model_validate(stored)
    if proposals.list_question_problems(proposal):
        raise InvalidInput([field_error("/proposal", "broken", file)])
    source = proposals.make_sample_source(proposal)
    return {
        "description": compile_item(source, source["code"], online=True),
        "document": proposals.SAMPLE_DOCUMENT,
        "layout": proposals.make_layout(proposal).model_dump(mode="json"),
    }


def describe_form(tx: Transaction, blank: BlankFile) -> PaperFormView:
    stored = blanks.load_proposal(tx, blank)
    proposal = Proposal.model_validate(stored) if stored else None
    is_change = blank.draft.status != "unchanged" and bool(blank.published)
    return {
        **_summarize(blank),
        "proposal": stored,
        "published": blanks.load_published(tx, blank) if is_change else None,
        "is_signed_on_paper": proposal is not None and proposals.is_signed_on_paper(proposal),
        "services": _describe_checked(tx, blank),
        "problems": proposals.list_problems(proposal) if proposal else [],
        "actions": blank.actions,
        "reason": blank.draft.review.reason,
        "next_file": "",
    }


def _list_most_filed(tx: Transaction, filings: Mapping[str, int]) -> list[BlankFile]:
    files = blanks.list_files(tx)
    return sorted(files, key=lambda blank: (-_count_filed(blank, filings), -len(blank.uses), blank.draft.file))


def _count_filed(blank: BlankFile, filings: Mapping[str, int]) -> int:
    return sum(filings.get(code, 0) for code in publication.group_by_item(blank.uses))


def _find_next(tx: Transaction, file: str) -> str:
    others = [blank for blank in _list_most_filed(tx, count_filings(tx.session)) if blank.draft.file != file]
    waiting = [blank for blank in others if "approve" in blank.actions]
    waiting += [blank for blank in others if blank.state in ("unread", "draft") and "save" in blank.actions]
    return waiting[0].draft.file if waiting else ""


def _matches(blank: BlankFile, q: str) -> bool:
    if not q or any(use.item.code == q for use in blank.uses):
        return True
    names = {name for use in blank.uses for name in (use.file_name, *use.name.values(), *use.item.name.values())}
    return all(any(normalize(word) in normalize(name) for name in names) for word in q[:200].split())


def _sort_uses(blank: BlankFile) -> list[Use]:
    return sorted(blank.uses, key=lambda use: (not use.has_blank, use.place))


def _summarize(blank: BlankFile) -> FormSummary:
    first = _sort_uses(blank)[0]
    return {
        "file": blank.draft.file,
        "file_name": first.file_name,
        "name": first.name,
        "state": blank.state,
        "unreadable": blank.draft.unreadable,
        "revision": blank.draft.revision,
    }


def _describe_row(blank: BlankFile, filings: Mapping[str, int], searched: str) -> PaperFormRow:
    uses = sorted(_sort_uses(blank), key=lambda use: use.item.code != searched)
    questions = blank.draft.questions
    if blank.draft.status == "unchanged" and blank.last_published:
        questions = blank.last_published.questions
    return {
        **_summarize(blank),
        "services": [_describe_service(blank, use) for use in uses[:_SERVICES_IN_ROW]],
        "service_count": len(blank.uses),
        "published_count": len(blank.online),
        "is_replaced": not all(use.has_blank for use in blank.online),
        "questions": questions,
        "doubts": blank.draft.doubts,
        "filed": _count_filed(blank, filings),
    }


def _describe_service(blank: BlankFile, use: Use) -> FormService:
    return {
        "item": use.item.code,
        "name": use.item.name,
        "region": use.item.region,
        "document": use.document,
        "has_blank": use.has_blank,
        "is_published": use.form_id is not None,
        "is_lapsed": use.place in blank.lapsed,
        "has_other_form": use.has_other_form,
    }


def _describe_checked(tx: Transaction, blank: BlankFile) -> list[CheckedService]:
    unfit = publication.list_unfit(tx, blank.uses)
    latest = blank.last_published
    services: list[CheckedService] = []
    for use in _sort_uses(blank):
        # a service that has failed the last check can be submitted again, because it may have changed since
        is_included = blank.is_in_review(use) if blank.state == "submitted" else use.place not in unfit
        refusal = unfit.get(use.place) or blank.draft.review.refusals.get(use.item.code)
        differs = latest is not None and use.form_id not in (None, latest.form_id)
        services.append(
            {
                **_describe_service(blank, use),
                "is_included": is_included,
                "has_other_version": differs,
                "refusal": refusal,
            }
        )
    return services
