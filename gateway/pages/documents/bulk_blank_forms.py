"""Takes the blanks and samples of many services at once, from a folder or a ZIP.

It replaces no file. So a name that matches by accident destroys nothing, and a repeated upload goes on where it ended.
"""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Final

from starlette.responses import Response

from chassis.domain.responses.item_opening import ServiceForm
from chassis.formats import zip_extraction
from chassis.formats.errors import FileRefused
from chassis.formats.images.strip_metadata import strip_metadata
from gateway.files.multipart import FileForm
from gateway.files.published_uploads import receive_published
from gateway.files.upload_names import name_of
from gateway.http.lazy_routes import Router
from gateway.pages.documents.blank_form_matching import FormIndex, Match
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage
from gateway.web.page_jobs.description import FoundJob, list_jobs
from gateway.web.page_jobs.runner import PageJob
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput

HERE: Final = "/department/blank-forms"
router = Router(prefix=HERE)

_SYSTEM_FILE: Final = re.compile(r"(?:^|/)(?:\.[^./]|~\$|__MACOSX/|Thumbs\.db$|desktop\.ini$)")


@dataclass(frozen=True, slots=True)
class _File:
    path: str
    content: bytes

    async def pieces(self) -> AsyncIterator[bytes]:
        yield self.content


@router.get("")
async def show_missing_blanks(page: ThisPage) -> Response:
    forms = await page.call_as_oneself(cases.get_service_forms)
    return _render(page, forms, [], jobs=await list_jobs(page, HERE))


@router.post("")
async def upload_blanks(page: ThisPage) -> Response:
    forms = await page.call_as_oneself(cases.get_service_forms)
    posted = FileForm(page.request)
    try:
        files = await _receive(posted)
    except FileRefused:
        await posted.read_rest()
        return _render(page, forms, [], page.translate("bulk-blanks.unreadable"))
    page.require_same_opener(posted.fields)
    if not files:
        return _render(page, forms, [], page.translate("document.nothing-chosen"))
    job = PageJob(page, "blanks", HERE)
    sent = []
    for file in files:
        sent += [ascii(file.path).encode(), file.content]
    return await job.respond_to_upload(partial(_attach_all, page, job, forms, files), posted.fields, sent)


async def _attach_all(page: Page, job: PageJob, forms: list[ServiceForm], files: list[_File]) -> Response:
    index = FormIndex(forms)
    # a file for one service wins over one of the same name for all
    matches = sorted(((file, index.match(file.path)) for file in files), key=lambda pair: len(pair[1].forms))
    # one file may go to hundreds of forms
    job.begin_stage("saving", sum(len(_list_lacking(match)) for _, match in matches))
    outcomes = []
    for file, match in matches:
        outcomes.append((file.path, await _attach(page, job, file, match)))
    if all(_is_placed(match) for _, match in matches):
        job.mark_saved()
    return _render(page, forms, outcomes)


def _is_placed(match: Match) -> bool:
    """Return whether the file was recognised, and each of its forms has such a file now."""
    return bool(match.forms) and not match.is_ambiguous and not _list_lacking(match)


def _list_lacking(match: Match) -> list[ServiceForm]:
    if match.is_ambiguous:
        return []
    return [form for form in match.forms if match.kind not in form["kinds"]]


async def _receive(posted: FileForm) -> list[_File]:
    files: list[_File] = []
    while await posted.next_file():
        content = await posted.read_file(zip_extraction.MAX_BYTES)
        if posted.file_name.lower().endswith(".zip"):
            files += [_File(*entry) for entry in await zip_extraction.extract(content)]
        elif posted.file_name:
            files.append(_File(posted.file_name, content))
        if len(files) > zip_extraction.MAX_FILES or sum(len(file.content) for file in files) > zip_extraction.MAX_BYTES:
            raise FileRefused("too-large")
    return [file for file in files if not _SYSTEM_FILE.search(file.path)]


async def _attach(page: Page, job: PageJob, file: _File, match: Match) -> str:
    """Attach a file to the forms that lack it, and return the outcome in words."""
    translate = page.translate
    if match.is_ambiguous:
        return translate("bulk-blanks.ambiguous")
    lacking = _list_lacking(match)
    if not lacking:
        return translate("bulk-blanks.kept" if match.forms else "bulk-blanks.unmatched")
    for form in lacking:
        slot = (form["item"], form["document"], match.kind)
        try:
            begun = await page.call_as_oneself(cases.begin_blank_form, *slot, name_of(file.path, match.kind))
            stored = await receive_published(page.state.files, file, dict(begun), strip_metadata, is_public=True)
        except InvalidInput as error:
            return describe_error(error.faults[0], translate)
        await page.call_as_oneself(cases.attach_blank_form, *slot, begun["id"], stored)
        form["kinds"].append(match.kind)
        job.advance()
    names = translate("list.separator").join(dict.fromkeys(form["item_name"] for form in lacking))
    return translate("bulk-blanks.attached", kind=translate(f"blank-forms.{match.kind}"), names=names)


def _render(
    page: Page,
    forms: list[ServiceForm],
    outcomes: list[tuple[str, str]],
    fault: str = "",
    jobs: Sequence[FoundJob] = (),
) -> Response:
    missing = [form for form in forms if "blank" not in form["kinds"]]
    status = 422 if fault else 200
    return page.render(
        "documents/bulk_blank_forms.html", status, missing=missing, outcomes=outcomes, fault=fault, jobs=jobs
    )
