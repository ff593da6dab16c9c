"""Begins the dependent parts of a joint case: those that waited for another part. Each part begins only once.

This happens in the transaction of the decision, so it cannot be lost after a part was approved. Every transaction locks
the row of the joint case first and then the case. So two decisions at the same time run one after the other, and the
second one sees the result of the first.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from onehall.contracts.actors import SYSTEM, Actor
from services.cases.core.case_creation import file_case
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.joint_parts import domain, store
from services.cases.core.joint_parts.domain import JointCase, Part
from services.cases.core.store import Filing, load_many_to_show
from services.cases.core.transaction import Transaction
from services.cases.documents.declarations import joint as joint_declarations
from services.cases.documents.for_whom.question import narrow_to_part
from services.cases.documents.prefilling.card_waivers import CardWaivers
from services.cases.rules.workflow.case import Case


def begin_parts(tx: Transaction, number: str | None) -> bool:
    """File every part that no longer waits for another part. Return whether any was filed. The joint case must be
    locked."""
    if number is None:
        return False
    joint = store.load(tx.session, number)
    assert joint is not None  # noqa: S101 - a foreign key guarantees it
    all_parts, platform = store.load_parts(tx.session, number), replace(SYSTEM, channel=joint.channel)
    parts = domain.ready(all_parts)
    # whoever decided the part does not know the applicant's language, so take it from a part that the applicant filed
    language = next((part.case.language for part in all_parts if part.case), None)
    agents = {agent for part in all_parts if part.case for agent in (part.case.agents or "").split()}
    stated_code = next((part.case.stated_code for part in all_parts if part.case and part.case.stated_code), None)
    for_whom = _load_for_whom(tx, all_parts) if parts else ForWhom()
    for part in parts:
        case = begin_part(
            tx,
            joint,
            part,
            by=platform,
            for_whom=for_whom,
            language=language,
            agents=" ".join(sorted(agents)) or None,
            stated_code=stated_code,
            waivers=CardWaivers.of_parts(all_parts),
        )
        joint_declarations.copy_to_part(tx, case, platform)
    return bool(parts)


def _load_for_whom(tx: Transaction, parts: Sequence[Part]) -> ForWhom:
    """Return the bundle's answer. Each part that has begun holds as much of it as it would have asked."""
    begun = load_many_to_show(tx, [part.case.number for part in parts if part.case])
    records = [for_whom_store.decrypt(tx.ciphers.for_whom, number, found.for_whom) for number, found in begun.items()]
    chosen = next((record for record in records if record.relation), ForWhom())
    return replace(chosen, account=next((record.account for record in records if record.account), None))


def begin_part(
    tx: Transaction,
    joint: JointCase,
    part: Part,
    *,
    by: Actor,
    for_whom: ForWhom,
    waivers: CardWaivers,
    filed_hall: str | None = None,
    unused_consents: Mapping[str, str] | None = None,
    language: str | None = None,
    agents: str | None = None,
    stated_code: str | None = None,
    is_filed_with_it: bool = False,
    contributors: Mapping[str, Any] | None = None,
) -> Case:
    """File one part of a joint case. Its item keeps the version that it had when the joint case was filed.

    `by` is the applicant or the platform. `filed_hall` is set if the joint case was filed at a counter in another
    region. Parts that begin later have no paper documents at that counter and no consents. `is_filed_with_it` says that
    this part does not begin later.
    """
    form, seen = store.load_held(tx, joint.number, part.item)
    item = tx.item(part.item, part.item_version)
    filing = Filing(
        item=item,
        for_whom=narrow_to_part(tx.catalogue, item, for_whom),
        applicant=joint.applicant,
        by=by,
        form=json.dumps(form, ensure_ascii=False),
        answers=form,
        joint=joint.number,
        joint_item=joint.item,
        is_filed_with_joint=is_filed_with_it,
        filed_hall=filed_hall,
        seen=seen,
        contributors=contributors or {},
        unused_consents=unused_consents or {},
        language=language,
        agents=agents,
        stated_code=stated_code,
        is_identified=waivers.is_identified,
        is_by_representative=waivers.is_by_representative,
    )
    filed = file_case(tx, filing)
    assert filed is not None  # noqa: S101 - without a key nothing is filed twice
    store.begin(tx.session, joint.number, part.item, filed.case.number)
    return filed.case
