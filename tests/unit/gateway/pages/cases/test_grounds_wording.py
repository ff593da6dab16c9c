"""Every code in the grounds of a decision has its words."""

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts import approval_warnings
from services.cases.core.grounds.domain import Check, DocumentProof, Outcome, Source

NO_WARNINGS = ("POINTER", "IN_FORM", "REASON", "PRINT_REASON", "ALL_WARNINGS")
WARNINGS = [
    kind
    for name, kind in vars(approval_warnings).items()
    if name.isupper() and isinstance(kind, str) and name not in NO_WARNINGS
]
CODES = {"check": Check, "outcome": Outcome, "proof": DocumentProof, "source": Source, "warning": WARNINGS}


@pytest.mark.parametrize("family", CODES)
def test_every_code_has_a_sentence(family):
    keys = [f"grounds.{family}.{code}" for code in CODES[family]]
    assert [key for key in keys if key not in CATALOGUES["en"]] == []


def test_no_sentence_about_a_warning_takes_a_number_or_value():
    for catalogue in CATALOGUES.values():
        assert not any("{" in catalogue.word("grounds.warning", kind) for kind in WARNINGS)
