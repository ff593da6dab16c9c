"""What `cases` tells the processes that read and write files about their key."""

from __future__ import annotations

from typing import TypedDict


class FilesKeyClaim(TypedDict):
    missing: list[str]
    """The ids of the keys that stored files need, and that the caller lacks."""
    encrypts_files: bool
    encrypts_forms: bool
    encrypts_texts: bool
