"""The `parts` and `situations` of a row of document links."""

from typing import Final, TypedDict

from onehall.contracts.questions.form import Holder

MAX_PARTS: Final = 8
MAX_PART_NAME: Final = 80


class LinkPart(TypedDict):
    """One of the documents of a compound material. Without `types`, it stays an upload."""

    name: str
    types: list[str]
    holder: Holder


class LinkSituation(TypedDict):
    """A service without situations has one, whose code and name are empty."""

    code: str
    name: str
    is_own: bool
    """Whether the document is the filer's in it."""
