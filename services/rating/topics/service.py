"""The entrypoints for the common topics of ratings and messages ("said" in RPC methods and tables)."""

from __future__ import annotations

from chassis.runtime.timer import timer
from services.rating.base import RatingBase, rpc_in_transaction
from services.rating.topics import nightly_job, queries


class TopicEntrypoints(RatingBase):
    # in these names, "said" means the common topics of ratings and messages, and their texts
    get_said = rpc_in_transaction(queries.get_said)
    list_said = rpc_in_transaction(queries.list_said)

    @timer(interval=300)
    def group_what_is_said(self) -> None:
        """Group what people have said, once a night."""
        nightly_job.group_due(self.transaction, self.offload)
