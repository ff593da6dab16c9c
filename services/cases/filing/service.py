"""The entrypoints that file an application, with those of drafts and joint applications."""

from __future__ import annotations

from typing import Any

from chassis.domain.responses.cases import CaseView
from chassis.runtime.rpc import rpc
from chassis.util import clock
from onehall.contracts.errors import InvalidInput, ItemVersionOutdated
from services.cases.casework.progress.service import ProgressEntrypoints
from services.cases.core.external_references.domain import require_reference
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.filing import application_checks, partner_filing, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts.service import DraftEntrypoints
from services.cases.filing.joint.service import JointEntrypoints
from services.cases.filing.new_application import require_uploads
from services.cases.rules.workflow import roles


class FilingEntrypoints(DraftEntrypoints, JointEntrypoints, ProgressEntrypoints):
    @rpc
    def submit_case(
        self,
        item: str,
        form: dict[str, Any],
        idempotency_key: str | None = None,
        item_version: int | None = None,
        consents: list[str] | None = None,
        documents: list[str] | None = None,
        declarations: list[str] | None = None,
        account: dict[str, Any] | None = None,
        seen: list[str] | None = None,
        revision: int | None = None,
        wants_officer: bool = False,
        offer: str | None = None,
        confirmations: list[str] | None = None,
        for_whom: dict[str, Any] | None = None,
    ) -> CaseView:
        """File a case. `seen` are the documents whose originals the clerk at the counter has seen. `revision` is the
        one of the draft in which the same answers are saved. `offer` is the fingerprint of the offer that was shown.

        `account` is the response of `identity.get_known_facts` for the applicant. Consents need its ID number, and the
        officer is shown where the form differs from it.
        """
        application = Application(
            item,
            form,
            idempotency_key,
            item_version,
            documents,
            consents,
            declarations,
            seen=seen or (),
            wants_officer=wants_officer,
            confirmations=confirmations,
            for_whom=for_whom,
        )
        begun = self._open_item(item, item_version)
        try:
            filing = application_checks.prepare_filing(self.catalogue, self.actor, application, self.places, begun)
        except (InvalidInput, ItemVersionOutdated):
            with self.transaction() as tx:
                before = submission.find_filed(tx, application)
                if before is None:
                    raise
                return self._with_code(tx, before)
        with self.transaction(account=account) as tx:
            is_whole = documents is not None
            filed = submission.submit_case(tx, filing, is_whole=is_whole, revision=revision, offer=offer)
            return self._with_code(tx, filed)

    @rpc
    def get_partner_filing(
        self,
        item: str,
        form: dict[str, Any],
        reference: str | None,
        document_number: str | None,
        item_version: int | None = None,
        documents: list[str] | None = None,
        consents: list[str] | None = None,
        declarations: list[str] | None = None,
        for_whom: dict[str, Any] | None = None,
    ) -> CaseView | None:
        """Return the case that the partner has filed with this application and reference, or None if it may file it.

        Raise what `submit_for_applicant` would raise. The gateway calls this before `identity` compares the applicant's
        name with their `document_number`, so that a refused filing opens no account and reveals nothing about a person.
        """
        roles.require_partner(self.actor)
        known = require_reference(reference, clock.now().date(), [document_number] if document_number else [])
        application = Application(item, form, None, item_version, documents, consents, declarations, for_whom=for_whom)
        with self.transaction() as tx:
            before = partner_filing.find_filed_for(tx, application, None, known)
            if before is not None:
                return self._with_link(tx, before)
            name = partner_filing.require_agreed(tx, item)
        begun = self._open_item(item, item_version)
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
    def submit_for_applicant(
        self,
        item: str,
        form: dict[str, Any],
        reference: str | None,
        applicant: str,
        account: dict[str, Any],
        item_version: int | None = None,
        documents: list[str] | None = None,
        consents: list[str] | None = None,
        declarations: list[str] | None = None,
        for_whom: dict[str, Any] | None = None,
    ) -> CaseView:
        """File a case as a partner. `reference` is the partner's own number for it: the same one never files twice.

        `applicant` and `account` are the response of `identity.identify_for_partner`. The result has a `progress_link`.
        """
        roles.require_partner(self.actor)
        known = require_reference(reference, clock.now().date(), [number for _, number in account["documents"]])
        application = Application(item, form, None, item_version, documents, consents, declarations, for_whom=for_whom)
        with self.transaction() as tx:
            before = partner_filing.find_filed_for(tx, application, applicant, known)
            if before is not None:
                return self._with_link(tx, before)
            name = partner_filing.require_agreed(tx, item)
        begun = self._open_item(item, item_version)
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

    @rpc
    def submit_draft(
        self,
        id: str,  # noqa: A002 - the name on the wire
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
        """File a draft. `account` is the response of `identity.get_known_facts` for the applicant."""
        kwargs: dict[str, Any] = {
            "declarations": declarations,
            "consents": consents,
            "revision": revision,
            "is_whole": is_whole,
            "wants_officer": wants_officer,
            "offer": offer,
            "confirmations": confirmations,
            "for_whom": for_whom,
        }
        with self.transaction(account=account) as tx:
            return submission.submit_draft(tx, id, **kwargs, seen=seen or ())
