"""The entrypoints of reviews and versions."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.timer import on_due
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.item_editing.review import agreements, commands, queries, versions


class ItemReviewEntrypoints(CasesBase):
    get_item_review = rpc_in_transaction(queries.get_review)
    review_item_draft = rpc_in_transaction(commands.review_draft)
    mark_item_guide_seen = rpc_in_transaction(commands.mark_guide_seen)
    get_bundle_agreement = rpc_in_transaction(agreements.get_agreement)
    answer_bundle = rpc_in_transaction(agreements.answer)
    get_item_versions = rpc_in_transaction(versions.get_versions)
    go_back_to_item_version = rpc_in_transaction(versions.go_back)
    set_item_withdrawn = rpc_in_transaction(versions.set_withdrawn)

    @on_due(commands.PUBLISH)
    def on_item_publication_due(self, session: Session, due: Due) -> None:
        commands.publish_due(self.within(session), due.data["code"])
