"""Version skew with 0.9: its gateway sends each option of a filing as an argument of its own, and chooses between
two RPCs for a draft. These adapters keep its six RPCs."""

from __future__ import annotations

from typing import Any, Unpack, cast

from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses.cases import CaseView
from chassis.runtime.rpc import rpc
from onehall.contracts.errors import NotFound
from services.cases.core import draft_access
from services.cases.filing import draft_submission
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.service import FilingEntrypoints


class PreviousFilingEntrypoints(FilingEntrypoints):
    @rpc
    def submit_case(
        self,
        item: str,
        form: dict[str, Any],
        idempotency_key: str | None = None,
        item_version: int | None = None,
        account: dict[str, Any] | None = None,
        **named: Any,
    ) -> CaseView:
        options = cast("FilingOptions", named | {"item_version": item_version})
        return self.submit_application(item, form, idempotency_key, options=options, account=account)

    @rpc
    def submit_joint_case(
        self,
        item: str,
        form: dict[str, Any],
        idempotency_key: str | None = None,
        account: dict[str, Any] | None = None,
        **options: Unpack[FilingOptions],
    ) -> dict[str, Any]:
        return self.submit_joint_application(item, form, idempotency_key, options=options, account=account)

    @rpc
    def get_partner_filing(
        self,
        item: str,
        form: dict[str, Any],
        reference: str | None,
        document_number: str | None,
        **options: Unpack[FilingOptions],
    ) -> CaseView | None:
        return self.get_filed_by_partner(item, form, reference, document_number, options=options)

    @rpc
    def submit_for_applicant(
        self,
        item: str,
        form: dict[str, Any],
        reference: str | None,
        applicant: str,
        account: dict[str, Any],
        **options: Unpack[FilingOptions],
    ) -> CaseView:
        return self.submit_by_partner(item, form, reference, applicant, options=options, account=account)

    @rpc
    def submit_draft(
        self,
        draft: str,
        declarations: list[str] | None = None,
        consents: list[str] | None = None,
        revision: int | None = None,
        is_whole: bool = True,
        seen: list[str] | None = None,
        account: dict[str, Any] | None = None,
        wants_officer: bool = False,
        offer: str | None = None,
        confirmations: list[str] | None = None,
        for_whom: dict[str, Any] | None = None,
    ) -> CaseView:
        """Refuse a joint draft with `ItemIsJoint`, or with `NotFound` once it is filed. The gateway then calls
        `submit_joint_draft`."""
        options = FilingOptions(
            declarations=declarations,
            consents=consents,
            revision=revision,
            is_whole=is_whole,
            seen=seen,
            wants_officer=wants_officer,
            offer=offer,
            confirmations=confirmations,
            for_whom=for_whom,
        )
        with self.transaction(account=account) as tx:
            key = draft_access.require_id(draft)
            application = drafts.lock_application(tx, key, options)
            if application is not None:
                return draft_submission.submit_single(tx, application, options)
            filed = draft_submission.require_filed(tx, key)
            if filed["is_joint"]:
                raise NotFound("draft", key)
            return filed["case"]

    @rpc
    def submit_joint_draft(
        self,
        draft: str,
        declarations: list[str] | None = None,
        consents: list[str] | None = None,
        revision: int | None = None,
        is_whole: bool = True,
        seen: list[str] | None = None,
        account: dict[str, Any] | None = None,
        for_whom: dict[str, Any] | None = None,
    ) -> dict[str, Any]:
        options = FilingOptions(
            declarations=declarations,
            consents=consents,
            revision=revision,
            is_whole=is_whole,
            seen=seen,
            for_whom=for_whom,
        )
        with self.transaction(account=account) as tx:
            filed = draft_submission.submit_draft(tx, draft, options)
            if not filed["is_joint"]:
                raise NotFound("draft", draft)
            return filed["case"]
