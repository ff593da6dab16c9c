"""The settings that services need if their work has deadlines (time limits) in working days."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Annotated, Any, Literal, Self

from pydantic import AfterValidator, BaseModel, BeforeValidator, ConfigDict, Field, model_validator
from pydantic_settings import NoDecode

from chassis.config.settings import ProcessSettings


def _require_calendar(file: Path) -> Path:
    """Check the override file for calendars when the process starts, before any citizen is affected. Raise `ValueError`
    if it is invalid."""
    from chassis.domain import calendars  # slow to load, and most processes with these settings have no such file

    calendars.read_overrides(file)
    return file


def _from_json(value: Any) -> Any:
    """Read a setting that is written as JSON. pydantic could do this itself, but raises another kind of error then,
    which hides the errors of other settings."""
    return json.loads(value) if isinstance(value, str) else value


CalendarFile = Annotated[Path, AfterValidator(_require_calendar)]


class EscalationRule(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")

    days: int = Field(ge=0, le=365)
    role: Literal["officer", "supervisor", "operator"]


class DeadlineSettings(ProcessSettings):
    calendar_file: CalendarFile | None = Field(
        default=None,
        description=(
            "the file with the days off and make-up days that were announced since the release ([time "
            "limits](docs/operate/install/time-limits.md))"
        ),
    )
    due_soon_days: int = Field(
        default=2, ge=0, le=30, description="how many working days before its last day a time limit counts as due soon"
    )
    escalations: Annotated[tuple[EscalationRule, ...], NoDecode, BeforeValidator(_from_json)] = Field(
        default=(EscalationRule(days=1, role="supervisor"), EscalationRule(days=3, role="operator")),
        max_length=10,
        description=(
            "who is notified about overdue work, and how many working days after its promised limit ([time "
            "limits](docs/operate/install/time-limits.md))"
        ),
    )

    @model_validator(mode="after")
    def _require_rising_levels(self) -> Self:
        days = [each.days for each in self.escalations]
        if days != sorted(set(days)):
            raise ValueError("ONEHALL_ESCALATIONS: each level must be later than the one before")
        return self
