"""The upload token (ticket) in the QR code beside the documents at a kiosk, with which a phone can photograph them.

A ticket is encrypted. It names the session at the kiosk, a draft or case, and its documents.
`gateway.pages.documents.phone_upload` accepts pictures with it as long as the session lives. Tickets are not stored
anywhere.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from starlette.requests import Request

from gateway.auth.sessions import CookieCipher
from gateway.web.qr_codes import inline_svg
from gateway.web.state import get_state
from onehall.contracts.errors import SessionEnded

_TARGETS: Final = {"draft": "draft", "case": "number", "joint": "joint", "answer": "answer"}
"""The targets to which pictures can belong. Each has the name by which `cases` knows it."""
_MAX_NAMED: Final = 8
"""The most documents that the ticket of a draft names. With more, its QR code would be too dense to scan."""


@dataclass(frozen=True, slots=True)
class UploadTicket:
    """Says what a phone that has scanned the QR code may do: upload pictures to the draft or case in `target`, for the
    documents with the codes in `document_codes`, or for all if it is empty. `session` is the secret of the kiosk's
    session."""

    session: str
    target: dict[str, str]
    document_codes: tuple[str, ...]

    def covers(self, document: str) -> bool:
        return not self.document_codes or document in self.document_codes

    def encrypt(self, cipher: CookieCipher) -> str:
        ((kind, name),) = self.target.items()
        # leave out the names of the fields, since a QR code with less text is easier to scan
        return cipher.close({"": [self.session, kind, name, *self.document_codes]})

    @classmethod
    def decrypt(cls, cipher: CookieCipher, encrypted: str) -> UploadTicket:
        """Decrypt a ticket that a phone or a page has sent. Raise `SessionEnded` if the text is not a ticket."""
        content = cipher.open(encrypted)
        if content is None:
            raise SessionEnded
        session, kind, name, *document_codes = content[""]
        return cls(session, {kind: name}, tuple(document_codes))


@dataclass(frozen=True, slots=True)
class PhoneCode:
    """The QR code beside the documents on the kiosk's page. The page's script polls with `ticket` for a new checksum,
    `mark`. If that differs from the one here, there are new pictures."""

    qr: str
    ticket: str
    mark: str


def code_for(
    request: Request, session: str, target: Mapping[str, str], documents: Sequence[Mapping[str, Any]]
) -> PhoneCode | None:
    """Return the QR code with which people photograph these documents, or `None` if none of them can be photographed.
    `session` is the secret of the kiosk's session. `target` and `documents` are the same as in the template
    `shared/documents/documents.html`."""
    document_codes = tuple(each["code"] for each in documents if each["is_picture"] and not each["is_past"])
    if not document_codes:
        return None
    ((kind, name),) = target.items()
    if kind == "draft" and len(document_codes) > _MAX_NAMED:
        document_codes = ()
    ticket = UploadTicket(session, {_TARGETS[kind]: name}, document_codes)
    state = get_state(request)
    encrypted = ticket.encrypt(state.ciphers.ticket)
    # browsers never send the fragment of a URL
    qr = inline_svg(f"{state.settings.base_url}/bring#{encrypted}")
    return PhoneCode(qr, encrypted, checksum_of(documents, ticket))


def checksum_of(documents: Iterable[Mapping[str, Any]], ticket: UploadTicket) -> str:
    """Return a checksum of the files of these documents. It changes with each new file, and reveals nothing about
    them."""
    files = [file for each in documents if ticket.covers(each["code"]) for file in each["files"]]
    states = sorted(f"{file['id']} {file['status']}" for file in files)
    return hashlib.sha256(" ".join(states).encode()).hexdigest()[:16]
