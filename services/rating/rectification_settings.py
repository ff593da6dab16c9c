"""The settings of rectifications, the work that follows bad ratings. Every limit is in working days."""

from __future__ import annotations

from typing import Any

from pydantic import Field

from chassis.domain.deadline_settings import DeadlineSettings

_WORDS = (
    "投诉,态度差,态度恶劣,推诿,刁难,乱收费,索贿,受贿,投訴,態度差,態度惡劣,推諉,刁難,亂收費,索賄,受賄,"
    "complaint,rude,insulted,bribe"
)


def _days(default: int, description: str) -> Any:
    return Field(
        default=default, ge=1, le=365, description=f"{description} ([ratings.md](docs/staff/ratings.md#rectifications))"
    )


class RectificationSettings(DeadlineSettings):
    rectification_verify_days: int = _days(
        1, "working days in which a department checks whether a bad rating is justified"
    )
    rectification_answer_days: int = _days(
        5, "working days in which the department replies to the citizen after it has checked a bad rating"
    )
    rectification_settle_days: int = _days(
        15, "working days in which the department corrects the fault after it has replied to the citizen"
    )
    rectification_review_days: int = _days(5, "working days in which another department reviews a rectification")
    rectification_silence_days: int = _days(
        10, "working days after which a rectification ends if the citizen does not say whether they are satisfied now"
    )
    reviewing_department: str | None = Field(
        default=None,
        pattern=r"^[a-z0-9-]{1,64}$",
        description=(
            "the department that reviews how other departments have handled bad ratings. Without it, nobody can "
            "appeal against a rating"
        ),
    )
    second_reviewing_department: str | None = Field(
        default=None,
        pattern=r"^[a-z0-9-]{1,64}$",
        description="the department that reviews how the reviewing department has handled its own bad ratings",
    )
    rectification_words: str = Field(
        default=_WORDS,
        description=(
            "words that suggest a complaint, separated by commas. An officer checks each rating that contains one of "
            "these words, even if its score is good. `-` switches this check off"
        ),
    )
