"""Parses case numbers that people type or paste into a page."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import Query

from gateway.web.page import Page
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput
from onehall.contracts.typed import LONGEST_COPY, case_number

MAX_SHOWN: Final = 100
"""How many characters of an invalid number the field shows again."""

CaseNumberQuery = Annotated[str, Query(max_length=LONGEST_COPY)]


def read_number(page: Page, text: str) -> tuple[str, str]:
    """Find the case number in a text that was typed or pasted. Return the number and an empty string. If there are
    several numbers, return the whole text, and an error message."""
    try:
        return case_number(text)[:MAX_SHOWN], ""
    except InvalidInput as error:
        return text, describe_error(error.faults[0], page.translate)
