"""Declarations on the pages: what applicants declare instead of handing in a document, and the result of the later
check."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.documents import DocumentsView
from gateway.i18n import Catalogue
from gateway.pages.documents.attachments import OPEN, document_names
from gateway.web.page import Page

DECLARED: Final = "_declare"
"""The name of the checkboxes for declarations. No field of an item's form can have this name."""
MAX_DECLARED = 30


@dataclass(frozen=True, slots=True)
class Offer:
    """A document that the applicant may replace by a declaration, and the text of the declaration."""

    code: str
    name: str
    words: str
    is_ticked: bool


def declarable(
    item: dict[str, Any], found: DocumentsView | None, translate: Catalogue, ticked: Collection[str] = ()
) -> list[Offer]:
    """Return the declarations that the applicant can make in place of documents. `found` has the documents of the draft
    or case, or is `None` if there is none yet."""
    if "declaration" not in item:
        return []
    names, words = document_names(item, translate), translate.pick(item["declaration"])
    every = [each["code"] for each in item["documents"] if each.get("may_be_declared")]
    codes = every if found is None else found["declarable"]
    wholes = {document["code"] for document in item["documents"] if document.get("is_split")}
    return [Offer(code, names[code], words, code in ticked) for code in codes if code not in wholes]


def declared_in(posted: FormData) -> list[str]:
    """Return the documents for which a declaration was ticked. `cases` checks whether they may be declared."""
    return list(dict.fromkeys(str(code)[:64] for code in posted.getlist(DECLARED)))[:MAX_DECLARED]


def declared(item: dict[str, Any], found: DocumentsView, translate: Catalogue) -> list[dict[str, Any]]:
    """Return the declarations that the applicant has made, each with the name of its document. `found` has the
    documents of the draft or case."""
    names = document_names(item, translate)
    return [each | {"name": names[each["document"]]} for each in found["declared"]]


def described(file: CaseFile, page: Page, ticked: Collection[str] = ()) -> dict[str, Any]:
    """Return the declarations for a case, and the result of their check. Applicants also get the declarations that they
    can still make.

    `ticked` are the checkboxes that were ticked, if the page is shown again.
    """
    case, item, found = file["case"], file["item"], file["documents"]
    may_declare = case["applicant"] == page.actor.subject and case["status"] in OPEN
    return {
        "declaring": "declaring",
        "declarable": declarable(item, found, page.translate, ticked) if may_declare else [],
        "declared": declared(item, found, page.translate),
        "declaration_check": file.get("declaration_check"),
    }
