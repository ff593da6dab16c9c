"""Attached documents on the pages of drafts and cases: uploaded with a plain form, and downloaded."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection, Iterable, Mapping
from datetime import datetime
from types import MappingProxyType
from typing import Any, Final
from urllib.parse import urlencode

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.documents import AttachmentView, DocumentsView, DocumentView, StoredAttachment
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.files.multipart import FileForm
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.documents import absences, online_forms, thumbnails
from gateway.pages.documents.missing_certificate_photo import printed_in
from gateway.pages.documents.row_documents import owners_of_documents
from gateway.rpc.methods import cases
from gateway.web import form_recovery
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import MandateChanged, Page, ThisPage
from gateway.web.problems import describe_error
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.files import (
    DOCX,
    FAULTS,
    MAX_ABSENCE_REASON,
    PICTURES,
    TXT,
    XLSX,
    accepted,
    list_types,
    takes_pictures,
)
from onehall.contracts.questions import conditional_documents

router = Router()

OPEN = ("submitted", "accepted", "provisionally_accepted", "correction_requested", "suspended")
"""The statuses of a case in which the page offers to hand in documents. `cases` decides whether it is really
possible."""

HANDED_IN = ("received", "clean")
"""The statuses of a file that counts as handed in. An incomplete or refused file does not count."""

FILE_FIELD_PREFIX: Final = "_file."
"""The prefix of the name of each file field. The code of its document follows. No field of an item's form can begin
with it."""

PORTRAIT: Final = "photograph"
"""The kind of proof for documents that are a photo of a person. A photo of a paper document must show all its edges,
and a photo of a person has none, so the page explains it differently."""

GONE: Final = "gone"
"""The code of the error if a file was uploaded for a draft that no longer exists."""


class EarlierFile(StoredAttachment):
    """A file of an earlier case that can be handed in again."""

    day: str


def described(
    item: dict[str, Any],
    found: DocumentsView,
    page: Page,
    also: Collection[str] = (),
    errors: Mapping[str, str] = MappingProxyType({}),
    earlier: Mapping[str, list[EarlierFile]] = MappingProxyType({}),
    answers: Mapping[str, Any] = MappingProxyType({}),
) -> list[dict[str, Any]]:
    """Return the documents of a draft or case as the page shows them: those that the applicant has to bring, and those
    that have files.

    `also` are others that the applicant may bring. `errors` says what is wrong with a document, by its code
    (`split_document_errors`). `earlier` are files that they can hand in again (`cases.list_earlier_files`).
    With `answers`, the document of a row says whose it is.
    """
    # other people can see the screen of a kiosk
    owners = {} if page.channel is KIOSK_CHANNEL else owners_of_documents(item, answers)
    by_code = {each["code"]: each for each in found["asked"]}
    declared_codes = {each["document"] for each in found["declared"] if not each["is_demanded"]}
    printed = printed_in(item)
    unneeded = {*found.get("fetched", ()), *(code for code in found.get("waived", ()) if code not in errors)}
    unneeded |= online_forms.list_without_upload(found)
    unneeded |= list_unused_wholes(item, found) | _list_covered_parts(item, found)
    to_sign = {form["document"] for form in found.get("forms", ())} - unneeded
    shown = []
    for document in item.get("documents", ()):
        files = by_code[document["code"]]["files"] if document.get("code") in by_code else []
        is_asked = document["source"] == "applicant" and document.get("code") not in unneeded
        if not is_asked and not files and document.get("code") not in also:
            continue
        code, name = document["code"], page.translate.pick(document["name"])
        # nobody lacks a print that needs only their own signature
        is_at_hand = code in to_sign and not document.get("signed_on_paper") and code not in found.get("absent", ())
        shown.append(
            {
                "code": code,
                # only in a joint case: the parts that need the document
                "parts": [page.translate.pick(part["item_name"]) for part in document.get("items", [])],
                "is_past": document.get("is_past", False),
                "name": page.translate("rows.document", document=name, name=owners[code]) if code in owners else name,
                "hint": page.translate.pick(document.get("hint")),
                "is_form": document.get("is_form", False),
                "is_to_sign": code in to_sign,
                "blank": document.get("blank"),
                "sample": document.get("sample"),
                "is_required": document["required"] or document.get("is_split", False),
                "is_missing": code in found["missing"],
                "may_follow": code in found["may_follow"],
                "may_declare": code in found["declarable"],
                "is_declared": code in declared_codes,
                "may_be_absent": code in found.get("may_be_absent", ()) and not is_at_hand,
                "is_absent": code in found.get("absent", ()),
                "absence": found.get("absent", {}).get(code, ""),
                "max_absence": MAX_ABSENCE_REASON,
                "is_seen": code in found["seen"],
                "is_handed_in": count_handed_in(files) > 0,
                "is_full": count_handed_in(files) >= by_code[code]["most"],
                "files": [describe_file(each, page) for each in files],
                "takes": _accepted_files_text(by_code[code], page.translate),
                "is_picture": takes_pictures(by_code[code]["types"]),
                "is_printed": code == printed,
                "is_portrait": PORTRAIT in document.get("proofs", ()),
                "earlier": earlier.get(code, []),
                "accept": accepted(list_types(by_code[code])),
                "most": by_code[code]["most"],
                "fault": upload_error_text(code, page) or errors.get(code, ""),
            }
        )
    return shown


def count_handed_in(files: Iterable[AttachmentView]) -> int:
    """Return how many of a document's files are complete, and were not rejected by staff."""
    return sum(file["status"] in HANDED_IN and not file.get("is_rejected") for file in files)


