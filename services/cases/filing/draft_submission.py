"""Files a draft as it is saved. Its service item decides whether it becomes a case or a joint case."""

from __future__ import annotations

from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.drafts import FiledAsCase, FiledAsJointCase, FiledDraft
from chassis.domain.responses.joint_cases import WholeJoint
from onehall.contracts.errors import NotFound
from services.cases.core import draft_access
from services.cases.core.transaction import Transaction
from services.cases.filing import idempotency
from services.cases.filing.application_checks import prepare_filing
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.joint import application_checks as joint_checks
from services.cases.filing.joint import commands as joint_commands
from services.cases.filing.submission import submit_case


def submit_draft(tx: Transaction, draft_id: str, options: FilingOptions) -> FiledDraft:
    """File a draft and delete it. If it was filed already, return what it has become."""
    key = draft_access.require_id(draft_id)
    application = drafts.lock_application(tx, key, options)
    if application is None:
        return _require_filed(tx, key)
    if tx.catalogue.get(application.item).is_joint:
        return FiledAsJointCase(is_joint=True, case=_submit_joint(tx, application, options))
    return FiledAsCase(is_joint=False, case=_submit_single(tx, application, options))


def _require_filed(tx: Transaction, draft_id: str) -> FiledDraft:
    """Return what a draft that is gone has become. Raise `NotFound` if it was not filed."""
    if single := idempotency.case_filed_with(tx, draft_id):
        case, _ = single
        return FiledAsCase(is_joint=False, case=idempotency.confirm_filed(tx, case))
    if joint := idempotency.joint_case_filed_with(tx, draft_id):
        joint_case, _ = joint
        return FiledAsJointCase(is_joint=True, case=joint_commands.confirm_filed(tx, joint_case))
    raise NotFound("draft", draft_id)


def _submit_single(tx: Transaction, application: Application, options: FilingOptions) -> CaseView:
    begun = tx.open_item(application.item, application.item_version)
    filing = prepare_filing(tx.catalogue, tx.actor, application, tx.places, begun)
    return submit_case(tx, filing, is_whole=options.get("is_whole", True), offer=options.get("offer"))


def _submit_joint(tx: Transaction, application: Application, options: FilingOptions) -> WholeJoint:
    begun = tx.open_item(application.item, application.item_version)
    filing = joint_checks.prepare(tx.catalogue, tx.actor, application, tx.places, begun)
    return joint_commands.submit_joint_case(tx, filing, is_whole=options.get("is_whole", True))
