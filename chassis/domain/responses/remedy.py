"""The remedy against a decision. `chassis.domain.remedies` puts it into words."""

from typing import TypedDict


class Remedy(TypedDict, total=False):
    """Where a decision can be challenged, as it was known at the decision."""

    authority: dict[str, str]
    """the reviewing authority, if the city has entered it"""
    address: dict[str, str]
    url: str
    phone: str
    """of the deciding office, if the authority is unknown"""
    review_first: bool
    """a suit is only possible after a review"""
    names_silence: bool
    """the document also says what to do if the reviewer stays silent"""
    withholding: str
    """in a request for government information, what the officer has withheld and why, or `unknown`"""
