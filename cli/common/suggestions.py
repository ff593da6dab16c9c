"""Suggests what an operator may have meant by a mistyped command or code.

Never pass user names or case numbers as the known names: a suggestion would disclose somebody else's, without an entry
in the access log.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from typing import Any

import click

from onehall.contracts.errors import InvalidInput, NotFound, ServiceUnavailable
from onehall.contracts.fuzzy_lookup import Spellings

Known = Iterable[str] | Spellings[Any]
"""Codes, or entries that also have names, such as the departments of the directory."""


def find_meant(typed: str, known: Known) -> str | None:
    """Return the known code that is most like `typed`. Return None if none is similar, or if `typed` is right."""
    spellings: Spellings[Any] = known if isinstance(known, Spellings) else Spellings({"code": code} for code in known)
    meant = spellings.nearest(typed)
    if meant is None or meant["code"] == typed:
        return None
    return f"{meant['name']['zh-Hans']} ({meant['code']})" if "name" in meant else str(meant["code"])


def did_you_mean(typed: str, known: Known, otherwise: str = "") -> str:
    """Return the end of an error message: a suggestion, or else the advice `otherwise`."""
    meant = find_meant(typed, known)
    advice = f"did you mean {meant}?" if meant else otherwise
    return f"; {advice}" if advice else ""


@contextmanager
def suggesting(list_known: Callable[[], Iterable[str]], *typed: str) -> Iterator[None]:
    """If a service refuses what happens inside, add a suggestion for the first mistyped code to its error. The known
    codes are loaded only then."""
    try:
        yield
    except (NotFound, InvalidInput) as error:
        with suppress(ServiceUnavailable):
            known = list(list_known())
            if suggestion := next(filter(None, (did_you_mean(code, known) for code in typed)), None):
                error.add_note(suggestion)
        raise


class Choice(click.Choice[str]):
    """Click's own type lists the choices, but suggests none."""

    def get_invalid_choice_message(self, value: Any, ctx: click.Context | None) -> str:
        message = super().get_invalid_choice_message(value, ctx)
        return message.removesuffix(".") + did_you_mean(str(value), self.choices)
