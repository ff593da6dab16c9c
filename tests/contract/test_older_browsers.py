"""Browser compatibility: pages work in browsers of the last seven years, which support less JavaScript and CSS."""

import re
import shutil

import pytest

from gateway.styles.build import BUILD, SHEETS
from tests.node.lint import HERE, faults

OF_NOTHING = re.compile(r"(?:^|[{}])([>~+][^{}]*)\{")
IN_A_ROW = re.compile(r"([^{}]+)\{[^{}]*display:(?:inline-)?flex;[^{}]*\bgap:")


FAULTS = {
    "let one; one ??= 2;": "ES2021 logical assignment",
    "export const one = await 2;": "ES2022 top-level 'await'",
    "export const last = (list = [1]) => list.at(-1);": "ES2022 'Array.prototype.at'",
    "const save = async () => {}; save();": "Promises must be awaited",
    "save();": "'save' is not defined",
}


@pytest.mark.slow
def test_the_linter_finds_what_they_do_not_know_and_promises_that_nobody_waits_for(tmp_path):
    """`make check` lints every script. A browser ignores a whole file if it contains syntax that it does not know."""
    scripts, tests = tmp_path / "gateway/static/app", tmp_path / "tests/node"
    scripts.mkdir(parents=True)
    tests.mkdir(parents=True)
    for number, text in enumerate(FAULTS):
        (scripts / f"{number}.js").write_text(text)
    (tests / "none.mjs").write_text("")
    shutil.copy(HERE / "tsconfig.json", tests)
    found = faults(tmp_path)
    for number, fault in enumerate(FAULTS.values()):
        assert re.search(rf"/{number}\.js\n(?:  .*\n)*?.*{re.escape(fault)}", found), found


def test_words_in_a_row_do_not_run_into_each_other_where_gap_is_not_known():
    styles = "".join((BUILD / f"{name}.css").read_text() for name in SHEETS)
    rows = [row for row in IN_A_ROW.findall(styles) if not row.startswith(".govuk-")]
    assert ".oh-languages" in rows
    assert [
        row for row in rows if f"@supports not (inset: 0){{{row}>:not(:last-child){{margin-right:" not in styles
    ] == []


def test_no_browser_drops_a_rule_because_its_first_element_is_missing():
    """Sass writes the element around a rule only where the rule does not name it, so `> input ~ &__more` has none."""
    styles = "".join((BUILD / f"{name}.css").read_text() for name in SHEETS)
    assert OF_NOTHING.findall(styles) == []
