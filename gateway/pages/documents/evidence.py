"""Evidence on the pages: documents that the platform gets from their issuers with the applicant's consent, and a list
of one's own consents."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import PartEntry
from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.evidence import (
    ChoiceView,
    EvidenceSource,
    EvidenceView,
    FieldLabels,
    ListedRequest,
    OwnEvidence,
    Way,
)
from chassis.domain.responses.items import NamedItem
from chassis.domain.responses.joint_cases import WholeJoint
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.documents import evidence_comparison, records
from gateway.pages.documents.attachments import HANDED_IN, OPEN
from gateway.pages.forms.fields import as_posted
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of, id_number_of, why_unused
from gateway.web.dates import is_day, last_day
from gateway.web.edit_conflicts import revision_read
from gateway.web.masking import is_identifier, mask
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput

on_case = Router(prefix="/cases")
own = Router(prefix="/account/evidence")

OWN = "/account/evidence"
PAGE_SIZE = 20

CONSENT: Final = "consent"
CONSENTS: Final = "_consent"
"""The name of the checkboxes for consents. No field of an item's form can have this name."""
MAX_CONSENTS = 20

FETCHED: Final = ("asked", "provided", "used")
"""The statuses of requested evidence in which the platform has the document or is still getting it. The applicant is
then not asked for it."""
UNSUCCESSFUL: Final = ("declined", "not-found", "needs-citizen", "overdue")
"""The statuses of requested evidence in which the platform could not get the document. The page then says why, and what
to do now."""
ERROR_CODES: Final = ("too-late", "expired", "asks", "own", "changed", "unfit")
"""The reasons for which an action on evidence can be refused, as far as the page has a text for them. The page's URL
names the reason, so that the page can be reloaded."""
_CORRECTIONS: Final = ("case.corrected", "case.supplied", "case.form-corrected")
ANSWERS_CHANGED: Final = "answers-changed"
_OF_ANSWERS: Final = ("not-own", ANSWERS_CHANGED)
"""The reasons why a consent could not be used that are due to an answer in the form. When the form has been corrected,
they no longer count."""
_OF_RULES: Final = ("asks", "own")
"""Those of the `ERROR_CODES` that are rules of `cases`. Their texts are in the catalogue as `rule.evidence.asks` and
`rule.evidence.own`, and those of the others as `evidence.<code>`."""
CORRECTED: Final = "corrected"
FLASH_CODES: Final = ("withdrawn", "too-late")
MAX_REQUESTS = 3
_DONE: Final = (("use", "used"), ("decline", "declined"), ("withdraw", "wanted"))
"""The arguments of a refused decision if it was made already, because somebody has pressed the button twice."""


