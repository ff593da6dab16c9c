"""An editor's draft of a service item."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from chassis.domain.responses.item_editing import Source, Status


@dataclass(frozen=True, slots=True)
class Draft:
    """`base` is the published source from which it began, and `base_versions` has the versions of that source's items.
    `field` names what the last save has changed."""

    code: str
    source: Source
    base: Source | None
    base_versions: dict[str, int]
    revision: int = 0
    status: Status = "unchanged"
    authors: Sequence[str] = ()
    saved_by: str = ""
    saved_at: datetime | None = None
    field: str = ""
    review: Any = None

    @property
    def department(self) -> str:
        return str(self.source["department"])
