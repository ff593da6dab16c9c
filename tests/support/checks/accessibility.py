"""Checks that a page is accessible: axe finds no violation, the language is declared, and nothing overflows.

One run of axe takes longer than loading the page. So the full check runs axe at two widths, and the quick one only at
the width of a phone. The end-to-end tests of CI use the quick one (`accessibility_check` in `e2e/conftest.py`).
"""

from __future__ import annotations

from axe_playwright_python.base import AXE_SCRIPT, AxeResults
from playwright.sync_api import Page

NARROW = {"width": 320, "height": 640}
"""As narrow as a wide screen with a zoom of 400 %."""
PHONE, WIDE = {"width": 390, "height": 844}, {"width": 1280, "height": 900}

_LAYOUT = "[document.documentElement.lang, document.documentElement.scrollWidth]"
_VIOLATIONS = """async colours => (await axe.run({
    // the list of passed rules is long, and costs more to transfer than to compute
    resultTypes: ["violations"],
    preload: false,
    rules: {"color-contrast": {enabled: colours}},
})).violations"""

is_full = True


def require_for_everybody(page: Page, language: str) -> None:
    """Check the page as it is now. Its window is wide afterwards."""
    for size in (NARROW, PHONE, WIDE):
        require_fitting(page, language, size)
        if size is PHONE or (size is WIDE and is_full):
            require_no_violations(page, language)


def require_fitting(page: Page, language: str, size: dict[str, int]) -> None:
    """Resize the window. Check that the page fits its width, and declares this language."""
    page.set_viewport_size(size)
    declared, width = page.evaluate(_LAYOUT)
    assert declared == language, page.url
    assert width <= size["width"], page.url


def require_no_violations(page: Page, language: str) -> None:
    """Run axe at the window's present size."""
    if page.evaluate("window.axe === undefined"):
        page.evaluate(f"{AXE_SCRIPT}\n;undefined")
    # colours are the same in every language, and their rule takes longest
    results = AxeResults({"violations": page.evaluate(_VIOLATIONS, language == "en")})
    assert results.violations_count == 0, results.generate_report()