def described(file: CaseFile, page: Page) -> list[dict[str, Any]]:
    """Return the evidence of a case, as the page shows it to the applicant or to staff.

    Documents that were never requested are only shown to the applicant, and only while the case is open.
    """
    case, item = file["case"], file["item"]
    is_open, is_own = case["status"] in OPEN, case["applicant"] == page.actor.subject
    names = {each["code"]: each for each in item.get("documents", ()) if "code" in each}
    # without an agreement at the time of the filing, the applicant can now consent again
    unused = {code: why for code, why in _unused_consents(file).items() if is_own and why != "no-agreement"}
    needed = {*file["documents"]["missing"], *file["documents"]["may_follow"], *file.get("outstanding", ())}
    shown = []
    for evidence in file["evidence"]:
        # the case was reopened, so the document can be requested again
        status = "wanted" if evidence["status"] == "ended" and is_open else evidence["status"]
        objection = evidence.get("objection")
        if objection and status in ("wanted", "ended"):
            status = "declined"
        if evidence.get("is_record"):
            status = "unchecked" if status == "wanted" else status
        if status in ("wanted", "ended") and not (is_own and is_open):
            continue
        if status == "wanted" and "choices" in evidence and evidence["document"] not in needed:
            continue
        document = names.get(evidence["document"], {"name": evidence["document"]})
        in_vain = unused.get(evidence["document"], "") if status == "wanted" else ""
        error = _error_text(evidence["document"], page)
        shown.append(
            {
                "code": evidence["document"],
                "name": page.translate.pick(document["name"]),
                "status": status,
                "source": source_of(evidence, page.translate),
                "due_on": due_on(evidence, page),
                "valid_until": evidence["valid_until"],
                "origin": evidence["origin"],
                "is_taken_back": evidence["is_taken_back"],
                "reason": evidence["reason"],
                "is_lost": evidence["is_lost"],
                "record": records.describe_copy(evidence, page.translate),
                "says": contents_of(evidence, item, page.translate, masked=is_own),
                "check": evidence_comparison.described(evidence, item, page.translate, masked=is_own),
                "is_holder_uncompared": evidence.get("is_holder_uncompared", False) and not is_own,
                "given": _given(document, item, case["form"], page.translate),
                "also_for": names_of(evidence["also_for"], page.translate),
                "may": evidence["may"],
                "objection": objection,
                "is_disputable": is_own and is_open and is_disputable(evidence),
                "choices": describe_choices(evidence.get("choices", ()), item, page.translate),
                "is_from_register": evidence.get("is_from_register", False),
                "fault": error or (why_unused(in_vain, page.translate) if in_vain else ""),
                "is_in_vain": bool(in_vain),
                "is_outdated": in_vain == ANSWERS_CHANGED and not error,
                "is_corrected": _is_corrected(evidence["document"], page),
            }
        )
    return shown


def is_disputable(evidence: EvidenceView) -> bool:
    return evidence["status"] in ("provided", "used") and bool(evidence["fields"] or evidence.get("record"))


def list_disputed(file: CaseFile) -> set[str]:
    """Return the documents to which the applicant has objected. They may be handed in, and staff may request them."""
    return {evidence["document"] for evidence in file["evidence"] if evidence.get("objection")}


@dataclass(frozen=True, slots=True)
class ShownChoice:
    id: str
    way: Way
    is_best: bool
    label: str
    detail: str
    facts: list[tuple[str, str]]
    is_listed: bool = False


def describe_choices(choices: Iterable[ChoiceView], item: Mapping[str, Any], translate: Catalogue) -> list[ShownChoice]:
    return [
        ShownChoice(
            id=choice["id"],
            way=choice["way"],
            is_best=choice["is_best"],
            label=translate(f"offer.by-{choice['way']}"),
            detail=_describe_detail(choice, translate),
            facts=list_contents(choice, item, translate),
            is_listed=choice.get("is_listed", False),
        )
        for choice in choices
    ]


def _describe_detail(choice: ChoiceView, translate: Catalogue) -> str:
    document = translate.pick(choice["paper_name"])
    source = source_of(choice, translate)
    if "record" in choice:
        return records.describe_terms(choice["record"], document, source, translate)
    if choice.get("gives_list"):
        return translate("offer.from-list", document=document, source=source)
    return translate(f"offer.from-{choice['way']}", document=document, source=source, number=choice["id"])


def left_to_applicant(file: CaseFile) -> set[str]:
    """Return the documents that the applicant may bring, because the platform is not getting them, although another
    department or organisation may have them.

    This includes documents of an organisation that may not be asked (any more), although `file["evidence"]` lacks them.
    """
    present = {each["document"]: each["status"] for each in file["evidence"] if "choices" not in each}
    documents = file["item"].get("documents", ())
    external = {each["code"] for each in documents if each.get("source") == "department" and each.get("keys")}
    return {code for code in external | set(present) if present.get(code) not in FETCHED} | list_disputed(file)


def fetched(file: CaseFile) -> set[str]:
    """Return the codes of the documents that the platform has got from their issuers or is still getting. Nobody asks
    the applicant for them."""
    return {each["document"] for each in file["evidence"] if each["status"] in FETCHED}


