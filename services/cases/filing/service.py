"""The entrypoints that file an application, with those of drafts and joint applications."""

from __future__ import annotations

from typing import Any

from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.drafts import FiledDraft
from chassis.runtime.rpc import rpc
from chassis.util import clock
from onehall.contracts.errors import InvalidInput, ItemVersionOutdated
from services.cases.casework.progress.service import ProgressEntrypoints
from services.cases.core.external_references.domain import require_reference
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.filing import application_checks, draft_submission, idempotency, partner_filing, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts.service import DraftEntrypoints
from services.cases.filing.joint.service import JointEntrypoints
from services.cases.filing.new_application import require_uploads
from services.cases.rules.workflow import roles


class FilingEntrypoints(DraftEntrypoints, JointEntrypoints, ProgressEntrypoints):
    @rpc
    def submit_application(
        self,
        item: str,
        form: dict[str, Any],
        idempotency_key: str | None = None,
        *,
        options: FilingOptions | None = None,
        account: dict[str, Any] | None = None,
    ) -> CaseView:
        """File a form as a case.

        `account` is the response of `identity.get_known_facts` for the applicant. Consents need its ID number, and the
        officer is shown where the form differs from it.
        """
        options = options or {}
        application = Application.of(item, form, idempotency_key, options)
        begun = self._open_item(item, application.item_version)
        try:
            filing = application_checks.prepare_filing(self.catalogue, self.actor, application, self.places, begun)
        except InvalidInput, ItemVersionOutdated:
            with self.transaction() as tx:
                before = idempotency.find_filed(tx, application)
                if before is None:
                    raise
                return self._with_code(tx, before)
        with self.transaction(account=account) as tx:
            filed = submission.submit_case(
                tx,
                filing,
                is_whole=application.documents is not None,
                revision=options.get("revision"),
                offer=options.get("offer"),
            )
            return self._with_code(tx, filed)

    @rpc
    def submit_from_draft(
        self, draft: str, *, options: FilingOptions | None = None, account: dict[str, Any] | None = None
    ) -> FiledDraft:
        """File a draft as a case or a joint case. For `account`, see `submit_application`."""
        with self.transaction(account=account) as tx:
            return draft_submission.submit_draft(tx, draft, options or {})

    @rpc
    def get_filed_by_partner(
        self,
        item: str,
        form: dict[str, Any],
        reference: str | None,
        document_number: str | None,
        *,
        options: FilingOptions,
    ) -> CaseView | None:
        """Return the case that the partner has filed with this application and reference, or None if it may file it.

        Raise what `submit_by_partner` would raise. The gateway calls this before `identity` compares the applicant's
        name with their `document_number`, so that a refused filing opens no account and reveals nothing about a person.
        """
        roles.require_partner(self.actor)
        known = require_reference(reference, clock.now().date(), [document_number] if document_number else [])
        application = Application.of(item, form, None, options).without_own_choices()
        with self.transaction() as tx:
            before = partner_filing.find_filed_for(tx, application, None, known)
            if before is not None:
                return self._with_link(tx, before)
            name = partner_filing.require_agreed(tx, item)
        begun = self._open_item(item, application.item_version)
        filing = application_checks.prepare_for_applicant(self.catalogue, self.actor, application, "", name, begun)
        with self.transaction() as tx:
            for_whom_answer.require_fitting(tx, filing.item, filing.applicant, form, filing.for_whom)
            try:
                require_uploads(tx, filing)
            except InvalidInput:
                # the same request, sent twice at once, may have taken the uploads
                before = partner_filing.find_filed_for(tx, application, None, known)
                if before is None:
                    raise
                return self._with_link(tx, before)
        return None

    @rpc
    def submit_by_partner(
        self,
        item: str,
        form: dict[str, Any],
        reference: str | None,
        applicant: str,
        *,
        options: FilingOptions,
        account: dict[str, Any],
    ) -> CaseView:
        """File a case as a partner. `reference` is the partner's own number for it: the same one never files twice.

        `applicant` and `account` are the response of `identity.identify_for_partner`. The result has a `progress_link`.
        """
        roles.require_partner(self.actor)
        known = require_reference(reference, clock.now().date(), [number for _, number in account["documents"]])
        application = Application.of(item, form, None, options).without_own_choices()
        with self.transaction() as tx:
            before = partner_filing.find_filed_for(tx, application, applicant, known)
            if before is not None:
                return self._with_link(tx, before)
            name = partner_filing.require_agreed(tx, item)
        begun = self._open_item(item, application.item_version)
        filing = application_checks.prepare_for_applicant(
            self.catalogue, self.actor, application, applicant, name, begun
        )
        try:
            with self.transaction(account=account) as tx:
                return self._with_link(tx, partner_filing.submit_for_applicant(tx, filing, known))
        except partner_filing.FiledConcurrently:
            with self.transaction() as tx:
                before = partner_filing.find_filed_for(tx, application, applicant, known)
                if before is None:
                    raise
                return self._with_link(tx, before)
