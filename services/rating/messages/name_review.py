"""Lets officers review the personal names in a text before they publish it.

A subprocess finds them (`chassis.domain.masking`), which takes half a second. So it only runs if the officer may
publish the message now, never in a transaction, and once for the same texts.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from functools import lru_cache
from typing import Any, Final

from chassis.domain import masking
from onehall.contracts.errors import Fault, InvalidInput, ServiceUnavailable
from services.rating.messages import queries
from services.rating.messages.pii_detection import NAME
from services.rating.transaction import Transaction

_TIMEOUT_SECONDS: Final = 10.0

Open = Callable[[], AbstractContextManager[Transaction]]


def with_names(transaction: Open, shown: dict[str, Any]) -> dict[str, Any]:
    """Add the names to `identifying` of a message, if the actor may publish it now."""
    if "publish" not in shown["actions"]:
        return shown
    with transaction() as tx:
        texts = queries.texts_to_publish(tx, shown["id"])
    names = [{"looks_like": NAME, "words": name} for name in _names_in(texts)]
    return shown | {"identifying": [*shown["identifying"], *names]}


def require_checked(
    transaction: Open, message_id: object, details: Mapping[str, Any] | None, correction: str | None = None
) -> None:
    """Raise `InvalidInput` if a message that is to be published has names, and the officer has not checked them. The
    same holds for the `correction` of a published answer."""
    if (details or {}).get("checked") is True:
        return
    with transaction() as tx:
        texts = queries.texts_to_publish(tx, str(message_id), correction)
    if _names_in(texts):
        raise InvalidInput([Fault(pointer="/checked", rule="identifying", value=None)])


def _names_in(texts: tuple[str, ...]) -> tuple[str, ...]:
    try:
        return _find(texts)
    except ServiceUnavailable:
        # then the officer has to check everything
        return texts


@lru_cache(maxsize=100)
def _find(texts: tuple[str, ...]) -> tuple[str, ...]:
    found = masking.find_names(texts, seconds=_TIMEOUT_SECONDS)
    return tuple(dict.fromkeys(name for names in found for name in names))
