"""Seeds the demo's offer from a list. It goes to `owner`, the only citizen who has been checked in person."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any, Final

from chassis.db.database import Database
from chassis.domain.responses.offers import MatchedRow, ReviewedList
from chassis.util import clock
from cli.common.identity_context import identity_call, keys_of
from onehall.contracts.actors import Actor
from onehall.contracts.id_numbers import with_check_digit
from services.cases.catalogue.cache import load
from services.cases.catalogue.source.file_reader import ItemFile
from services.cases.core.encryption import ciphers_of
from services.cases.core.offers import list_store
from services.cases.core.offers.matching import takes_lists
from services.cases.core.transaction import Transaction
from services.cases.item_editing.offer_lists import commands, upload
from services.identity import demo
from services.identity.core.identifiers.unclaimed_accounts import find_accounts

ITEM: Final = "heating-subsidy"
LIST_ID: Final = "5f0c7a52-1d3e-4b8a-9c47-2e6b8d1f0a93"
_BANK_CARD: Final = {"zh-Hans": "银行卡号", "en": "Bank card number"}
SOURCE: Final[dict[str, Any]] = {
    "code": ITEM,
    "name": {"zh-Hans": "冬季取暖补贴", "en": "Winter heating subsidy"},
    "summary": {"zh-Hans": "名单上的居民确认后即可领取。", "en": "Residents on the list only need to confirm."},
    "department": "civil-affairs",
    "region": "511602",
    "kind": "benefit",
    "themes": ["old-age", "benefits"],
    "audience": "individual",
    "relations": ["self", "adult"],
    "promised_days": 5,
    "statutory_days": 20,
    "fee": 0,
    "legal_basis": {"zh-Hans": "演示用的虚构政策", "en": "A policy made up for the demo"},
    "automatic": {"listed": True},
    "asks": {"收款账户": {"card": {"title": _BANK_CARD, "kind": "bank-card", "known": "bank-account"}}},
    "result": {
        "name": {"zh-Hans": "取暖补贴核定书", "en": "Decision on the heating subsidy"},
        "form": "payment",
        "effect": "pays",
        "once_per": "period",
        "benefit": ITEM,
        "asks": {"amount": {"title": {"zh-Hans": "补贴金额", "en": "Subsidy"}, "kind": "amount"}},
    },
    "translations": {"收款账户": {"en": "Your bank account"}},
}
FILE: Final = ItemFile(Path(__file__), SOURCE, {}, {ITEM: SOURCE})


def seed_offer(database: Database) -> None:
    keys = keys_of("cases")
    with database.transaction() as session:
        if keys is None or list_store.load(session, LIST_ID):
            return
        catalogue = load(session)
        if not takes_lists(catalogue, ITEM):
            return
        editor = Actor("demo-editor", "web", roles=("officer", "editor"), department=SOURCE["department"])
        tx = Transaction(session, editor, clock.now(), ciphers_of(*keys), lambda: catalogue)
        rows = _list_rows()
        new: ReviewedList = {
            "id": LIST_ID,
            "item": ITEM,
            "item_version": catalogue.get(ITEM).version,
            "title": f"{tx.now.year}年取暖补贴",
            "last_day": (tx.now.date() + timedelta(days=365)).isoformat(),
            "row_count": len(rows),
        }
        upload.save_offer_rows(tx, new, rows)
        commands.approve_offer_list(tx.acting_as(replace(editor, subject="demo-officer")), LIST_ID, None)


def _list_rows() -> list[MatchedRow]:
    """The second person has no account, and can be served at a counter."""
    name = next(account.name for account in demo.ACCOUNTS if account.username == demo.COMPANY_OWNER)
    document = ("id_number", str(demo.PARTICULARS[demo.COMPANY_OWNER].id_number))
    with identity_call().transaction() as tx:
        holders = find_accounts(tx.session, tx.keys.vault, [document]).get(document)
    owner: MatchedRow = {
        "line": 2,
        "name": name,
        "number": document[1],
        "is_company": False,
        "granted": {"amount": "600"},
    }
    other: MatchedRow = {**owner, "line": 3, "name": "周桂兰", "number": with_check_digit("11010118900202002")}
    return [{**owner, "account": holders[0].subject if holders else None}, other]
