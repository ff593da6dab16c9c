"""The errors for a file that is not accepted."""

from __future__ import annotations


class FileRefused(Exception):
    """An uploaded file is not accepted. The only argument is the reason, one of `contracts.files.FAULTS`."""

    @property
    def reason(self) -> str:
        return str(self.args[0])


class NoHeicDecoder(FileRefused):
    """The system has no libheif that may be used. The sender is asked for a JPEG, and operators get a warning."""

    def __init__(self) -> None:
        super().__init__("heic")