def _unused_consents(file: CaseFile) -> dict[str, str]:
    """Return the documents for which the applicant gave a consent that the platform cannot use, or can no longer use.
    Each has the reason. Documents that have arrived since then are left out."""
    present = _present_documents(file["documents"])
    return {code: why for code, why in _left_unused(file["history"]).items() if code not in present}


def _present_documents(documents: DocumentsView) -> set[str]:
    """Return the codes of the documents that the applicant has handed in, or whose original staff have seen."""
    requested = documents["asked"]
    handed_in = {each["code"] for each in requested for one in each.get("files", ()) if one["status"] in HANDED_IN}
    return handed_in | set(documents["seen"])


def _left_unused(history: Iterable[PartEntry]) -> dict[str, str]:
    """Return the consents that the platform cannot use: each document, with the reason. They are found in the history
    of the case.

    A reason no longer counts if the applicant has consented again since. If it was due to an answer in the form, it no
    longer counts after a correction. But a correction may itself end a consent.
    """
    unused: dict[str, str] = {}
    for entry in history:
        details = entry.get("details") or {}
        if entry["event"].startswith("case.evidence-"):
            unused.pop(details.get("document", ""), None)
        elif entry["event"] in _CORRECTIONS:
            unused = {code: why for code, why in unused.items() if why not in _OF_ANSWERS}
        unused |= details.get("unused_consents", {})
    return unused


def unused_in_parts(joint: WholeJoint, translate: Catalogue) -> list[dict[str, str]]:
    """Return the consents that cannot be used in the open parts of a joint case, with the reasons in words. `number` is
    the case number of the part."""
    names = {each["code"]: each["name"] for each in joint["asked_documents"]}
    present = _present_documents(joint["documents"])
    numbers = [part["number"] for part in joint["parts"] if part["number"] and part["status"] in OPEN]
    return [
        {"number": number, "document": code, "name": translate.pick(names[code]), "reason": why_unused(why, translate)}
        for number in numbers
        for code, why in _left_unused(entry for entry in joint["history"] if entry["number"] == number).items()
        # a part that has not begun requests its documents later
        if code in names and code not in present and why != "later-part"
    ]


def never_requested(file: CaseFile, documents: list[dict[str, Any]], translate: Catalogue) -> list[dict[str, str]]:
    """Return the documents that were not requested because the consent could not be used, with the reasons in words.
    Documents in `file["evidence"]` are left out, since the page shows them elsewhere. `documents` are those of the
    page."""
    unused, offered = _unused_consents(file), {each["document"] for each in file["evidence"]}
    return [
        {"code": each["code"], "name": each["name"], "reason": why_unused(unused[each["code"]], translate)}
        for each in documents
        if each["code"] in unused and each["code"] not in offered
    ]


@dataclass(frozen=True, slots=True)
class Offer:
    """A document for which a form asks the applicant's consent. The page says who has the document, and which answers
    they get in order to find it. If the form files several items, `items` names those that need the document."""

    code: str
    name: str
    source: str
    given: str
    items: str
    is_ticked: bool


def offers(item: dict[str, Any], translate: Catalogue, ticked: Collection[str] = ()) -> list[Offer]:
    """Return the documents of an item that the platform can get from their issuers. `ticked` are the consents that were
    already ticked in this form."""
    return [
        Offer(
            code=each["document"],
            name=translate.pick(each["name"]),
            source=source_of(each, translate),
            given=titles_of(each["keys"], item, translate),
            items=names_of(each["items"], translate) if len(each.get("items", ())) > 1 else "",
            is_ticked=each["document"] in ticked,
        )
        for each in item.get("fetched") or ()
    ]


def consents_in(posted: FormData) -> list[str]:
    """Return the documents for which a consent was ticked. `cases` checks whether the item has them."""
    return list(dict.fromkeys(str(code)[:64] for code in posted.getlist(CONSENTS)))[:MAX_CONSENTS]


