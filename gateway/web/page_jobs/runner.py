"""Runs the work of a route, and moves it into the background if it takes long."""

from __future__ import annotations

import asyncio
import hashlib
import logging
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import Final
from urllib.parse import urlsplit

from starlette.datastructures import FormData, Headers
from starlette.responses import RedirectResponse, Response, StreamingResponse
from starlette.types import Message

from chassis.domain.responses.page_jobs import BegunJob, JobReport, Stage, Status
from gateway.auth.channels import WEB_CHANNEL
from gateway.auth.tokens import tokens_in_use
from gateway.files.store import STORE_ERRORS, in_thread
from gateway.http.head_requests import is_head
from gateway.http.user_agent import is_browser
from gateway.rpc.methods import cases
from gateway.web.download_fallback import is_by_ticket
from gateway.web.form_recovery import SEEN_AT
from gateway.web.page import Page
from gateway.web.page_jobs.description import HERE, PART, Description, Kind
from gateway.web.redirects import came_from
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)

QUICK_SECONDS: Final = 2.0
REPORT_SECONDS: Final = 1.0
_MAX_PIECES: Final = 256
"""How many pieces of a streamed response wait in memory. The work then pauses until they are stored."""

Work = Callable[[], Awaitable[Response]]


async def _never_disconnect() -> Message:
    """ASGI's `receive` for a response that outlives its client's connection."""
    return await asyncio.Future[Message]()


def _make_digest(path: str, posted: FormData, files: Sequence[bytes]) -> str:
    digest = hashlib.sha256(path.encode())
    for name, value in posted.multi_items():
        # a script may remove this field between two clicks
        if name != SEEN_AT:
            digest.update(ascii((name, value)).encode())
    for file in files:
        digest.update(hashlib.sha256(file).digest())
    return digest.hexdigest()


def _redirect_to(job: str) -> Response:
    return RedirectResponse(f"{HERE}/{job}", 303)


