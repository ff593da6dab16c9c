"""Decorators that run a browser test in several variants: languages, with and without JavaScript, and sizes.

CI runs one variant of each test, unless the decorator's name says otherwise. The other variants are marked `long`, so
`make test-long` runs them. These also get the full accessibility check (`tests/support/checks/accessibility.py`). That
is why the variant of CI may be among them a second time.
"""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import LANGUAGES


def long(*values: Any, id: str | None = None) -> Any:  # noqa: A002 (as in `pytest.param`)
    """Return one case of a parametrisation that CI leaves to `make test-long`."""
    return pytest.param(*values, id=id, marks=pytest.mark.long)


def _variants(*in_ci: tuple[str, bool]) -> pytest.MarkDecorator:
    others = [("en", False), ("en", True), ("zh-Hans", False), ("zh-Hant", True)]
    return pytest.mark.parametrize(("language", "scripts"), [*in_ci, *(long(*w) for w in others if w not in in_ci)])


def _scripts(*in_ci: bool) -> pytest.MarkDecorator:
    names = {False: "without scripts", True: "with scripts"}
    cases = [pytest.param(on, id=name) if on in in_ci else long(on, id=name) for on, name in names.items()]
    return pytest.mark.parametrize("scripts", cases)


# These pass `language` and `scripts`. They are for things that people do often
browser_variants = _variants(("zh-Hans", True))
variants_without_scripts = _variants(("en", False))
variants_with_and_without_scripts = _variants(("zh-Hans", True), ("en", False))

# These pass `scripts`
with_scripts = _scripts(True)
without_scripts = _scripts(False)
with_and_without_scripts = _scripts(True, False)

languages = pytest.mark.parametrize("language", ["zh-Hans", *(long(tag, id=f"{tag}-full") for tag in LANGUAGES)])
"""Passes `language`."""

also_in_full = pytest.mark.parametrize("accessibility_check", ["quick", long("full")], indirect=True)
"""For a test that calls `require_for_everybody` and has no other variants. It passes nothing."""
