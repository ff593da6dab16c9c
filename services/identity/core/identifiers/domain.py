"""Normalisation and masking of identifiers, such as ID numbers, phone numbers and email addresses: in which form they
are stored, and how much of them is shown."""

from __future__ import annotations

from dataclasses import dataclass, fields

from onehall.contracts import identity_documents, typed
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.identity_documents import PASSPORT

ID_NUMBER = "id_number"
PHONE = "phone"
EMAIL = "email"
DOCUMENTS = identity_documents.KINDS
KINDS = (*DOCUMENTS, PHONE, EMAIL)

_ADDRESSES = {PHONE: typed.phone, EMAIL: typed.mail_address}
_LONG = 12
"""How long the number of a document must be so that four characters at each end are shown. Shorter numbers show less,
so that enough stays hidden."""


@dataclass(frozen=True, slots=True)
class Particulars:
    """The identifiers of a person, in plaintext. They are in this form only before they are stored, or when they are
    needed for a reason."""

    id_number: str | None = None
    phone: str | None = None
    email: str | None = None
    home_return_permit: str | None = None
    home_return_permit_foreigner: str | None = None
    taiwan_permit: str | None = None
    permanent_resident_card: str | None = None
    passport: str | None = None

    def items(self) -> list[tuple[str, str]]:
        """Return (kind, value) for each identifier that is set."""
        return [(field.name, value) for field in fields(self) if (value := getattr(self, field.name))]

    @property
    def documents(self) -> list[tuple[str, str]]:
        """The identity documents that are set, each as (kind, number)."""
        return [(kind, value) for kind, value in self.items() if kind in DOCUMENTS]


def normalize(kind: str, text: str) -> str | None:
    """Return an identifier in the spelling in which it is stored. Return None if the text cannot be an identifier of
    this kind."""
    return _ADDRESSES[kind](text) if kind in _ADDRESSES else identity_documents.spelled(kind, text)


def index_key(kind: str, value: str) -> str:
    """Return the text by which an identifier is found in the database. For this, capital letters in an email address
    make no difference. Emails are still sent to the spelling that the person gave, because a mail server may
    distinguish them (RFC 5321, section 2.4)."""
    return value.casefold() if kind == EMAIL else value


def mask(kind: str, value: str) -> str:
    """Return a masked identifier, such as `1101**********1234`, `138****5678` or `c***@example.org`. The owner can
    recognise it, but nobody else can use it."""
    if kind == EMAIL:
        local, _, domain = value.rpartition("@")
        return f"{local[:1]}***@{domain}"
    if kind == PASSPORT:
        country, _, number = value.rpartition(" ")
        return f"{country} {_masked(number, 1, 3)}"
    if kind == PHONE:
        # show the number without the country code, as people in China write it
        return _masked(typed.phone_at_home(value), 3, 4)
    return _masked(value, 4, 4) if len(value) > _LONG else _masked(value, 1, 3)


def _masked(value: str, first: int, last: int) -> str:
    hidden = len(value) - first - last
    return f"{value[:first]}{'*' * hidden}{value[-last:]}" if hidden >= 3 else "*" * len(value)


def normalize_all(particulars: Particulars) -> tuple[Particulars, list[Fault]]:
    """Return the identifiers in the spelling in which they are stored, and a list of those that are wrong. The list
    does not contain the values themselves, because errors are written to logs."""
    values = {kind: normalize(kind, value) for kind, value in particulars.items()}
    errors = [Fault(pointer=f"/{kind}", rule="format", value=kind) for kind, value in values.items() if value is None]
    return Particulars(**values), errors


def require_normalized(kind: str, raw: str | None) -> str:
    """Return one identifier in the spelling in which it is stored. Raise `InvalidInput` if it is missing or wrong."""
    particulars, errors = normalize_all(Particulars(**{kind: raw}))
    value = dict(particulars.items()).get(kind)
    if errors or value is None:
        raise InvalidInput(errors or [Fault(pointer=f"/{kind}", rule="required", value=None)])
    return value


def require_document(raw: object, pointer: str = "/id_number") -> tuple[str, str]:
    """Return the kind of identity document that has such a number, and the number in the spelling in which it is
    stored. Raise `InvalidInput` if no document has such a number."""
    found = identity_documents.recognized(raw) if isinstance(raw, str) else None
    if found is None:
        raise InvalidInput([Fault(pointer=pointer, rule="format", value=ID_NUMBER)])
    return found
