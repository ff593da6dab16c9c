"""The entrypoints of joint cases."""

from __future__ import annotations

from typing import Any

from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses.joint_cases import WholeJoint
from chassis.runtime.rpc import rpc
from onehall.contracts.errors import InvalidInput, ItemVersionOutdated
from services.cases.casework import joint_case_file
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.filing.application_payload import Application
from services.cases.filing.joint import application_checks, commands


class JointEntrypoints(CasesBase):
    @rpc
    def submit_joint_application(
        self,
        item: str,
        form: dict[str, Any],
        idempotency_key: str | None = None,
        *,
        options: FilingOptions | None = None,
        account: dict[str, Any] | None = None,
    ) -> WholeJoint:
        """File a form as a joint case. `account` is the response of `identity.get_known_facts` for the applicant."""
        application = Application.of(item, form, idempotency_key, options or {}).without_own_choices()
        begun = self._open_item(item, application.item_version)
        try:
            joint_filing = application_checks.prepare(self.catalogue, self.actor, application, self.places, begun)
        except InvalidInput, ItemVersionOutdated:
            with self.transaction() as tx:
                before = commands.find_filed(tx, application)
                if before is None:
                    raise
                return joint_case_file.with_documents(tx, before)
        with self.transaction(account=account) as tx:
            filed = commands.submit_joint_case(tx, joint_filing, is_whole=application.documents is not None)
            return joint_case_file.with_documents(tx, filed)

    list_joint_cases = rpc_in_transaction(joint_case_file.list_joint_cases)

    @rpc
    def get_joint_case(self, number: str) -> WholeJoint:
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
    ) -> WholeJoint:
        with self.transaction(account=account) as tx:
            return commands.act_on_joint_case(tx, number, action, part=part, form=form)
