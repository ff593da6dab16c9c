"""The responses that stream one case's package, or a batch with its transfer list."""

from __future__ import annotations

import hashlib
from collections.abc import AsyncGenerator, AsyncIterator, Callable
from contextlib import AsyncExitStack, aclosing
from datetime import datetime
from typing import Final

from starlette.requests import Request
from starlette.responses import Response, StreamingResponse
from starlette.types import Receive, Scope, Send

from chassis.domain.case_record import EndedCases, Export
from chassis.formats.spreadsheets.csv_writer import Identifier, write_file
from chassis.util import clock
from gateway.files.download_names import attachment
from gateway.i18n import CATALOGUES, DEFAULT
from gateway.printing.printer import HEADERS
from gateway.rpc.methods import cases, identity
from gateway.usecases.archive.bag import Bag, ZipStream
from gateway.usecases.archive.package import Packer
from gateway.usecases.archive.staff_names import add_names, list_unnamed
from gateway.web.state import get_state
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted, TooManyAttempts, UnreadableForm

MAX_DOWNLOADS: Final = 4
"""How many run at a time in one gateway. One caller gets half, so that an archive's system leaves room for staff."""
_RETRY_SECONDS: Final = 30
_COLUMNS: Final = (
    "archive.number",
    "archive.service",
    "archive.outcome",
    "archive.ended-at",
    "archive.retention",
    "archive.role-applicant",
    "archive.file-count",
    "archive.bytes",
    "archive.gap-count",
    "archive.manifest",
    "archive.remark",
)
_downloaders: Final[list[str]] = []


def list_first_and_last(batch: EndedCases) -> list[str]:
    """Return the case numbers by which a batch is named."""
    numbers = [case["number"] for case in batch["items"]]
    if len(numbers) > 2:
        return [numbers[0], numbers[-1]]
    return numbers


class Download:
    def __init__(self, request: Request, actor: Actor, *, with_internal: bool, language: str = DEFAULT) -> None:
        state = get_state(request)
        self._rpc = state.rpc.by(actor)
        self._caller = actor.subject
        self._with_internal = with_internal
        self._translate = CATALOGUES[language]
        self._zone = state.zone
        self._packer = Packer(
            state.files.store,
            self._translate,
            self._zone,
            state.settings.base_url,
            state.describe_case_file,
            state.form_printer,
        )
        self._zip = ZipStream(clock.now().astimezone(self._zone))
        self._staff_names: dict[str, str | None] = {}

    async def send_case(self, number: str) -> Response:
        return await self._respond(self._stream_case(number), f"case-{number}")

    async def send_batch(self, batch: EndedCases, on_case: Callable[[], None] = lambda: None) -> Response:
        name = "-".join(["cases", *list_first_and_last(batch)])
        return await self._respond(self._stream_batch(batch, on_case), name)

    async def _export(self, number: str) -> Export:
        export: Export = await self._rpc.call(cases.export_case, number, self._with_internal)
        accounts = sorted({person["account"] for person in list_unnamed(export)} - self._staff_names.keys())
        if accounts:
            names = await self._rpc.call(identity.get_staff_names, accounts)
            self._staff_names |= {account: names.get(account) for account in accounts}
        add_names(export, self._staff_names)
        return export

    async def _stream_case(self, number: str) -> AsyncGenerator[bytes]:
        export = await self._export(number)
        async for piece in self._packer.pack(export, Bag(self._zip, number)):
            yield piece
        yield self._zip.finish()

    async def _stream_batch(self, batch: EndedCases, on_case: Callable[[], None]) -> AsyncGenerator[bytes]:
        translate = self._translate
        rows: list[list[object]] = [[translate(key) for key in _COLUMNS]]
        blank = [""] * (len(_COLUMNS) - 2)
        for case in batch["items"]:
            on_case()
            try:
                export = await self._export(case["number"])
            except ActionNotAllowed, NotFound, NotPermitted:
                rows.append([Identifier(case["number"]), *blank, translate("archive.skipped")])
                continue
            except UnreadableForm:
                rows.append([Identifier(case["number"]), *blank, translate("archive.unreadable-form")])
                continue
            bag = Bag(self._zip, case["number"])
            async for piece in self._packer.pack(export, bag):
                yield piece
            rows.append(self._describe(export, bag))
        if batch["withheld"]:
            rows.append(["", *blank, translate("archive.withheld", count=batch["withheld"])])
        yield b"".join(self._zip.add("transfer-list.csv", [write_file(rows)]))
        yield self._zip.finish()

    def _describe(self, export: Export, bag: Bag) -> list[object]:
        translate = self._translate.reworded(export.get("collection"))
        record = export["record"]
        internal = export["internal"]
        return [
            Identifier(record["number"]),
            translate.pick(record["service"]["name"]),
            translate.office_word("status", record["outcome"]),
            datetime.fromisoformat(record["ended_at"]).astimezone(self._zone).date().isoformat(),
            translate.word("retention", record["retention"] or "unset"),
            record["parties"][0]["name"] or translate("filed-by.not-recorded"),
            bag.file_count,
            bag.size,
            len(record["gaps"]) + len(internal["gaps"] if internal else ()),
            hashlib.sha256(bag.manifest).hexdigest(),
            translate("archive.has-internal") if internal else "",
        ]

    async def _respond(self, pieces: AsyncGenerator[bytes], name: str) -> Response:
        if len(_downloaders) >= MAX_DOWNLOADS or _downloaders.count(self._caller) >= MAX_DOWNLOADS // 2:
            raise TooManyAttempts(_RETRY_SECONDS)
        if self._with_internal:
            name += "-internal"
        async with AsyncExitStack() as cleanup:
            _downloaders.append(self._caller)
            cleanup.callback(_downloaders.remove, self._caller)
            await cleanup.enter_async_context(aclosing(pieces))
            # until the first piece, a refusal or a store that is down can still be an error response
            first = await anext(pieces)
            return _ZipResponse(_prepend(first, pieces), name, cleanup.pop_all())


class _ZipResponse(StreamingResponse):
    def __init__(self, pieces: AsyncIterator[bytes], name: str, cleanup: AsyncExitStack) -> None:
        headers = HEADERS | {"Content-Disposition": attachment(f"{name}.zip")}
        super().__init__(pieces, headers=headers, media_type="application/zip")
        self._cleanup = cleanup

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async with self._cleanup:
            await super().__call__(scope, receive, send)


async def _prepend(first: bytes, rest: AsyncIterator[bytes]) -> AsyncIterator[bytes]:
    yield first
    async for piece in rest:
        yield piece
