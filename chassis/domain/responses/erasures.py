"""The files and texts of a case that two officers can erase, and the requests to do so."""

from typing import Final, Literal, NotRequired, TypedDict

from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.documents import AttachmentView

REASONS: Final = ("other-person", "wrong-case", "not-needed", "improper")
"""A reason is chosen and not typed, because a typed one would repeat what it erases."""

ErasureStatus = Literal["proposed", "asked", "agreed", "erased", "dropped"]
"""Only a file that the parts of a bundle share is `agreed`, while it waits for other parts. There it is `proposed`
until an officer asks for it."""


class ErasurePlace(TypedDict):
    """Where an erased file or text stood, and since when. `kind` is `file`, `entry` (of the history, with `sequence`
    and `event`), `approval-reason`, `absence` (why a document is lacking), `objection`, `answer`, `person` (who is
    named beside the form), `result` (with its number), `result-file`, or the kind of an internal entry. `name` is that
    of a file's document or step. `field` and `title` name a question, or a field of a result."""

    kind: str
    at: str
    is_internal: bool
    document: NotRequired[str]
    name: NotRequired[dict[str, str]]
    sequence: NotRequired[int]
    event: NotRequired[str]
    result: NotRequired[str]
    field: NotRequired[str]
    title: NotRequired[dict[str, str]]


class TargetView(TypedDict):
    key: str
    places: list[ErasurePlace]
    """several if the case has the same text more than once"""
    file: AttachmentView | None
    has_preview: bool
    texts: list[str]
    is_printed: bool
    """a certificate that is not revoked shows this photo, so it stays"""
    is_quoted: bool
    """some of the texts also stand in another place, which is not erased with this one"""
    is_in_result: bool
    """a result that is not revoked has the text, too, and keeps it"""
    is_kept: bool
    """so does an answer or a field that cannot be erased"""
    has_sealed_copy: bool
    """a notice or a revoked result shows it, and loses its sealed files with it"""
    awaited: list[str]
    """the departments of the bundle's other parts that have yet to erase the file"""


class ErasureView(TypedDict):
    id: str
    target: str
    place: ErasurePlace
    reason: str
    status: ErasureStatus
    at: str
    is_own: bool
    has_lapsed: bool
    """the officer who has asked no longer holds the post, so somebody must ask again"""
    officers: list[str | None]
    """the names of who has asked and who has confirmed, as far as anybody has"""


class Erasures(TypedDict):
    case: CaseView
    targets: list[TargetView]
    erasures: list[ErasureView]
