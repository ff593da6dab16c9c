"""Starlette path converters for the parameters, `{...}`, in routes. A converter defines which strings a parameter
accepts."""

from __future__ import annotations

from starlette.convertors import Convertor, StringConvertor, register_url_convertor

from onehall.contracts.typed import case_number


class CodeConvertor(Convertor[str]):
    """Accepts a code or a number as part of a path. For any other text, the gateway responds with 404 without calling a
    service.

    A case number is also accepted as people type or copy it: in groups, in full-width digits, or from a link at the end
    of a sentence, with its punctuation.
    """

    regex = (
        r"[A-Za-z0-9][A-Za-z0-9-]{0,63}"
        r"|[0-9\uff10-\uff19][0-9\uff10-\uff19\s\u200b\u2010-\u2015\uff0d-]{17,63}[^\w/]{0,5}"
    )

    def convert(self, value: str) -> str:
        return case_number(value)

    def to_string(self, value: str) -> str:
        return value


class IdConvertor(Convertor[int]):
    """Accepts a numeric id of at most 18 digits as part of a path. The database's type `bigint` can hold these. Longer
    texts are refused, because Python raises an error for numbers with thousands of digits."""

    regex = "[0-9]{1,18}"

    def convert(self, value: str) -> int:
        return int(value)

    def to_string(self, value: int) -> str:
        return str(value)


class KeyConvertor(StringConvertor):
    """Accepts the key of a question, a row or a cell. Unlike a code, it may have underscores."""

    regex = "[A-Za-z0-9][A-Za-z0-9_-]{0,159}"


def register() -> None:
    register_url_convertor("code", CodeConvertor())
    register_url_convertor("id", IdConvertor())
    register_url_convertor("key", KeyConvertor())
