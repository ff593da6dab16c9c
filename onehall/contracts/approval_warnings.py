"""The warnings that an approval names in `confirmed`. Some have a colon and then what they are about."""

from typing import Final

POINTER: Final = "/confirmed"

UNVERIFIED: Final = "unverified"
NOT_RECORDED: Final = "not-recorded"
"""The service demands a verified identity, and it is unknown whether the applicant had one."""
OTHER_PERSON: Final = "other-person"
"""The service demands a verified identity, and the applicant's ID number in the form is not the verified one."""
UNKNOWN_VALUE: Final = "unknown-value"
"""Followed by the name of an answer that the result should state, and that cannot be computed."""
UNKNOWN_LIMIT: Final = "unknown-limit"
"""Followed by the name of a granted field whose upper limit cannot be computed."""
PERIOD_OVER: Final = "period-over"
"""The result is valid for the period that was applied for, and no day of it is left."""
NEGATIVE: Final = "negative"
"""Followed by the name of a granted amount that is computed to be less than 0."""
REPEAT: Final = "repeat"
"""Followed by the number of another case with the same answers that count only once."""
HOLDS_LICENCE: Final = "holds-licence"
"""Followed by the number of the applicant's licence of the same type, which the approval leaves valid."""
NOT_LISTED: Final = "not-listed"
"""The service is offered from a list, and the case holds no valid row of one."""
NOT_PASSED: Final = "not-passed"
"""The latest record of a step says that the case has not passed it."""
DEREGISTERED: Final = "deregistered"
"""The company that applies, or that the applicant has stated, is deregistered."""
STATED_COMPANY: Final = "stated-company"
"""The applicant is no member of the company that they have stated."""

REASON: Final = "confirmed_reason"
NEED_REASON: Final = frozenset((NOT_PASSED, DEREGISTERED, STATED_COMPANY))