def source_of(evidence: EvidenceSource | ChoiceView, translate: Catalogue) -> str:
    name = translate.pick(evidence["source_name"])
    return name or translate.word("department", evidence["source"])


def due_on(evidence: EvidenceView | ListedRequest, page: Page) -> str | None:
    return last_day(evidence["due_at"], page.state.zone) if evidence["due_at"] else None


def key_label(name: str, labels: FieldLabels, translate: Catalogue) -> str:
    """Return the label of a field in the evidence, or of an answer by which the issuer finds the evidence."""
    if name in labels:
        return translate.pick(labels[name]["title"])
    return translate.word("evidence", f"key-{name}").removeprefix("key-")


def format_value(name: str, value: Any, labels: FieldLabels, translate: Catalogue) -> str:
    if isinstance(value, bool):
        return translate("form.yes" if value else "form.no")
    if isinstance(value, str) and is_day(value):
        return translate.day(value)
    posted = as_posted(value)
    words = labels[name]["values"] if name in labels else {}
    parts = posted if isinstance(posted, list) else [posted]
    return ", ".join(translate.pick(words.get(part)) or part for part in map(str, parts))


def contents_of(
    evidence: EvidenceView | ChoiceView, item: Mapping[str, Any], translate: Catalogue, *, masked: bool
) -> list[tuple[str, str]]:
    """Return the contents of the evidence, in the order of its labels. Applicants see their own ID numbers masked.
    Staff see them in full, because they decide by them."""
    labels = evidence["labels"]
    order = {name: at for at, name in enumerate(labels)}
    document = evidence["document"] if "document" in evidence else ""
    identifying = evidence_comparison.find_identifying(item, document).values()
    contents = []
    for name in sorted(evidence["fields"], key=lambda each: order.get(each, len(order))):
        value = format_value(name, evidence["fields"][name], labels, translate)
        is_number = name.endswith("id_number") or is_identifier(name, {}) or name in identifying
        contents.append((key_label(name, labels, translate), mask(value) if masked and is_number else value))
    return contents


def list_contents(
    document: EvidenceView | ChoiceView, item: Mapping[str, Any], translate: Catalogue
) -> list[tuple[str, str]]:
    """Return what the applicant reads of evidence or of a choice, with its last day."""
    contents = contents_of(document, item, translate, masked=True)
    if last := document.get("valid_until"):
        contents.append((translate("offer.valid-until"), translate.day(last)))
    return contents


def _given(document: dict[str, Any], item: dict[str, Any], form: dict[str, Any], translate: Catalogue) -> str:
    """Return the labels of those answers in the form that the document's issuer gets in order to find it."""
    return titles_of([field for field in document.get("keys", {}).values() if field in form], item, translate)


def titles_of(fields: list[str], item: dict[str, Any], translate: Catalogue) -> str:
    properties = item.get("form", {}).get("properties", {})
    return _listed([translate.pick(properties.get(field, {}).get("x-title")) or field for field in fields], translate)


def names_of(items: Iterable[NamedItem], translate: Catalogue) -> str:
    return _listed([translate.pick(each["item_name"]) for each in items], translate)


def _listed(words: list[str], translate: Catalogue) -> str:
    return (", " if translate.language == "en" else "、").join(words)


def _error_text(code: str, page: Page) -> str:
    query = page.request.query_params
    error = query.get("fault")
    if query.get("evidence") != code or error not in ERROR_CODES:
        return ""
    return page.translate(f"rule.evidence.{error}" if error in _OF_RULES else f"evidence.{error}", value=MAX_REQUESTS)


def _is_corrected(code: str, page: Page) -> bool:
    query = page.request.query_params
    return query.get("evidence") == code and query.get("told") == CORRECTED


