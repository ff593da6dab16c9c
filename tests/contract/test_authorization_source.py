"""Only the one rule and its SQL twin interpret mandates and conflicts of interest."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
TWIN = "services/cases/core/authorization_sql.py"


@pytest.mark.parametrize(
    ("pattern", "allowed"),
    [
        (r"[mM]andate(\(.*\))?\.covers\(|replace\(.*\bmandate=None", set()),
        (r"mandate\.(all_items|items|case)\b", {TWIN}),
        (r"\bin \(?[\w., *]*actor\.represents", set()),
    ],
)
def test_no_service_has_a_rule_of_its_own(pattern, allowed):
    found = {
        path.relative_to(ROOT).as_posix()
        for path in (ROOT / "services").rglob("*.py")
        if re.search(pattern, path.read_text(encoding="utf-8"))
    }
    assert found == allowed, "use `onehall.contracts.authorization`, or `authorization_sql` in a list"
