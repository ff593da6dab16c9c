"""The consent for a linked document. Its source gets the account's verified number, and never a typed one."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue.evidence_kinds import ID_NUMBER
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, store
from services.cases.documents.evidence.choices import Choice, find_best, find_holder_key
from services.cases.documents.evidence.domain import Content, Evidence, Source
from services.cases.documents.evidence.invalidation_on_form_change import fits

Ask = Callable[[Evidence, Mapping[str, str]], Evidence]
"""A function that asks the source for evidence by these search keys, and returns the evidence in its new state."""


def require_choice(choices: Sequence[Choice], wanted: str | None, pointer: str) -> Choice:
    """Return the choice with the id `wanted`, or without one the best."""
    chosen = find_best(choices)
    if wanted is not None:
        chosen = next((choice for choice in choices if choice.id == wanted), None)
    if chosen is None:
        raise InvalidInput([Fault(pointer=pointer, rule="evidence.choice", value=[choice.id for choice in choices])])
    return chosen


def find_content(tx: Transaction, choice: Choice, source: Source, form: Mapping[str, Any]) -> Content | None:
    """Return what the evidence begins with, or None if the form is not about the account's verified holder."""
    if choice.certificate:
        return choice.content
    if tx.id_number is None:
        return None
    keys = {find_holder_key(tx.actor.subject): tx.id_number}
    compared = dict(keys)
    if tx.account and not tx.actor.is_company and not form.get(source.holder_fields.get(ID_NUMBER, "")):
        compared[domain.HOLDER_NAME] = tx.account["name"]
    if not fits(source, form, Content(compared)):
        return None
    return Content(keys, is_from_list=choice.gives_list or None)


def fetch(
    tx: Transaction, evidence: Evidence, choice: Choice, content: Content | None, ask: Ask, *, is_for_all: bool
) -> tuple[Evidence, Content]:
    """Save the consent, and take the certificate or `ask`. `content` is the result of `find_content`."""
    if content is None:
        raise InvalidInput([Fault(pointer="/consent", rule="evidence.own", value=True)])
    evidence = replace(
        domain.consented(evidence, tx.now),
        paper=choice.paper,
        source_kind=choice.source_kind,
        source=choice.source,
        is_instant=choice.way != "request",
    )
    store.insert(tx.session, evidence)
    store.end_consent(tx.session, evidence.id, store.ASKED_AGAIN, tx.now)
    if held := choice.certificate:
        evidence = domain.taken_from(evidence, domain.CERTIFICATE, held.id, held.valid_until, tx.now)
    else:
        evidence = ask(evidence, content.keys)
    store.save(tx.session, evidence)
    store.save_content(tx.session, tx.ciphers.evidence, evidence.id, content)
    store.add_consent(tx.session, evidence, tx.actor.hand, tx.actor.channel, is_for_all=is_for_all)
    return evidence, content
