"""The response for the page before a form, by the code of its item."""

from typing import Any

from chassis.domain.responses.drafts import FilingStart
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts import start_page


def get_start(tx: Transaction, item: str, account: dict[str, Any] | None, answers: dict[str, Any]) -> FilingStart:
    return start_page.get_start(tx, tx.catalogue.get(item).description, account, answers)
