"""What the platform expects of a seal service, whatever protocol it speaks.

An adapter is one Python file with the function `connect(url, secret)`, which returns a `SealService`.
`ONEHALL_SEAL_ADAPTER_FILE` names it. Without this setting it is `http_service.py`, which is also an example.
"""

from __future__ import annotations

import importlib.util
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final, Protocol

PDF: Final = "application/pdf"


@dataclass(frozen=True, slots=True)
class Place:
    """The position of a seal: a page, counted from 1, and a box in points, counted from the lower left of the page."""

    page: int
    left: int
    bottom: int
    right: int
    top: int


@dataclass(frozen=True, slots=True)
class Document:
    """A document that needs the seal of its issuer.

    `id` and `pdf` are the same at every attempt. `identifier` is the id that the service has returned at an earlier
    attempt, if any. Some services make the document themselves, or keep a library of certificates: for them, `data` has
    the document's contents.
    """

    id: str
    pdf: bytes = field(repr=False)
    place: Place
    data: Mapping[str, Any] = field(repr=False)
    identifier: str | None = None


@dataclass(frozen=True, slots=True)
class Sealed:
    """The response of a seal service. Without a `file` it needs more time, and is asked again with the same
    document."""

    identifier: str | None = None
    file: bytes | None = field(default=None, repr=False)
    media_type: str = PDF


class Refused(Exception):
    """The service does not seal or withdraw this. The argument is its reason, which officers and operators read. So it
    must not name a person."""

    def __str__(self) -> str:
        # without a reason, the refusal would be saved as a seal that is still awaited
        return super().__str__().strip() or "no-reason"


class NoAnswer(Exception):
    """The service gave no usable response, but may do so later. The argument is a word for the log, such as
    `timeout`."""


class SealService(Protocol):
    async def seal(self, document: Document) -> Sealed:
        """Ask for the sealed document. Raise `Refused` or `NoAnswer`."""

    async def withdraw(self, identifier: str, reason: str) -> None:
        """Notify the service that a sealed document is no longer valid, and return when it has confirmed that.

        If the service has never responded to `seal`, `identifier` is the document's `id`. If the service does not know
        this id, the withdrawal counts as confirmed. Raise `Refused` or `NoAnswer`.
        """

    async def close(self) -> None: ...


def connector(file: Path) -> Callable[[str, str], SealService]:
    """Return the function `connect` of an adapter."""
    spec = importlib.util.spec_from_file_location("seal_adapter", file)
    if spec is None or spec.loader is None:
        raise ImportError(f"{file} is not a Python file")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    connect: Callable[[str, str], SealService] = module.connect
    return connect
