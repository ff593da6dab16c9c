"""The reasons for which a valid result is listed in `results_to_review`."""

from __future__ import annotations

from typing import Final

DOUBLED: Final = "doubled-number"
SKIPPED: Final = "skipped-steps"
UNTRUE: Final = "approved-after-untrue"
