"""The pages that the tour's buttons open, and as whom."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from gateway.auth.channels import Channel, channel_for_path
from onehall.contracts.id_numbers import with_check_digit

ITEM: Final = "elderly-card"
APPLICANT: Final = "citizen"
ID_NUMBER: Final = with_check_digit("11010118900101001")
"""The applicant's, as `identity` seeds it."""


@dataclass(frozen=True, slots=True)
class Stop:
    """`{number}` in `path` stands for the applicant's newest case of `ITEM`."""

    username: str
    path: str

    @property
    def channel(self) -> Channel:
        return channel_for_path(self.path)

    @property
    def needs_case(self) -> bool:
        return "{number}" in self.path


STOPS: Final = {
    "counter": Stop("clerk", "/hall/"),
    "ask": Stop("officer", "/cases/{number}"),
    "correct": Stop(APPLICANT, "/app/cases/{number}"),
    "approve": Stop("officer", "/cases/{number}"),
    "follow": Stop("operator", "/operator/platform/case/rating?number={number}"),
    "rate": Stop(APPLICANT, "/kiosk/cases/{number}/rating"),
    "rectify": Stop("supervisor", "/work/rectifications"),
    "history": Stop(APPLICANT, "/cases/{number}#history"),
    "file": Stop(APPLICANT, "/items/volunteer/apply"),
    "platform": Stop("operator", "/operator/platform"),
}
