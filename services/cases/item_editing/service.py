"""The entrypoints of the item editor."""

from __future__ import annotations

from services.cases.core.base import rpc_in_transaction
from services.cases.item_editing import commands, new_items, queries, upload
from services.cases.item_editing.additions.service import AdditionEntrypoints
from services.cases.item_editing.importing.service import ImportingEntrypoints
from services.cases.item_editing.linking.service import LinkingEntrypoints
from services.cases.item_editing.offer_lists.service import OfferListEntrypoints
from services.cases.item_editing.opening.service import OpeningEntrypoints
from services.cases.item_editing.paper_forms.service import PaperFormEntrypoints
from services.cases.item_editing.review.service import ItemReviewEntrypoints


class ItemEditingEntrypoints(
    AdditionEntrypoints,
    ImportingEntrypoints,
    ItemReviewEntrypoints,
    LinkingEntrypoints,
    OfferListEntrypoints,
    OpeningEntrypoints,
    PaperFormEntrypoints,
):
    get_new_item_choices = rpc_in_transaction(new_items.get_choices)
    begin_item_draft = rpc_in_transaction(new_items.begin_draft)
    get_item_draft = rpc_in_transaction(queries.get_draft)
    get_item_draft_name = rpc_in_transaction(queries.get_draft_name)
    save_item_draft = rpc_in_transaction(commands.save_draft)
    upload_item_source = rpc_in_transaction(upload.upload_source)
    undo_item_draft = rpc_in_transaction(commands.undo)
    discard_item_draft = rpc_in_transaction(commands.discard)
