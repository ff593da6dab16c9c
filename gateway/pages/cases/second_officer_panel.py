"""The part of a case's page about an action that needs two officers (four-eyes principle): who requests it and why, and
its consequences."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.text_placeholders import UNREADABLE
from gateway.i18n import Catalogue
from gateway.pages.cases.held_licence import describe_restored
from onehall.contracts.errors import SECOND_OFFICER, NotPermitted

ANCHOR: Final = "second-officer"
"""The id of the part of the page that shows the request."""

_RECIPIENT_TEXTS: Final = {"reopen": "refusal.told-reopen", "revoke": "sure.revoke-told", "untrue": "sure.untrue-told"}
_ENDS: Final = {
    "reopen": ("refusal.ends-reopen",),
    "revoke": ("sure.revoke-ends", "refusal.objecting"),
    "untrue": ("sure.untrue-ends", "refusal.objecting"),
}


def is_needed(refusal: NotPermitted) -> bool:
    """Return whether an act was refused only because a colleague has to confirm it."""
    return SECOND_OFFICER in refusal.args


def needed_for(file: CaseFile) -> Sequence[str]:
    """Return the acts on this case for which the officer needs a colleague. While a request is open, nobody begins
    another one."""
    shared = file.get("second_officer")
    if shared is None or shared["request"]:
        return ()
    return shared["needed_for"]


def request_in(file: CaseFile, translate: Catalogue) -> dict[str, Any] | None:
    """Return the case's open request for a colleague's confirmation, or `None`. `readers` says who will be notified
    of the action, and `ends` what ends for the applicant. The requesting officer has read the same
    sentences."""
    request = file["second_officer"]["request"] if "second_officer" in file else None
    if not request:
        return None
    act, reason = request["act"], request["reason"]
    readers = translate(_RECIPIENT_TEXTS[act], **({"reason": translate.word("revocation", reason)} if reason else {}))
    ends = [translate(key) for key in _ENDS[act]]
    if act == "reopen":
        ends += describe_restored(file, translate)
    return {**request, "readers": readers, "ends": ends, "is_unreadable": request["note"] == UNREADABLE}
