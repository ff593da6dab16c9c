"""Converts ratings to plain JSON, with times in UTC."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from chassis.util.timestamps import time_view


def rating_view(number: str, score: int, comment: str | None, at: datetime) -> dict[str, Any]:
    return {
        "number": number,
        "score": score,
        "comment": comment,
        "at": time_view(at),
    }