@on_case.post("/{number:code}/evidence/{document:code}")
async def act_on_evidence(page: ThisPage, number: str, document: str) -> Response:
    posted = await page.form()
    params = {}
    try:
        if "correct" in posted:
            args = (number, document, [text_in(posted, "correct")[:64]], version_in(posted))
            await page.call(cases.correct_by_evidence, *args, account=await account_of(page.rpc, page.actor))
            params = {"evidence": document, "told": CORRECTED}
        else:
            await _decide(page, number, document, posted)
    except (ActionNotAllowed, CaseChanged, InvalidInput) as error:
        if error.args[:2] not in _DONE:
            params = {"evidence": document, "fault": _error_code_of(error)}
    query = f"?{urlencode(params)}" if params else ""
    return RedirectResponse(f"{page.channel.base}/cases/{number}{query}#evidence-{document}", 303)


async def _decide(page: Page, number: str, document: str, posted: FormData) -> None:
    act, reason = text_in(posted, "act")[:20], text_in(posted, "reason")
    if choice := text_in(posted, "_choice")[:100]:
        await page.call(cases.consent_to_evidence, number, document, await id_number_of(page.rpc, page.actor), choice)
    elif act == CONSENT:
        id_number = await id_number_of(page.rpc, page.actor)
        await page.call(cases.consent_to_evidence, number, document, id_number)
    else:
        await page.call(cases.decide_on_evidence, number, document, act, (reason or None) if act == "use" else None)


def version_in(posted: FormData) -> list[int]:
    """Return the version of the case that the person had on the page when they posted this form (for optimistic
    locking), as a list with one number."""
    return [revision_read(posted, "_version")]


def _error_code_of(error: ActionNotAllowed | CaseChanged | InvalidInput) -> str:
    if isinstance(error, CaseChanged):
        return "changed"
    if isinstance(error, ActionNotAllowed):
        return "expired" if error.args[1] == "expired" else "too-late"
    if error.faults[0]["pointer"].startswith("/form/"):
        return "unfit"
    error_text = error.faults[0]["rule"].removeprefix("evidence.")
    if error_text not in _OF_RULES:
        raise error
    return error_text


@on_case.get("/{number:code}/evidence/{document:code}")
async def return_to_case(page: ThisPage, number: str, document: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}#evidence-{document}", 303)


@own.get("")
async def show_own_evidence(
    page: ThisPage,
    cursor: Annotated[str | None, Query(max_length=200)] = None,
    # selects the flash message after a redirect
    told: Annotated[str, Query(max_length=20)] = "",
) -> Response:
    """Show the consents that the visitor has given for their own cases, even while they act for somebody else."""
    found = await page.call_as_oneself(cases.list_own_evidence, cursor, PAGE_SIZE, True)
    rows = [
        each | {"source": source_of(each, page.translate), "due_on": due_on(each, page), "until": _until(each, page)}
        for each in found["items"]
    ]
    shown = told if told in FLASH_CODES else ""
    return page.render("documents/evidence_own.html", rows=rows, next=found["next"], flash=shown)


def _until(evidence: OwnEvidence, page: Page) -> str | None:
    """Return the last whole day on which a consent is valid. Return `None` if the consent can no longer be
    withdrawn."""
    if "withdraw" not in evidence["may"] or evidence["consented_until"] is None:
        return None
    return last_day(evidence["consented_until"], page.state.zone)


@own.post("/{number:code}/{document:code}")
async def withdraw_consent(page: ThisPage, number: str, document: str) -> Response:
    flash = "withdrawn"
    try:
        await page.call_as_oneself(cases.decide_on_evidence, number, document, "withdraw")
    except ActionNotAllowed:
        flash = "too-late"
    return RedirectResponse(f"{OWN}?told={flash}", 303)


@own.get("/{number:code}/{document:code}")
async def return_to_own_evidence(page: ThisPage, number: str, document: str) -> Response:
    return RedirectResponse(OWN, 303)