class PageJob:
    """`place` is the path of the page that lists the job. `detail` tells it from the others there."""

    def __init__(self, page: Page, kind: Kind, place: str, detail: str = "") -> None:
        self._page = page
        self._place = place
        self._description = Description(kind, detail, again="")
        self._stage: Stage = "reading"
        self._done = 0
        self._total = 0
        self._headers = Headers()
        self._pieces: asyncio.Queue[bytes] = asyncio.Queue(_MAX_PIECES)
        if page.request.method == "GET":
            self._description.again = page.path_and_query
            self._stage = "collecting"

    def begin_stage(self, stage: Stage, total: int = 0) -> None:
        self._stage = stage
        self._done = 0
        self._total = total

    def advance(self, count: int = 1) -> None:
        self._done = min(self._done + count, self._total)

    def note_remaining(self, count: int) -> None:
        self._done = max(0, self._total - count)

    async def send(self, response: StreamingResponse) -> Response:
        """Like `respond`, for work that is done while the body is read."""

        async def get_response() -> Response:
            return response

        return await self.respond(get_response)

    def mark_saved(self) -> None:
        """Say that everything was saved, although the response is a page."""
        self._description.is_saved = True

    async def respond(self, work: Work) -> Response:
        """For a download, which saves nothing."""
        if not self._can_show_progress():
            return await work()
        async with self._begin_work(work) as producer:
            if producer.done():
                return self._respond_at_once(producer)
            # a double click aborts the first request
            if await self._page.request.is_disconnected():
                producer.cancel()
                return Response(status_code=204)
            job = await self._record()
            return self._move_to_background(job["id"], producer)

    async def respond_to_upload(self, work: Work, posted: FormData, files: Sequence[bytes] = ()) -> Response:
        """The job is recorded before its work begins, so that a double click finds it at any gateway."""
        # the URL of a stored page would show it again unchanged, and that of a post may not be a page
        self._page.own_url = self._place
        if not self._can_show_progress():
            return await work()
        await self._discard_answered_job()
        digest = await asyncio.to_thread(_make_digest, self._page.request.url.path, posted, files)
        job = await self._record(digest)
        if not job["is_new"]:
            return _redirect_to(job["id"])
        async with self._begin_work(work) as producer:
            if producer.done() and await self._withdraw(job["id"]):
                return self._respond_at_once(producer)
            return self._move_to_background(job["id"], producer)

    def _can_show_progress(self) -> bool:
        request = self._page.request
        if is_head() or is_by_ticket(request):
            return False
        return is_browser(request.headers) and self._page.channel is WEB_CHANNEL

    async def _discard_answered_job(self) -> None:
        """If the form was on the stored page of an earlier job, such as a preview, that page is out of date now."""
        path = urlsplit(came_from(self._page.request) or "").path
        folder, _, job = path.rpartition("/")
        if folder == HERE:
            await self._page.call_as_oneself(cases.discard_page_job, job)

    @asynccontextmanager
    async def _begin_work(self, work: Work) -> AsyncIterator[asyncio.Task[None]]:
        """Yield the task when it has ended, or has turned out to be long."""
        producer = asyncio.create_task(self._produce(work))
        try:
            await asyncio.wait([producer], timeout=QUICK_SECONDS)
            yield producer
        except BaseException:
            producer.cancel()
            raise

    async def _record(self, digest: str | None = None) -> BegunJob:
        return await self._page.call_as_oneself(cases.begin_page_job, self._place, self._describe("running"), digest)

    async def _withdraw(self, job: str) -> bool:
        try:
            return await self._page.call_as_oneself(cases.withdraw_page_job, job)
        except ServiceUnavailable:
            # the response says what was saved, which matters more than the record that is left
            return True

    def _respond_at_once(self, producer: asyncio.Task[None]) -> Response:
        producer.result()
        return StreamingResponse(self._read_pieces(), self._description.status, self._headers)

    def _move_to_background(self, job: str, producer: asyncio.Task[None]) -> Response:
        task = asyncio.create_task(self._finish(job, producer))
        self._page.state.jobs.add(task)
        task.add_done_callback(self._page.state.jobs.discard)
        return _redirect_to(job)

    async def _produce(self, work: Work) -> None:
        request = self._page.request
        try:
            response = await self._handle_errors(work)
            await response(request.scope, _never_disconnect, self._take)
        finally:
            self._pieces.shutdown()

    async def _handle_errors(self, work: Work) -> Response:
        """A refusal gets the same page as in a request, such as the redirect to a fresh sign-in."""
        request = self._page.request
        try:
            return await work()
        except Exception as error:
            for error_class in type(error).__mro__:
                if handle := request.app.exception_handlers.get(error_class):
                    response: Response = await handle(request, error)
                    self._description.sign_in = response.headers.get("location", "")
                    return response
            raise

    async def _take(self, message: Message) -> None:
        if message["type"] == "http.response.start":
            self._headers = Headers(raw=message["headers"])
            self._description.status = message["status"]
            for name, value in self._headers.items():
                if name != "set-cookie":
                    self._description.headers[name] = value
        elif message["body"]:
            self._description.length += len(message["body"])
            await self._pieces.put(message["body"])

    async def _read_pieces(self) -> AsyncIterator[bytes]:
        with suppress(asyncio.QueueShutDown):
            while True:
                yield await self._pieces.get()

    async def _finish(self, job: str, producer: asyncio.Task[None]) -> None:
        writer = asyncio.create_task(self._store(job, producer))
        status: Status = "interrupted"
        try:
            status = await self._watch(job, writer)
        except Exception:
            log.exception("the job %s (%s) has failed", job, self._description.kind)
        finally:
            producer.cancel()
            writer.cancel()
            await asyncio.gather(producer, writer, return_exceptions=True)
            # without this report, the job counts as interrupted, and its file is removed when it expires
            with suppress(ServiceUnavailable, *STORE_ERRORS):
                await self._report_end(job, status)

    async def _watch(self, job: str, writer: asyncio.Task[None]) -> Status:
        """Report the progress until the response is stored, or nobody wants it any more."""
        while await self._is_wanted(job):
            if writer.done():
                writer.result()
                return "interrupted" if self._description.sign_in else "done"
            await asyncio.wait([writer], timeout=REPORT_SECONDS)
        return "interrupted"

    async def _report_end(self, job: str, status: Status) -> None:
        is_wanted = await self._report(job, status)
        if status == "interrupted" or not is_wanted:
            await in_thread(self._page.state.files.store.remove, job)

    async def _store(self, job: str, producer: asyncio.Task[None]) -> None:
        store = self._page.state.files.store
        file = await in_thread(store.create, job, PART)
        try:
            async for piece in self._read_pieces():
                await in_thread(file.write, piece)
            await producer
            await in_thread(file.close)
        except BaseException as error:
            with suppress(*STORE_ERRORS):
                await in_thread(partial(file.abort, is_unavailable=isinstance(error, STORE_ERRORS)))
            raise

    async def _is_wanted(self, job: str) -> bool:
        """Like a download, a job ends with the access under which it began."""
        try:
            for token in tuple(tokens_in_use.get() or ()):
                if not await self._page.state.tokens.is_in_force(token):
                    return False
        except ServiceUnavailable:
            return False
        try:
            return await self._report(job, "running")
        except ServiceUnavailable:
            # the work itself fails if it needs `cases` now
            return True

    async def _report(self, job: str, status: Status) -> bool:
        return await self._page.call_as_oneself(cases.report_page_job, job, self._describe(status))

    def _describe(self, status: Status) -> JobReport:
        sealed = self._description.seal(self._page)
        return JobReport(status=status, stage=self._stage, done=self._done, total=self._total, sealed=sealed)
