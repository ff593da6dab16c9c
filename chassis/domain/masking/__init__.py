"""Masking of personal data (PII): hides people's names, numbers and addresses in what people have written, so that
others may read the rest.

The dictionary that this needs takes half a second and 32 MB to load. So a subprocess loads it, masks many texts at once
and exits. If it fails, there is no text at all, and never one that is not masked.
"""

from __future__ import annotations

import json
import logging
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)

HIDDEN: Final = "**"
"""The text that replaces each masked part."""

TIMEOUT_SECONDS: Final = 120.0
"""The timeout in seconds for all texts of one call. Ten thousand texts take two seconds, and on a busy machine ten
times that."""
_ROOT: Final = Path(__file__).parents[3]


@dataclass(frozen=True)
class Masked:
    """What is left of a text. `text` is `None` for a text in another language than Chinese. `nouns` are the things
    that it is about, in simplified characters and without duplicates."""

    text: str | None
    nouns: tuple[str, ...]


def mask(texts: Sequence[str], *, seconds: float = TIMEOUT_SECONDS) -> list[Masked]:
    """Mask each text. Call this outside a transaction: it takes half a second at least, while other greenlets
    continue. Raise `ServiceUnavailable` if it takes longer than `seconds`, or fails."""
    return [Masked(text, tuple(nouns)) for text, nouns in _run_subprocess("mask", texts, seconds)]


def find_names(texts: Sequence[str], *, seconds: float = TIMEOUT_SECONDS) -> list[tuple[str, ...]]:
    """Return for each text the words that may be names, as they were written. In texts of other languages,
    only names in Chinese characters are found. Call this like `mask`."""
    return [tuple(names) for names in _run_subprocess("names", texts, seconds)]


def _run_subprocess(function: str, texts: Sequence[str], seconds: float) -> list[Any]:
    if not texts:
        return []
    # the environment of the service is left out, since it has passwords
    command = [sys.executable, "-m", "chassis.domain.masking.subprocess_main", function]
    try:
        done = subprocess.run(
            command,
            input=json.dumps(list(texts)).encode(),
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            cwd=_ROOT,
            env={"MALLOC_ARENA_MAX": "1"},
            timeout=seconds,
            check=True,
        )
        results: list[Any] = json.loads(done.stdout)
    except Exception as error:
        # eventlet raises errors of its own classes. Neither their text nor their cause is logged, because both may have
        # the texts
        log.warning("texts cannot be masked: %s", type(error).__name__)
        raise ServiceUnavailable("masking") from None
    return results
