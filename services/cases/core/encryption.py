"""Encryption at rest: the ciphers for personal data and other text that people have written, and the keyed hashes
(blind index) by which answers are found. Each purpose has its own key."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from typing import Final

from chassis.crypto.encryption import DataCipher
from chassis.crypto.keyed_hashes import KeyedHashes

CALLERS: Final = "onehall.cases.callers"
DRAFTS: Final = "onehall.cases.drafts"
FILES: Final = "onehall.cases.files"
FILERS: Final = "onehall.cases.filers"
FORMS: Final = "onehall.cases.forms"
FOR_WHOM: Final = "onehall.cases.for-whom"
RESULTS: Final = "onehall.cases.results"
RESULT_ENTRIES: Final = "onehall.cases.result-entries"
PROPOSALS: Final = "onehall.cases.proposals"
EVIDENCE: Final = "onehall.cases.evidence"
EXTERNAL_CASES: Final = "onehall.cases.external-cases"
ADDRESSES: Final = "onehall.cases.addresses"
STEPS: Final = "onehall.cases.step-records"
FORM_VERSIONS: Final = "onehall.cases.form-versions"
NOTICES: Final = "onehall.cases.notices"
OFFERS: Final = "onehall.cases.offers"
ENQUIRIES: Final = "onehall.cases.record-enquiries"
PROOFS: Final = "onehall.cases.record-proofs"
TEXTS: Final = "onehall.cases.texts"
QUESTIONS: Final = "onehall.cases.registry-questions"
"""These constants are the key purposes. What is encrypted for one purpose can only be decrypted for the same
purpose."""

_ANSWERS: Final = "onehall.cases.answers"
_WORDS: Final = "onehall.cases.words"


class AnswerHashes(KeyedHashes):
    """Makes the HMACs by which equal answers are found (`services.cases.core.duplicate_claims`). They need a key,
    because a computer could brute-force all invoice numbers in a moment."""

    def __init__(self, key: str, other_key: str | None = None) -> None:
        super().__init__(key, _ANSWERS, other_key)


@dataclass(frozen=True, slots=True)
class Ciphers:
    callers: DataCipher
    drafts: DataCipher
    files: DataCipher
    filers: DataCipher
    forms: DataCipher
    for_whom: DataCipher
    results: DataCipher
    result_entries: DataCipher
    proposals: DataCipher
    evidence: DataCipher
    external_cases: DataCipher
    addresses: DataCipher
    steps: DataCipher
    form_versions: DataCipher
    notices: DataCipher
    offers: DataCipher
    enquiries: DataCipher
    proofs: DataCipher
    questions: DataCipher
    """The cipher for queries to evidence registries."""
    texts: DataCipher
    answers: AnswerHashes
    words: KeyedHashes


@cache
def ciphers_of(key: str, other_key: str | None = None) -> Ciphers:
    """Return the ciphers. `other_key` is the next or the previous key during a key rotation."""
    return Ciphers(
        callers=DataCipher(key, CALLERS, other_key),
        drafts=DataCipher(key, DRAFTS, other_key),
        files=DataCipher(key, FILES, other_key),
        filers=DataCipher(key, FILERS, other_key),
        forms=DataCipher(key, FORMS, other_key),
        for_whom=DataCipher(key, FOR_WHOM, other_key),
        results=DataCipher(key, RESULTS, other_key),
        result_entries=DataCipher(key, RESULT_ENTRIES, other_key),
        proposals=DataCipher(key, PROPOSALS, other_key),
        evidence=DataCipher(key, EVIDENCE, other_key),
        external_cases=DataCipher(key, EXTERNAL_CASES, other_key),
        addresses=DataCipher(key, ADDRESSES, other_key),
        steps=DataCipher(key, STEPS, other_key),
        form_versions=DataCipher(key, FORM_VERSIONS, other_key),
        notices=DataCipher(key, NOTICES, other_key),
        offers=DataCipher(key, OFFERS, other_key),
        enquiries=DataCipher(key, ENQUIRIES, other_key),
        proofs=DataCipher(key, PROOFS, other_key),
        questions=DataCipher(key, QUESTIONS, other_key),
        texts=DataCipher(key, TEXTS, other_key),
        answers=AnswerHashes(key, other_key),
        words=KeyedHashes(key, _WORDS, other_key),
    )
