"""Knowledge-based authentication: asks how the number of the person's identity document ends. The person themselves can
answer this, but not somebody who has found their phone or got its number later."""

from __future__ import annotations

from chassis.db.database import Session
from onehall.contracts.id_numbers import as_typed
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.vault import Vault

LENGTH = 6
"""How many characters from the end of an ID number the person must enter. These are the day of birth, a serial number
and the check character. A stranger would have to try 300,000 possibilities."""


def can_be_asked(session: Session, vault: Vault, subject: str) -> bool:
    return bool(persons.decrypt_documents(session, vault, subject))


def is_known(session: Session, vault: Vault, subject: str, entered: str) -> bool:
    """Return whether the number of one of the person's identity documents ends with `entered`. More characters than
    needed are accepted, too, because some people type the whole number."""
    end = as_typed(entered)
    return len(end) >= LENGTH and any(
        number.endswith(end) for number in persons.decrypt_documents(session, vault, subject)
    )
