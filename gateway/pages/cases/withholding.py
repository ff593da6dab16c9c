"""Asks the officer what a reply to a request for government information withholds, and on which ground."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.withholding import JOINED, OF_APPROVAL, OF_REFUSAL
from gateway.i18n import Catalogue
from gateway.web.page import text_in

POINTER: Final = "/withholding"


@dataclass(frozen=True, slots=True)
class Question:
    name: str
    marker: str
    legend: str
    hint: str
    choices: list[tuple[str, str]]
    chosen: str
    error: str


@dataclass(frozen=True, slots=True)
class WithholdingField:
    """An approval and a refusal each have their own, so that a ground for one part never refuses the whole request."""

    decision: str
    codes: tuple[str, ...]

    @property
    def name(self) -> str:
        return f"withholding.{self.decision}"

    @property
    def marker(self) -> str:
        """The hidden field that says that the page has asked, because unchosen radio buttons post nothing."""
        return f"_{self.name}"

    def read(self, posted: FormData) -> dict[str, str]:
        return {"withholding": text_in(posted, self.name)[:64]} if self.marker in posted else {}

    def ask(self, file: CaseFile, posted: FormData, translate: Catalogue, error: str) -> Question | None:
        if not file.get("asks_withholding"):
            return None
        choices = []
        for code in self.codes:
            if code in JOINED:
                continue
            choices.append((code, translate.word(f"withholding-{self.decision}", code)))
        return Question(
            name=self.name,
            marker=self.marker,
            legend=translate(f"withholding.ask-{self.decision}"),
            hint=translate(f"withholding.hint-{self.decision}"),
            choices=choices,
            chosen=text_in(posted, self.name),
            error=error,
        )


OF_DRAFT: Final = WithholdingField("approved", OF_APPROVAL)
OF_REFUSAL_PAGE: Final = WithholdingField("refused", OF_REFUSAL)