def list_unused_wholes(item: Mapping[str, Any], found: DocumentsView) -> set[str]:
    """Return the compound materials with nothing under their own codes. Pages name only their parts."""
    wholes = {entry["code"] for entry in conditional_documents.all_documents(item) if entry.get("is_split")}
    return wholes - _list_provided_by_hand(found) if wholes else wholes


def _list_covered_parts(item: Mapping[str, Any], found: DocumentsView) -> set[str]:
    """Return the parts that a client has provided under the code of their compound material."""
    parts = [document for document in item.get("documents", ()) if "part_of" in document]
    provided = _list_provided_by_hand(found) if parts else set()
    return {part["code"] for part in parts if part["part_of"] in provided}.difference(found["missing"])


def _list_provided_by_hand(found: DocumentsView) -> set[str]:
    provided = {*found["seen"], *found.get("absent", ())}
    provided.update(entry["document"] for entry in found["declared"] if not entry["is_demanded"])
    for entry in found["asked"]:
        if any(file["status"] in HANDED_IN for file in entry["files"]):
            provided.add(entry["code"])
    return provided


def _accepted_files_text(document: DocumentView, translate: Catalogue) -> str:
    """Return a text that says which files may be uploaded for a document, and how large they may be. It names no limit
    for pictures, since large ones are made smaller."""
    names = {DOCX: "Word, WPS", XLSX: "Excel"} if document["legacy_types"] else {}
    types = [*document["types"], *([TXT] if document.get("takes_text") else [])]
    others = ", ".join(names.get(kind, kind.upper()) for kind in types if kind not in PICTURES)
    kinds = [translate("document.any-picture")] if takes_pictures(document["types"]) else []
    if others:
        kinds.append(translate("document.up-to", types=others, size=document["most_bytes"] // 2**20))
    return translate("list.comma").join(kinds)


def split_document_errors(errors: list[Fault], item: dict[str, Any], page: Page) -> tuple[dict[str, str], list[Fault]]:
    """Separate the errors that belong to documents from all others. Return a message for each document with an error,
    by its code, and the list of the other errors."""
    of_documents = {f"/documents/{each.get('code')}": each.get("code") for each in item.get("documents", ())}
    at = {of_documents[each["pointer"]]: each for each in errors if each["pointer"] in of_documents}
    others = [each for each in errors if each["pointer"] not in of_documents]
    return {str(code): describe_error(each, page.translate) for code, each in at.items()}, others


def brought_later(found: DocumentsView, names: dict[str, str]) -> list[str]:
    """Return the names of the missing documents if all of them can be handed in later, so that the application can be
    submitted now. Otherwise return an empty list."""
    confirmable = online_forms.list_without_upload(found)
    later = [code for code in found["until_acceptance"] if code not in confirmable]
    return [names.get(code, code) for code in later] if set(later) == set(found["missing"]) - confirmable else []


def describe_file(file: AttachmentView, page: Page) -> dict[str, Any]:
    error = page.translate(f"rule.file.{file['fault']}") if file["fault"] in FAULTS else ""
    percent = 100 * file["received"] // file["length"] if file["length"] else 0
    name = file["name"] or page.translate("document.name-lost")
    is_shown = file["status"] == "clean" and file["media_type"] in thumbnails.SUPPORTED_TYPES
    shown = {"name": name, "size": size(file["length"]), "said": error, "percent": percent, "is_shown": is_shown}
    return file | shown


def size(length: int) -> str:
    return f"{length / 2**20:.1f} MB" if length >= 100_000 else f"{max(1, round(length / 1024))} KB"


def upload_error_text(code: str, page: Page) -> str:
    """Return the text that the page shows if the file that was just uploaded for this document was refused. Otherwise
    return an empty string.

    After an upload, the URL of the page contains the code of the error, so that the page can be reloaded. Codes that we
    do not know are ignored.
    """
    result = next((each for each in _upload_results(page) if each.get("document") == code), {})
    error, value = result.get("fault", ""), result.get("of", "")
    if error == absences.NO_REASON:
        return page.translate("absence.no-reason", limit=MAX_ABSENCE_REASON)
    if error == "nothing":
        return page.translate("document.nothing-chosen")
    if error in ("count", "total", "size"):
        return page.translate(f"rule.file.{error}", value=value if value.isdecimal() and len(value) < 6 else "")
    return page.translate(f"rule.file.{error}") if error in FAULTS else ""


@router.post("/joint/{number:code}/documents/{document:code}")
async def add_to_joint_case(page: ThisPage, number: str, document: str) -> Response:
    """Upload a file for a document of a joint case. All parts that ask for this document get it, so it is uploaded only
    once."""
    await save_document_uploads(page, {"joint": number}, document)
    return RedirectResponse(url_after_upload(page, f"{page.channel.base}/joint/{number}", document), 303)


async def save_document_uploads(page: Page, target: dict[str, str], document: str) -> FormData:
    """Save the files that were chosen for one `document`, for the button beside it. This is like `save_uploads`, but
    here it is an error if no file was chosen."""
    posted = await save_uploads(page, lambda _: target, document)
    page.upload_results = page.upload_results or [{"document": document, "fault": "nothing"}]
    return posted


async def save_uploads(page: Page, target_of: Callable[[FormData], dict[str, str]], document: str = "") -> FormData:
    """Save the files that were chosen on a page, and return the other fields of its form. Call this before anything
    else reads the form. Then `page.upload_results` says for each file whether it was accepted.

    `target_of` is a function that returns the draft or case to which the files belong. It gets the fields of the form
    that come before the files.
    """
    posted = await _save_files(page, target_of, document)
    if (absences.reasons_in(posted) or absences.pressed_document(posted)) and (draft := target_of(posted).get("draft")):
        await absences.save_reasons(page, draft, posted)
    return posted


async def _save_files(page: Page, target_of: Callable[[FormData], dict[str, str]], document: str) -> FormData:
    _ = page.signed_in
    if not page.request.headers.get("content-type", "").startswith("multipart/"):
        return await page.form()
    form = FileForm(page.request)
    results = []
    while await form.next_file():
        require_same_opener(page, form)
        if form.file_name:
            results.append(
                await _save_upload(
                    page, form, target_of(form.fields), form.name.partition(FILE_FIELD_PREFIX)[2] or document
                )
            )
    require_same_opener(page, form)
    await form_recovery.discard(page.request, form.fields, page.signed_in.actor)
    page.upload_results = results
    return form.fields


def require_same_opener(page: Page, form: FileForm) -> None:
    """Raise an error unless this visitor has opened the form, as for every form. The visitor must also act for the same
    person as then."""
    page.require_same_opener(form.fields)
    _ = page.signed_in
    if form.fields.get("acting", "") != (page.acting.mandate if page.acting else ""):
        raise MandateChanged("changed")


async def _save_upload(page: Page, form: FileForm, target: dict[str, str], document: str) -> dict[str, str]:
    try:
        await page.state.files.take_form(page.request, form, page.actor, target, document)
    except InvalidInput as error:
        return {"document": document, **refusal_result(error)}
    except ActionNotAllowed, NotPermitted:
        # the case was decided or reassigned in the meantime, so the page shows its present state
        return {}
    except NotFound:
        # the draft was filed or deleted elsewhere. The code that then saves or files it informs the person
        return {"document": document, "fault": GONE}
    return {"attached": "1"}


async def earlier_files(page: Page, target: dict[str, str], found: DocumentsView) -> dict[str, list[EarlierFile]]:
    """Return files from the person's earlier cases that they can hand in again, by the codes of the documents. Return
    nothing if no document is missing. `found` is the same as for `described`."""
    if not page.channel.is_own_device or all(each["files"] for each in found["asked"]):
        return {}
    earlier: dict[str, list[EarlierFile]] = {}
    for document, files in (await page.call(cases.list_earlier_files, target)).items():
        for file in files:
            day = datetime.fromisoformat(file["created_at"]).astimezone(page.state.zone).date()
            earlier.setdefault(document, []).append({**file, "day": day.isoformat()})
    return earlier


async def hand_in_earlier(page: Page, target: dict[str, str], document: str) -> None:
    """Copy files of an earlier case to this document: those that the person handed in for the same document the last
    time."""
    files = page.state.files
    found, there = await asyncio.gather(
        page.call(cases.list_earlier_files, target), page.call(cases.list_documents, target)
    )
    coming = [file for each in there["asked"] if each["code"] == document for file in each["files"]]
    for file in found.get(document, ()):
        if any(_is_copy(each, file) for each in coming):
            # the button was pressed twice, which is likely, since checking a file takes a while
            page.upload_results = [*page.upload_results, {"attached": "1"}]
            continue
        try:
            await files.hand_in_again(file, target, page.actor)
        except InvalidInput as error:
            page.upload_results = [*page.upload_results, {"document": document, **refusal_result(error)}]
        else:
            page.upload_results = [*page.upload_results, {"attached": "1"}]


def _is_copy(there: AttachmentView, file: AttachmentView) -> bool:
    """Return whether copying an earlier file is needless. This is so if the document's file `there` is handed in, or is
    a copy that is still being made. The button for copying is only shown while the document has no file, so it must
    have been pressed twice."""
    is_same = (there["name"], there["length"]) == (file["name"], file["length"])
    return count_handed_in([there]) > 0 or (is_same and there["status"] == "uploading")


def are_refused(page: Page) -> bool:
    """Return whether any file in this form was refused. Then the page says so, and nothing else in the form has an
    effect."""
    return any("fault" in each for each in page.upload_results)


def is_gone(page: Page) -> bool:
    """Return whether files were uploaded for a draft that no longer exists. Usually the button for filing it was
    pressed twice."""
    return any(each.get("fault") == GONE for each in page.upload_results)


def url_after_upload(page: Page, url: str, document: str) -> str:
    """Return the URL to which the browser is redirected after an upload. Its query says for each file whether it was
    accepted, or what was wrong."""
    return f"{url}?{urlencode([pair for each in page.upload_results for pair in each.items()])}#document-{document}"


def is_attached(page: Page) -> bool:
    return any("attached" in each for each in _upload_results(page))


def _upload_results(page: Page) -> list[dict[str, str]]:
    """Return for each uploaded file whether it was accepted, or what was wrong. The files came with this request, or
    with the post that has redirected to this URL."""
    results = [*page.upload_results]
    if not results:
        for name, value in page.request.query_params.multi_items():
            if name in ("attached", "document"):
                results.append({})
            if results:
                results[-1][name] = value
    return results


def refusal_result(error: InvalidInput) -> dict[str, str]:
    """Return why a file was refused, as `upload_results` has it."""
    field_error = error.faults[0]
    if field_error["rule"] == "file":
        return {"fault": str(field_error["value"])}
    return {"fault": field_error["rule"].removeprefix("file."), "of": str(field_error["value"])}


@router.get("/joint/{number:code}/documents/{document:code}")
async def return_to_joint_case(page: ThisPage, number: str, document: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/joint/{number}#document-{document}", 303)


@router.get("/cases/{number:code}/documents/{document:code}")
async def return_to_case(page: ThisPage, number: str, document: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}#document-{document}", 303)


@router.get("/cases/{number:code}/correct/documents/{document:code}")
@router.get("/cases/{number:code}/correct/earlier/{document:code}")
async def return_to_correction(page: ThisPage, number: str, document: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}/correct#document-{document}", 303)


@router.get("/documents/{file:code}", dependencies=[MayBeSaved])
async def read_document(page: ThisPage, file: str) -> Response:
    return await page.state.files.download(await page.call(cases.get_attachment, file))


def document_names(item: dict[str, Any], translate: Catalogue) -> dict[str, str]:
    return {
        document["code"]: translate.pick(document["name"])
        for document in conditional_documents.all_documents(item)
        if "code" in document
    }
