"""Events about the certificates and decisions that cases lead to."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import ItemEvent
from onehall.contracts.events.cases import CaseEvent


@dataclass(frozen=True, slots=True)
class ResultIssued(ItemEvent):
    """A decision led to a document for the applicant. `form` says whether it is a `certificate` or a `decision`.

    `paper` is the code of the document in the catalogue, and `result` its id. `valid_until` is the last day on which it
    is valid, or `-` if there is none.
    """

    type = "result.issued"
    source = "cases"
    is_alone = True
    is_private = True

    result: str
    number: str
    item: str
    department: str
    region: str
    kind: str
    applicant: str
    paper: str
    form: str
    valid_until: str = "-"

    @property
    def subject(self) -> str:
        return self.result


@dataclass(frozen=True, slots=True)
class CaseResultRevoked(CaseEvent):
    """The result of the case, a kind of document (`paper`) of the catalogue, is no longer valid. `reason` says why:
    `error`, ...

    `restored` is the number of the case whose earlier certificate is valid again, or `-`.
    """

    type = "case.result-revoked"

    paper: str
    reason: str
    restored: str = "-"
