"""Prepares a change application for each outdated licence, and lists them. They are ordinary drafts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.items import FamilyService
from chassis.domain.responses.licence_changes import ChangeDraft, OutdatedLicence, OutdatedLicences, PreparedChanges
from onehall.contracts import access
from onehall.contracts.errors import ActionNotAllowed, ItemNotOnline, NotPermitted, TooManyDrafts
from onehall.contracts.questions import held_licence
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.amendment_services import amendments_of
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.licence_change import WHAT_CHANGES
from services.cases.catalogue.result_fields import granted_in
from services.cases.core import access_log, draft_access
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.results.access import issuer_in, require_holder
from services.cases.documents.results.licences import change_services, choices, family, values
from services.cases.documents.results.licences.outdated import Outdated, list_outdated
from services.cases.filing.drafts import commands, member_answers, store
from services.cases.filing.drafts.domain import MAX_DRAFTS, Draft
from services.cases.filing.drafts.for_licence import begin_for_licence
from services.cases.filing.drafts.gaps import list_gaps

_MAX_LISTED: Final = 50
_REMARK: Final = "remark"
_TITLES: Final = {
    facts.NAME: "姓名",
    facts.COMPANY_NAME: "企业名称",
    "company-address": "企业住所",
    "representative": "法定代表人",
}
"""For the remark, which an officer reads."""


def list_licence_changes(tx: Transaction, account: Mapping[str, Any] | None) -> OutdatedLicences:
    """List the actor's outdated licences, first those for which nothing is filed."""
    require_holder(tx.actor)
    outdated = list_outdated(tx, account)
    if not outdated:
        return {"items": [], "total": 0}
    access_log.log_personal_data_access(tx, tx.actor.subject, access.RESULT)
    filed = cases.list_open_by_licence(tx.session, tx.actor.subject)
    shown = sorted(outdated, key=lambda found: (found.number in filed, not _list_services(tx, found)))[:_MAX_LISTED]
    drafts = _load_drafts(tx)
    gaps = list_gaps(tx, list(drafts.values()))
    labels = choices.describe(tx, [found.licence for found in shown])
    items = []
    for found in shown:
        view = _view(tx, found, labels[found.number], filed.get(found.number))
        if not view["case"] and (draft := drafts.get(found.number)):
            is_stale = bool(_list_updates(tx, found, draft))
            view["draft"] = ChangeDraft(
                id=draft.id, service=tx.catalogue.name_of(draft.item), lacking=gaps[draft.id], is_stale=is_stale
            )
        items.append(view)
    return {"items": items, "total": len(outdated)}


def prepare_licence_changes(
    tx: Transaction, account: Mapping[str, Any] | None, chosen: Mapping[str, str]
) -> PreparedChanges:
    """Begin or update the drafts. One that fails holds back no other.

    `chosen` maps the number of each licence to a service's code, followed by a space and its situation if it has one.
    """
    require_holder(tx.actor)
    store.lock_applicant(tx.session, tx.actor.subject)
    filed = cases.list_open_by_licence(tx.session, tx.actor.subject)
    drafts = _load_drafts(tx)
    failed = {}
    wanted = [found for found in list_outdated(tx, account) if found.number in chosen and found.number not in filed]
    for found in wanted[:_MAX_LISTED]:
        try:
            _prepare(tx, account, found, drafts.get(found.number), chosen[found.number])
        except TooManyDrafts:
            failed[found.number] = "too-many"
        except NotPermitted:
            failed[found.number] = "not-permitted"
        except ActionNotAllowed, ItemNotOnline:
            failed[found.number] = "not-offered"
    return {"failed": failed}


