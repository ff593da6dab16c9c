"""Names what was erased from a case. These are no `gaps`, because archives validate those against a released list."""

from __future__ import annotations

from chassis.domain.case_record import CaseRecord, Erased, InternalRecord
from chassis.util.timestamps import time_view
from services.cases.archive.history import load_people
from services.cases.casework.erasure import store
from services.cases.core.transaction import Transaction


def add_erasures(tx: Transaction, record: CaseRecord, internal: InternalRecord | None) -> None:
    erasures = store.list_of_cases(tx.session, [record["number"]])
    if not erasures:
        return
    people = load_people(tx, [officer for erasure in erasures for officer in erasure.officers])
    for erasure in erasures:
        if erasure.erased_at is None:
            continue
        asked_by, confirmed_by = erasure.officers
        erased = Erased(
            at=time_view(erasure.erased_at),
            place=erasure.place,
            reason=erasure.reason,
            asked_by=people[asked_by],
            confirmed_by=people[confirmed_by],
        )
        if not erasure.place["is_internal"]:
            record.setdefault("erasures", []).append(erased)
        elif internal:
            internal.setdefault("erasures", []).append(erased)
