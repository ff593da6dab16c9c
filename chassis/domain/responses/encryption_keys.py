"""What the services tell other processes about keys and encryption."""

from __future__ import annotations

from typing import TypedDict


class RatingEncryption(TypedDict):
    encrypts_texts: bool


class FilesKeyClaim(TypedDict):
    missing: list[str]
    """The ids of the keys that stored files need, and that the caller lacks."""
    encrypts_files: bool
    encrypts_forms: bool
    encrypts_texts: bool