def _prepare(
    tx: Transaction, account: Mapping[str, Any] | None, found: Outdated, draft: Draft | None, choice: str
) -> None:
    if draft:
        if updates := _list_updates(tx, found, draft):
            commands.save_draft(tx, draft.id, None, updates, None)
        return
    code, _, situation = choice.partition(" ")
    if (code, situation or None) not in [(known["code"], known["situation"]) for known in _list_services(tx, found)]:
        raise ActionNotAllowed("prepare_licence_changes", "other-service")
    item = tx.catalogue.get_online(code)
    answers = _list_answers(found, item) | _describe_changes(found, item, {})
    if fitting := change_services.find_situation(item, [change["fact"] for change in found.facts]):
        answers[SITUATION] = fitting
    begin_for_licence(tx, found.number, code, account, situation or None, answers)


def _list_services(tx: Transaction, found: Outdated) -> list[FamilyService]:
    services = family.list_services(tx.catalogue, found.licence.result)
    return change_services.rank(services, [change["fact"] for change in found.facts])


def _load_drafts(tx: Transaction) -> dict[str, Draft]:
    """Return the newest draft that changes each licence, wherever it was begun."""
    holder = tx.actor.subject
    drafts: dict[str, Draft] = {}
    for draft in store.list_whole(
        tx.session, tx.ciphers.drafts, holder, MAX_DRAFTS * draft_access.quota_factor_of(holder)
    ):
        number = held_licence.find_number(draft.form)
        if number is None or draft.expires_at <= tx.now or tx.catalogue.is_closed(draft.item):
            continue
        if choices.find_effect(tx.item(draft.item, draft.item_version), draft.form) == "replaces":
            drafts.setdefault(number, member_answers.switch_to_actor(tx, draft))
    return drafts


def _list_answers(found: Outdated, item: ServiceItem) -> dict[str, str]:
    """Return the current values as answers to the questions from which the successor takes them."""
    asked = values.list_fields(item, granted_in(item.description))
    answers = {}
    for question, name in values.match(found.stated.schemas, asked).items():
        stated = (found.stated.schemas[name].get(facts.MARK), found.stated.values[name])
        for change in found.facts:
            if stated == (change["fact"], change["stated"]):
                answers[question] = change["current"]
    return answers


def _list_updates(tx: Transaction, found: Outdated, draft: Draft) -> dict[str, str]:
    item = tx.item(draft.item, draft.item_version)
    updates = {
        name: value
        for name, value in _list_answers(found, item).items()
        if not is_same_name(str(draft.form.get(name, "")), value)
    }
    if not updates:
        return {}
    return updates | _describe_changes(found, item, draft.form)


def _describe_changes(found: Outdated, item: ServiceItem, form: Mapping[str, Any]) -> dict[str, str]:
    """An imported guide asks in words what changes, or has only the remark. What the applicant has added stays."""
    question = WHAT_CHANGES if WHAT_CHANGES in item.form.questions else _REMARK
    if "generated" not in item.description or question not in item.form.questions:
        return {}
    before = str(form.get(question, ""))
    lines = {f"{_TITLES[change['fact']]}：{change['stated']} → ": change["current"] for change in found.facts}
    kept = [line for line in before.splitlines() if not line.startswith(tuple(lines))]
    return {question: "\n".join([*map("".join, lines.items()), *kept])}


def _view(tx: Transaction, found: Outdated, label: dict[str, str], case: str | None) -> OutdatedLicence:
    result = found.licence.result
    item = tx.item(result.item, result.item_version)
    today = tx.catalogue.get(item.code) if item.code in tx.catalogue else item
    # a decision from before its service was linked does not bear the licence's name
    declared = (item if result.form == "certificate" else today).result
    services = _list_services(tx, found)
    return {
        "number": found.number,
        "name": declared.name if declared else item.name,
        "label": label,
        "issuer": issuer_in(tx, result, item).name or {"zh-Hans": result.department},
        "phone": today.description.get("guide", {}).get("phone"),
        "facts": found.facts,
        "services": services,
        "guides": [] if services else amendments_of(tx.catalogue, today),
        "draft": None,
        "case": case,
    }
