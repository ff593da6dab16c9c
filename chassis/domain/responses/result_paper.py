"""Where the paper of an approved case is. `services.cases.rules.workflow.result_paper` decides it."""

from typing import Final, Literal, TypedDict

from chassis.domain.responses import LanguageText

PaperState = Literal["unannounced", "to-send", "under-way", "ready", "to-post", "collected", "posted"]

UNANNOUNCED: Final = "unannounced"
TO_SEND: Final = "to-send"
UNDER_WAY: Final = "under-way"
READY: Final = "ready"
TO_POST: Final = "to-post"
COLLECTED: Final = "collected"
POSTED: Final = "posted"


class CollectionPlace(TypedDict):
    """A hall, or the deciding office if it has none. What the city's directory lacks is null."""

    hall: str | None
    """the code of the hall"""
    name: LanguageText
    address: LanguageText | None
    hours: LanguageText | None
    phone: str | None


class ResultPaper(TypedDict):
    state: PaperState
    """`unannounced`: there may be a paper, and the office will say when it is ready. `to-send` and `under-way`: it has
    yet to arrive at the hall where the case was filed. `to-post`: the office has yet to post it"""
    place: CollectionPlace | None
    """where it is collected, while it is `to-send`, `under-way` or `ready`"""
