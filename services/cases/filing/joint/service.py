"""The entrypoints of joint cases."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from onehall.contracts.errors import InvalidInput, ItemVersionOutdated
from services.cases.casework import joint_case_file
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.filing.application_payload import Application
from services.cases.filing.joint import application_checks, commands


class JointEntrypoints(CasesBase):
    @rpc
    def submit_joint_case(
        self,
        item: str,
        form: dict[str, Any],
        idempotency_key: str | None = None,
        item_version: int | None = None,
        documents: list[str] | None = None,
        consents: list[str] | None = None,
        declarations: list[str] | None = None,
        account: dict[str, Any] | None = None,
        for_whom: dict[str, Any] | None = None,
    ) -> dict[str, Any]:
        """File a joint case.

        `account` is the response of `identity.get_known_facts` for the applicant.
        """
        application = Application(
            item, form, idempotency_key, item_version, documents, consents, declarations, for_whom=for_whom
        )
        begun = self._open_item(item, item_version)
        try:
            joint_filing = application_checks.prepare(self.catalogue, self.actor, application, self.places, begun)
        except (InvalidInput, ItemVersionOutdated):
            with self.transaction() as tx:
                before = commands.find_filed(tx, application)
                if before is None:
                    raise
                return joint_case_file.with_documents(tx, before)
        with self.transaction(account=account) as tx:
            filed = commands.submit_joint_case(tx, joint_filing, is_whole=documents is not None)
            return joint_case_file.with_documents(tx, filed)

    @rpc
    def submit_joint_draft(
        self,
        id: str,  # noqa: A002
        declarations: list[str] | None = None,
        consents: list[str] | None = None,
        revision: int | None = None,
        is_whole: bool = True,
        seen: list[str] | None = None,
        account: dict[str, Any] | None = None,
        for_whom: dict[str, Any] | None = None,
    ) -> dict[str, Any]:
        kwargs: dict[str, Any] = {
            "declarations": declarations,
            "consents": consents,
            "revision": revision,
            "is_whole": is_whole,
            "for_whom": for_whom,
        }
        with self.transaction(account=account) as tx:
            return commands.submit_joint_draft(tx, id, **kwargs, seen=seen or ())

    list_joint_cases = rpc_in_transaction(joint_case_file.list_joint_cases)

    @rpc
    def get_joint_case(self, number: str) -> dict[str, Any]:
        with self.transaction() as tx:
            found = joint_case_file.get_joint_case(tx, number)
            return joint_case_file.with_documents(tx, found)

    get_joint_part = rpc_in_transaction(joint_case_file.get_part)

    @rpc
    def act_on_joint_case(
        self,
        number: str,
        action: str,
        part: str | None = None,
        form: dict[str, Any] | None = None,
        account: dict[str, Any] | None = None,
    ) -> dict[str, Any]:
        with self.transaction(account=account) as tx:
            return commands.act_on_joint_case(tx, number, action, part=part, form=form)
