"""The errors for a file that is not accepted, or is lost."""

from __future__ import annotations

from onehall.contracts.errors import ServiceError


class FileRefused(Exception):
    """An uploaded file is not accepted. The only argument is the reason, one of `contracts.files.FAULTS`."""

    @property
    def reason(self) -> str:
        return str(self.args[0])


class FileMissing(ServiceError):
    """A service knows the file, but the store has lost it."""


class NoHeicDecoder(FileRefused):
    """The system has no libheif that may be used. The sender is asked for a JPEG, and operators get a warning."""

    def __init__(self) -> None:
        super().__init__("heic")
