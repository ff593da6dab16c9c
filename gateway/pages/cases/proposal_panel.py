"""The part of a case's page about a decision that needs a signature: whom it waits for, or why it was not signed."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.proposals import ProposalStep, ProposalView, SigningView
from gateway.i18n import Catalogue
from gateway.pages.cases.action_forms import find_form

ANCHOR: Final = "proposal"
FIELD: Final = "_proposes"
"""The hidden field of a page whose buttons propose. So a button never does more than its label says."""


@dataclass(frozen=True, slots=True)
class Step:
    """One line of a proposal's course."""

    text: str
    at: str | None
    note: str | None


@dataclass(frozen=True, slots=True)
class OpenProposal:
    sent: ProposalView
    state: str
    waits_for: str
    """The sentence that names who may act. It is empty if nobody may."""
    steps: list[Step]


def is_required(file: CaseFile) -> bool:
    return "signing" in file and file["signing"]["is_required"]


def is_proposing(action: str, posted: FormData) -> bool:
    return FIELD in posted and find_form(action).decides


def describe_open(file: CaseFile, translate: Catalogue) -> OpenProposal | None:
    signing = file.get("signing")
    if signing is None or signing["proposal"] is None:
        return None
    proposal = signing["proposal"]
    return OpenProposal(
        sent=proposal,
        state=translate.word("proposal-waits", proposal["waits_for"]),
        waits_for=_name_eligible(signing, translate),
        steps=list_steps(proposal, translate),
    )


def describe_return(file: CaseFile, translate: Catalogue) -> Step | None:
    """Return why the last proposal was not signed, until the officer proposes again."""
    last = _find_unsigned(file)
    return last and _describe_ending(last, translate)


def restore_texts(file: CaseFile) -> FormData:
    """Return the note or the reason of the last unsigned proposal as a posted form, so that nobody types it twice."""
    last = _find_unsigned(file)
    if last is None or not last["note"]:
        return FormData()
    if last["action"] == "approve":
        return FormData({"note": last["note"]})
    return FormData({"refuse.reason": last["note"], "accept_and_refuse.reason": last["note"]})


def list_returns(signing: SigningView, translate: Catalogue) -> list[Step]:
    """Return why earlier proposals were not signed, the newest first."""
    endings = []
    for proposal in reversed(signing["earlier"]):
        ending = _describe_ending(proposal, translate)
        if ending:
            endings.append(ending)
    return endings


def list_steps(proposal: ProposalView, translate: Catalogue) -> list[Step]:
    steps = [_describe_step(f"proposal-step.{proposal['action']}", proposal["proposed"], translate)]
    if proposal["reviewed"]:
        steps.append(_describe_step("proposal-step.passed", proposal["reviewed"], translate))
    return steps


def _find_unsigned(file: CaseFile) -> ProposalView | None:
    """Return the last proposal if it has ended without a signature, and the case still needs a decision."""
    signing = file.get("signing")
    if signing is None or signing["proposal"] or not signing["earlier"] or file["case"]["status"] == "closed":
        return None
    last = signing["earlier"][-1]
    if last["outcome"] == "signed":
        return None
    return last


def _describe_ending(proposal: ProposalView, translate: Catalogue) -> Step | None:
    ended = proposal["ended"]
    if proposal["outcome"] == "void":
        cause = translate.word("proposal-cause", proposal["cause"])
        return Step(translate("signing-desk.void", cause=cause), ended["at"] if ended else None, None)
    if proposal["outcome"] == "returned" and ended:
        return _describe_step("proposal-step.returned", ended, translate)
    return None


def _describe_step(key: str, step: ProposalStep, translate: Catalogue) -> Step:
    name = step["name"] or translate("signing-desk.colleague")
    if step["is_own"]:
        name = translate("signing-desk.you")
    return Step(translate(key, name=name), step["at"], step["note"])


def _name_eligible(signing: SigningView, translate: Catalogue) -> str:
    if not signing["eligible"]:
        return ""
    names = [name or translate("signing-desk.colleague") for name in signing["eligible"]]
    return translate("signing-desk.eligible", names=translate("list.comma").join(dict.fromkeys(names)))
