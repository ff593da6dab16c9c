"""Decides which ID cards an application need not bring, be it for one service or for a bundle."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from services.cases.core.holdings.subject import Subject
from services.cases.core.joint_parts.domain import Part
from services.cases.core.transaction import Transaction
from services.cases.documents.for_whom.question import narrow_to_part
from services.cases.documents.prefilling.id_card_waiver import is_by_representative, is_identified


@dataclass(frozen=True, slots=True)
class CardWaivers:
    is_identified: bool = False
    is_by_representative: bool = False

    @classmethod
    def of_parts(cls, parts: Sequence[Part]) -> CardWaivers:
        """Each part of a joint case has the bundle's waivers, until a correction names somebody else."""
        begun = [part.case for part in parts if part.case]
        if not begun:
            return cls()
        return cls(all(case.is_identified for case in begun), all(case.is_by_representative for case in begun))


def find_waivers(
    tx: Transaction, subject: Subject, sources: Mapping[str, str] | None = None, representative: str | None = None
) -> CardWaivers:
    """A bundle waives a card only if every part that asks for it would, because parts may be about different people."""
    if not subject.item.is_joint:
        return CardWaivers(
            is_identified(tx, subject, sources), is_by_representative(tx, subject, sources, representative)
        )
    own_cards = []
    representatives_cards = []
    for part in subject.item.parts:
        if part.item not in tx.catalogue or not part.is_asked(subject.answers):
            continue
        item = tx.catalogue.get(part.item)
        asks_own = any(document.is_own_id for document in item.documents)
        asks_representatives = any(document.is_representative_id for document in item.documents)
        if "form" not in item.description or not (asks_own or asks_representatives):
            continue
        answers = part.form_of(subject.answers, item.description["form"])
        own = Subject(item, answers, narrow_to_part(tx.catalogue, item, subject.for_whom))
        own_sources = None if sources is None else {name: sources.get(joint, "") for name, joint in part.fields.items()}
        if asks_own:
            own_cards.append(not subject.is_somebody_else and is_identified(tx, own, own_sources))
        if asks_representatives:
            representatives_cards.append(is_by_representative(tx, own, own_sources, representative))
    return CardWaivers(bool(own_cards) and all(own_cards), bool(representatives_cards) and all(representatives_cards))
