"""The entrypoints for the progress of a case, for people who are not signed in."""

from __future__ import annotations

from copy import copy
from functools import lru_cache

from chassis.db import rate_limits
from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.encounters import CaseEncounters
from chassis.domain.responses.progress import ProgressCode, ProgressView, Standing
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from onehall.contracts.errors import ServiceError
from services.cases.casework.progress import by_number, commands, queries, rateable_encounters, standing, tool_calls
from services.cases.casework.progress.codes import ProgressKeys
from services.cases.core import clerk_reach
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.core.transaction import Transaction


class ProgressEntrypoints(CasesBase):
    @rpc
    def get_progress(self, number: str, code: str) -> ProgressView:
        keys = self._progress_keys()
        with self.transaction() as tx:
            found = queries.look_up(tx, keys, number, code)
        if isinstance(found, ServiceError):
            raise found
        return found

    @rpc
    def get_progress_by_link(self, link: str) -> ProgressView:
        keys = self._progress_keys()
        with self.transaction() as tx:
            found = queries.follow_link(tx, keys, link)
        if isinstance(found, ServiceError):
            raise found
        return found

    get_progress_by_number = rpc_in_transaction(by_number.get_progress_by_number)

    @rpc
    def count_tool_call(self) -> None:
        with self.transaction() as tx:
            tool_calls.count_call(tx, self._progress_keys())

    get_encounters = rpc_in_transaction(rateable_encounters.get_encounters)
    get_invited_encounters = rpc_in_transaction(rateable_encounters.get_invited_encounters)

    @rpc
    def get_encounters_by_code(self, number: str, code: str) -> CaseEncounters:
        keys = self._progress_keys()
        with self.transaction() as tx:
            found = rateable_encounters.look_up_encounters(tx, keys, number, code)
        if isinstance(found, ServiceError):
            raise found
        return found

    @rpc
    def list_standing(self, numbers: list[str]) -> dict[str, Standing]:
        """Map the numbers of cases and joint cases to their current status."""
        with self.transaction() as tx:
            return standing.list_for_messages(tx, self._progress_keys(), numbers)

    @rpc
    def renew_progress_code(self, number: str) -> ProgressCode:
        with self.transaction() as tx:
            return {"progress_code": commands.renew_code(tx, self._progress_keys(), number)}

    withdraw_progress_code = rpc_in_transaction(commands.withdraw_code)

    @timer(interval=600)
    def forget_full_limits(self) -> None:
        with self.transaction() as tx:
            rate_limits.remove_full(tx.session, tx.now)
            clerk_reach.prune_lookups(tx.session, tx.now)

    def _with_code[AnyCase: CaseView](self, tx: Transaction, case: AnyCase) -> AnyCase:
        """Add the progress code to the case if the caller may have it."""
        code = queries.code_for(tx, self._progress_keys(), case)
        if code is None:
            return case
        with_code = copy(case)
        with_code["progress_code"] = code
        return with_code

    def _with_link(self, tx: Transaction, case: CaseView) -> CaseView:
        """Add the secret part of a link that only shows the progress, for the receipt of a partner."""
        return case | {"progress_link": queries.link_for(tx, self._progress_keys(), case["number"])}

    def _progress_keys(self) -> ProgressKeys:
        return _keys(*self._cases_keys, self.settings.assistant_networks)


# making these keys costs more than a code
_keys = lru_cache(maxsize=4)(ProgressKeys)
