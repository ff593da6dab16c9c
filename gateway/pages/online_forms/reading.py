"""Reads a stored blank, and saves the proposed questions as its draft."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from chassis.domain.responses.paper_forms import PaperFormRow, PaperFormView
from chassis.formats.word.reader import BlankUnreadable, read_blank
from gateway.files.store import ObjectMissing, in_thread, report_loss, translate_store_errors
from gateway.pages.online_forms.proposals.proposer import propose
from gateway.rpc.methods import cases
from gateway.web.page import Page
from onehall.contracts.errors import InvalidInput, NotFound, TextChanged


async def read_form(page: Page, form: PaperFormRow | PaperFormView) -> None:
    """Do nothing if a colleague has read, replaced or removed the file in the meantime."""
    file = form["file"]
    revision = form["revision"]
    with suppress(TextChanged, NotFound):
        try:
            blank = await read_blank(await _load_content(page, form))
            proposal = await asyncio.to_thread(propose, blank)
            await page.call_as_oneself(cases.save_paper_form, file, revision, proposal.model_dump(mode="json"))
        except BlankUnreadable as error:
            await page.call_as_oneself(cases.mark_blank_unreadable, file, revision, error.reason)
        except InvalidInput:
            await page.call_as_oneself(cases.mark_blank_unreadable, file, revision, "too-large")


async def _load_content(page: Page, form: PaperFormRow | PaperFormView) -> bytes:
    service = next((service for service in form["services"] if service["has_blank"]), None)
    if service is None:
        raise NotFound("file")
    stored = await page.call_as_oneself(cases.get_blank_form, service["item"], service["document"], "blank")
    if stored["sha256"] != form["file"]:
        raise NotFound("file")
    chunks = page.state.files.store.chunks(stored["id"], stored["parts"])
    with translate_store_errors():
        try:
            return await in_thread(b"".join, chunks)
        except ObjectMissing as error:
            report_loss(error)
            raise BlankUnreadable("damaged") from None
