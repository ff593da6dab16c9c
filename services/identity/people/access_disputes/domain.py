"""The rules for access disputes, citizens' reports about the access log: which auditors may answer them, and how long
the texts can be."""

from __future__ import annotations

from onehall.contracts import typed
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.core.text_validation import UNSTORABLE

PURPOSE = "look-reports"
OPEN, ANSWERED = "open", "answered"
STATES = (OPEN, ANSWERED)
MIN_LENGTH, MAX_REASON, MAX_ANSWER = 10, 1_000, 2_000
"""How many characters the texts must have at least, how many a citizen's reason can have, and how many an auditor's
answer. A shorter reason would not tell the auditor what to look for."""


def require_text(pointer: str, text: str, max_length: int) -> str:
    """Return the text of a report or an answer without spaces at its ends. Raise `InvalidInput` if it is too short or
    too long, or contains characters that cannot be stored."""
    cleaned = typed.text(text)
    if len(cleaned) < MIN_LENGTH:
        raise InvalidInput([Fault(pointer=pointer, rule="minLength", value=MIN_LENGTH)])
    if len(cleaned) > max_length:
        raise InvalidInput([Fault(pointer=pointer, rule="maxLength", value=max_length)])
    # check the original text, because `typed.text` removes these characters
    if UNSTORABLE.search(text.replace("\r\n", "\n").replace("\n", " ")):
        raise InvalidInput([Fault(pointer=pointer, rule="characters", value="text")])
    return cleaned


def require_impartial(auditor: Actor, account: str, viewer: str) -> None:
    """Raise `NotPermitted` if the auditor has made the report, or is the person whom it is about."""
    if auditor.subject in (account, viewer):
        raise NotPermitted("answer_own_report")
