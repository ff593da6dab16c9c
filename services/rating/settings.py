"""The settings of the service `rating`. All processes have some more in common."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Annotated, Final

from pydantic import AfterValidator, Field

from chassis.config.settings import EncryptionKey, RpcSettings
from chassis.domain.place_settings import PlaceSettings
from chassis.keys.settings import LostKeySettings
from services.rating.message_settings import MessageSettings
from services.rating.rectification_settings import RectificationSettings

_PAIR: Final = re.compile(r"([0-9A-Za-z-]{1,64})=([1-9][0-9]{0,2})")


def _require_days(value: str) -> str:
    """Return a setting that gives regions a number of days unchanged. Raise `ValueError` if it is not a list such as
    `510100=10,510500=15`."""
    pairs = [each.strip() for each in value.split(",") if each.strip()]
    regions = {each.partition("=")[0] for each in pairs}
    if len(regions) != len(pairs) or not all(map(_PAIR.fullmatch, pairs)):
        raise ValueError("write it as `region=days,region=days`, with each region only once")
    return value


DaysOfRegions = Annotated[str, AfterValidator(_require_days)]
"""The type of a setting that gives regions a number of days. It is kept as text, because settings must be hashable."""


class RatingSettings(RpcSettings, MessageSettings, RectificationSettings, PlaceSettings, LostKeySettings):
    rating_key: EncryptionKey = Field(
        description="32 bytes in base64url. This key encrypts the free text of ratings and messages"
    )
    other_rating_key: EncryptionKey | None = Field(
        default=None,
        description=(
            "a second key, only while `ONEHALL_RATING_KEY` is [rotated](docs/operate/run/keys.md#rotate-a-key). It "
            "only decrypts"
        ),
    )
    rating_reminder_days: int = Field(
        default=7,
        ge=1,
        le=365,
        description=(
            "after how many days a citizen who has not rated is reminded, once. A change applies to new invitations"
            " only"
        ),
    )
    rating_default_days: DaysOfRegions = Field(
        default="",
        description=(
            "if nobody rates a closed case within this many days, it gets the default rating (fairly satisfied). Give "
            "the days for each region: `511602=7,510100=10`. Such cases are [counted "
            "separately](docs/integrate/api/statistics.md)"
        ),
    )
    figures_smallest_count: int = Field(
        default=5,
        ge=1,
        le=100,
        description=(
            "the smallest count that the public statistics show. Smaller counts are hidden, larger ones are rounded to"
            " a multiple of it, so that nobody can be recognised. An [anonymous "
            "rating](docs/staff/ratings.md#anonymous-ratings) "
            "is shown only if at least this many people could have given it. 1 shows all counts exactly"
        ),
    )

    @property
    def default_days(self) -> Mapping[str, int]:
        """For each region that counts cases without a rating as fairly satisfied: after how many days it does so."""
        return {region: int(days) for region, days in _PAIR.findall(self.rating_default_days)}
