"""The limits of reports about external cases: cases that another site handles, and reports to the platform."""

from __future__ import annotations

from datetime import timedelta
from typing import Final

DECISIONS: Final = ("approved", "refused")

MAX_STEPS: Final = 50
MAX_VERSION: Final = 2**53 - 1
"""The largest integer that every JSON library reads exactly. So a site can use a timestamp as the version."""

FIRST_YEAR: Final = 2000
"""No step may be older, because a case number begins with the day of the first one."""
MAX_AHEAD: Final = timedelta(minutes=5)
"""How far a site's clock may be ahead of ours."""
NEWS_WITHIN: Final = timedelta(days=7)
"""Older steps cause no notification and no invitation, so that a site can report its earlier cases quietly."""

MAX_NEW_CASES: Final = 50
"""How many new cases a site may report for one person at once."""
MAX_STATUS_CHANGES: Final = 10
"""How many notifications one case may cause at once."""
REFILL: Final = timedelta(hours=1)
"""After this time, each of the two limits allows one more."""
