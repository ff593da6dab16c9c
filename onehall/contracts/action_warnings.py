"""The warnings of actions other than an approval. Like those of an approval, each stops the action until the caller
names it in `confirmed`."""

from typing import Final

NOTHING_LISTED: Final = "nothing-listed"
"""A request for corrections has only a note. It may be a question, which would use up the only request."""
DEEMED_ACCEPTED: Final = "deemed-accepted"
"""Confirmed with a non-acceptance: the law counts the application as accepted already."""
DAY_OFF: Final = "day-off"
"""An appointment is not on a working day."""
SAME_TIME: Final = "same-time"
"""The applicant has another appointment shortly before or after this one."""
SAME_DAY: Final = "same-day"
"""The applicant has another appointment on that day, and one of the two has no time."""
ONLY_REPRESENTATIVE: Final = "only-representative"
"""The representative leaves a company. Until a clerk confirms another, nobody can invite members."""
