"""Parses case numbers that people type or paste into a page."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import Query

from contracts.errors import InvalidInput
from contracts.typed import LONGEST_COPY, case_number
from gateway.problems import sentence
from gateway.web.page import Page

MOST_SHOWN: Final = 100
"""How many characters of an invalid number the field shows again."""

InAddress = Annotated[str, Query(max_length=LONGEST_COPY)]


def read_number(page: Page, written: str) -> tuple[str, str]:
    """Find the case number in a text that was typed or pasted. Return the number and an empty string. If there are
    several numbers, return the whole text, and an error message."""
    try:
        return case_number(written)[:MOST_SHOWN], ""
    except InvalidInput as error:
        return written, sentence(error.faults[0], page.say)
