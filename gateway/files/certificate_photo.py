"""The photo on a certificate, as it is printed. A photo that cannot be printed is refused when it is handed in, since
nobody could ask for another one after the decision."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import IO, Final

from chassis.formats import sandbox_runner
from chassis.formats.errors import FileRefused
from chassis.formats.images.conversion import convert_to_fit
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ServiceError
from onehall.contracts.files import JPEG

_MAX_BYTES: Final = 80_000
"""The most bytes of a photo on a certificate. They are enough for a sharp print in the size of a passport photo."""
MIN_PHOTO_SIDE: Final = 90
"""The fewest pixels that the shorter side of a photo may have. On a certificate it is 35 mm wide, and with fewer pixels
nobody could recognise a face."""


async def printable_jpeg(open_file: Callable[[], IO[bytes]]) -> bytes:
    """Return the picture as a small JPEG, re-encoded, since the file comes from a stranger. Raise `FileRefused` if it
    is damaged anywhere."""
    return await sandbox_runner.call(convert_to_fit, open_file, [JPEG], _MAX_BYTES) or b""


async def report_damage(rpc: Rpc, file: str, error: FileRefused) -> None:
    """Report to `cases` that a stored picture cannot be shown. If it is the photo of a certificate, it counts as
    missing from now on, and staff can ask for another one."""
    with suppress(ServiceError):
        await rpc.by(SYSTEM).call(cases.save_checked, file, {"fault": error.reason})
