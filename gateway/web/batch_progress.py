"""The progress page of an action that changes many services in batches.

One request runs batches for about a second. If some are left, its response shows the progress, and has a form that
continues the action. A script submits that form at once. Each batch is committed, so whoever leaves the page loses
nothing, and finds the rest in the list where the action began. After a batch that has done nothing, the page does not
continue by itself, because the next one would do the same.
"""

from __future__ import annotations

import re
import time
from collections.abc import Sequence
from typing import Final

from starlette.datastructures import FormData
from starlette.responses import Response

from gateway.web.page import Page, text_in

REPORT_SECONDS: Final = 1.0


class BatchProgress:
    """What an action has done in all of its requests. These figures are only shown, so the form may carry them."""

    def __init__(self, page: Page, posted: FormData) -> None:
        self._page = page
        self._started = time.monotonic()
        self._done = _read_count(posted, "progress_done")
        self._is_stalled = False
        self.changed = _read_count(posted, "progress_changed")
        self.refusals = text_in(posted, "progress_refusals").splitlines()

    @property
    def is_report_due(self) -> bool:
        return self._is_stalled or time.monotonic() - self._started >= REPORT_SECONDS

    def record(self, *, done: int, changed: int, refusals: Sequence[str] = ()) -> None:
        """`done` counts what the batch has taken from the list. `changed` counts the services that it has changed."""
        self._is_stalled = done == 0
        self._done += done
        self.changed += changed
        self.refusals += refusals

    def render(self, url: str, fields: Sequence[tuple[str, str]], left: int) -> Response:
        """`url` is that of the list. Posting `fields` to it continues the action."""
        carried = [
            ("progress_done", str(self._done)),
            ("progress_changed", str(self.changed)),
            ("progress_refusals", "\n".join(self.refusals)),
        ]
        return self._page.render(
            "shared/batch_progress.html",
            url=url,
            fields=[*fields, *carried],
            done=self._done,
            total=self._done + left,
            is_stalled=self._is_stalled,
        )


def _read_count(posted: FormData, name: str) -> int:
    typed = text_in(posted, name)
    if re.fullmatch(r"[0-9]{1,6}", typed):
        return int(typed)
    return 0
