"""A plausibility warning about an answer in a form."""

from __future__ import annotations

from typing import NamedTuple


class Doubt(NamedTuple):
    """A plausibility warning: a reason to check an answer again.

    `rule` names the sentence that people read (`doubt.…` in the gateway's texts). `other` is the field that the answer
    does not fit, and `value` is what the sentence says about it, such as an age.
    """

    field: str
    rule: str
    other: str = ""
    value: str = ""
