"""The official seals of notices (Administrative Licensing Law, article 32), which wait in `seal_queue`."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.domain.responses.notices import NoticeKind, NoticeToSeal
from services.cases.city.cross_region.issuing_authority import issuer_of
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents import seal_queue
from services.cases.documents.notices import store
from services.cases.documents.notices.queries import describe_notice

_SEALED_KINDS: Final = ("acceptance", "provisional-acceptance", "non-acceptance", "extension")


def needs_seal(tx: Transaction, kind: NoticeKind) -> bool:
    return tx.has_seals and kind in _SEALED_KINDS


def list_to_seal(tx: Transaction, ids: Sequence[str]) -> dict[str, NoticeToSeal]:
    """Return the readable notices among these ids. The seal's name is today's, so that an operator can correct one that
    the seal service refuses."""
    to_seal = {}
    for stored in store.load_by_id(tx.session, tx.ciphers.notices, ids):
        case = cases.load_case(tx.session, stored.number)
        notice = describe_notice(tx, stored)
        if case is None or notice is None:
            continue
        item = tx.item(case.item, case.item_version)
        issuer = issuer_of(tx.places, tx.catalogue, item, notice["region"], notice["department"])
        to_seal[stored.id] = NoticeToSeal(
            notice=notice, authority=issuer.authority, official_code=issuer.official_code, seal=issuer.seal
        )
    return to_seal


def withdraw_non_acceptance(tx: Transaction, number: str) -> None:
    """Withdraw the seal of a decision that a reopening has cancelled."""
    if ids := store.list_non_acceptances(tx.session, number):
        seal_queue.withdraw(tx.session, ids, "revoked", tx.now)
