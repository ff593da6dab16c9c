"""What a draft states differently from its licence. The case's page and the warnings read the same."""

from __future__ import annotations

from dataclasses import replace

from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import Draft
from services.cases.documents.results.domain import Licence
from services.cases.documents.results.licences import approval
from services.cases.documents.results.licences.changes import Changes, list_changed_tables, read_value
from services.cases.documents.results.views import annex_view, stated_fields


def find_changes(tx: Transaction, draft: Draft, licence: Licence) -> Changes:
    item, planned = draft.basis.item, draft.basis.approval
    before = stated_fields(licence.content, tx.item(licence.result.item, licence.result.item_version))
    after = stated_fields(replace(draft.content, grounds=licence.content.grounds), item)
    removed = approval.load_stated(tx, licence).values.keys() - draft.content.fields.keys()
    unchanged = {(field["name"], read_value(field)) for field in before}
    return Changes(
        [field for field in after if (field["name"], read_value(field)) not in unchanged],
        list_changed_tables(item, licence, draft.basis.answers),
        [field["name"] for field in before if field["name"] in removed],
        [
            table["title"]
            for table in annex_view(licence.content)
            if table["title"]["zh-Hans"] in planned.removals.tables
        ],
    )
