"""The rules for a declaration in place of a document, and what an item says about it."""

import json
from hashlib import sha256

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import LANGUAGES
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.attachments.domain import declarable
from services.cases.documents.declarations import domain

CATALOGUE = shipped()
OPEN = CATALOGUE.get("residence-permit").description


def test_item_can_override_the_default_days_to_check_a_declaration():
    assert domain.check_days(OPEN) == 20
    assert domain.check_days(OPEN | {"commitment": {"open": True, "check_days": 5}}) == 5


def test_declaration_wording_is_translated_and_never_changes():
    """Applicants have agreed to the words of a declaration. To change them, add an entry to `WORDS`, and a new line
    here."""
    assert all({*words} == {*LANGUAGES} for words in domain.DECLARATION_TEXTS)
    digests = [
        sha256(json.dumps(words, sort_keys=True).encode()).hexdigest()[:12] for words in domain.DECLARATION_TEXTS
    ]
    assert digests == ["f1fdb904b5af"]


def test_only_declarable_documents_can_be_declared():
    assert domain.require_declarable(declarable(OPEN), ["ground-proof", "ground-proof"]) == ("ground-proof",)
    assert domain.require_declarable(declarable(OPEN), None) == ()
    closed = OPEN | {"commitment": {"open": False}}
    for item, codes in ((closed, ["ground-proof"]), (OPEN, ["photo"]), (OPEN, "ground-proof"), (OPEN, [None])):
        with pytest.raises(InvalidInput):
            domain.require_declarable(declarable(item), codes)
