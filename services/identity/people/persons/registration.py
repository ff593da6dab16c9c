"""Self-registration (sign-up). First they prove a phone number, an email address or both with a code. Then they enter
their name, a password and the number of their identity document.

To prevent account enumeration, each step does the same, whether an address already has an account or not. If it has
one, only a message to that address says so (see the module `contact_in_use_notices`).
"""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta

from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.identity.authentication.otp.commands import begin_with_code, check_code, issue_code
from services.identity.authentication.otp.domain import CHANNEL_OF, Recipient
from services.identity.core import account_creation
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import LOCALES, Account, new_username
from services.identity.core.encryption import Cipher, hash_secret, new_secret
from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import DOCUMENTS, ID_NUMBER, PHONE, Particulars, normalize, normalize_all
from services.identity.core.key_derivation import Keys
from services.identity.core.transaction import Call, Transaction
from services.identity.people.persons import registration_store
from services.identity.people.persons.id_documents import name_errors
from services.identity.people.persons.registration_store import Registration

LIFETIME = timedelta(minutes=30)
PURPOSE = "registration"


def begin_registration(tx: Transaction, email: str, phone: str, locale: str) -> str:
    """Begin a registration, and return a secret by which its next steps find it. A code is sent to each address. If the
    address belongs to another account, it gets a message instead.

    One address is enough, so `email` or `phone` can be empty. Raise `InvalidInput`, or `TooManyAttempts` if too many
    codes were sent to an address, whoever asked for them.
    """
    addresses, errors = normalize_all(Particulars(email=email, phone=phone))
    if not email and not phone:
        errors.append(Fault(pointer=f"/{PHONE}", rule="required", value=None))
    if locale not in LOCALES:
        errors.append(Fault(pointer="/locale", rule="enum", value=list(LOCALES)))
    if errors:
        raise InvalidInput(errors)
    challenges = {
        kind: begin_with_code(tx, _recipient(kind, value, locale), _purpose(kind)) for kind, value in addresses.items()
    }
    secret = new_secret()
    encrypted = _cipher(tx.keys).encrypt(json.dumps(dict(addresses.items())).encode())
    registration = Registration(hash_secret(secret), encrypted, locale, challenges, (), tx.now + LIFETIME)
    registration_store.add(tx.session, registration)
    return secret


def _recipient(kind: str, value: str, locale: str) -> Recipient:
    return Recipient(value, CHANNEL_OF[kind], locale=locale, is_claim=True)


def _purpose(kind: str) -> str:
    return f"{PURPOSE}-{kind}"


def send_codes_again(tx: Transaction, secret: str) -> None:
    """Send new codes to those addresses of a registration that are not proved yet. Raise `NotFound`, or
    `TooManyAttempts`."""
    registration = _require(tx, secret)
    challenges = registration.challenges | {
        kind: issue_code(tx, _recipient(kind, value, registration.locale), _purpose(kind))
        for kind, value in _addresses(tx.keys, registration).items()
        if kind not in registration.proved
    }
    registration_store.save(tx.session, replace(registration, challenges=challenges))


def prove_addresses(tx: Transaction, secret: str, codes: dict[str, str]) -> list[str]:
    """Check the codes that the person has typed in. `codes` maps `email` and `phone` to them. Return which of the two
    are proved by now.

    Raise `NotFound`. The caller must also commit if nothing was proved, so that wrong guesses are counted.
    """
    registration = _require(tx, secret)
    proved = set(registration.proved)
    for kind, challenge in registration.challenges.items():
        code = codes.get(kind)
        if kind not in proved and code and check_code(tx, challenge, _purpose(kind), code):
            proved.add(kind)
    registration_store.save(tx.session, replace(registration, proved=tuple(sorted(proved))))
    return sorted(proved)


def finish_registration(call: Call, secret: str, details: dict[str, str]) -> Account:
    """Create the account of a person who registers, and return it. The phone number and email address are already
    confirmed. A register or a clerk confirms the identity document later.

    `details` is what the person has entered: `password`, `name` and `id_number`. Its `document` is the kind of identity
    document, if it is not a citizen's identity card. It has a `username` only if the gateway still asks for one.

    Raise `NotFound` unless each address of the registration is proved. Raise `UsernameTaken`, or `InvalidInput`, for
    example if another person has confirmed an address in the meantime.
    """
    registration = _require_proved(call, secret)
    addresses = _addresses(call.keys, registration)
    account, particulars, errors = _new_account(registration, addresses, details)

    def confirm(tx: Transaction, subject: str) -> None:
        session, vault = tx.session, tx.keys.vault
        if not registration_store.take(session, registration.secret_hash):
            # the person has finished the registration twice at the same time, and the other request was faster
            raise NotFound("registration")
        for kind, value in addresses.items():
            if not store.is_free(session, vault, subject, kind, value):
                raise InvalidInput([Fault(pointer=f"/{kind}", rule="unique", value=None)])
        store.save(session, vault, subject, addresses, confirmed_at=tx.now)
        identity_store.set_language(session, subject, registration.locale)

    password = details.get("password", "")
    return account_creation.register_account(call, account, particulars, password, confirm=confirm, errors=errors)


def check_details(call: Call, secret: str, said: dict[str, str]) -> None:
    """Check what the person has entered (`said`), as `finish_registration` does, and create no account.

    The gateway calls this before it asks the person a question about their entries, so that they see the question and
    all errors at once.
    """
    registration = _require_proved(call, secret)
    account, particulars, errors = _new_account(registration, _addresses(call.keys, registration), said)
    account_creation.validate_account(call, account, particulars, said.get("password", ""), errors)


def _require_proved(call: Call, secret: str) -> Registration:
    with call.transaction() as tx:
        registration = _require(tx, secret)
    if set(registration.proved) != set(registration.challenges):
        raise NotFound("registration")
    return registration


def _new_account(
    registration: Registration, addresses: Particulars, details: dict[str, str]
) -> tuple[Account, Particulars, list[Fault]]:
    """Return the account and the particulars that the person has entered, and what is wrong with these. Wrong values
    are left out, so that later checks do not report them again."""
    errors = _errors_of(details)
    wrong = {error["pointer"] for error in errors}
    username = typed.text(details.get("username", "")) or new_username()
    name = "" if "/name" in wrong else details["name"]
    if not wrong & {f"/{ID_NUMBER}", "/document"}:
        addresses = replace(addresses, **{_document_of(details): details[ID_NUMBER]})
    return Account("", username, name, locale=registration.locale), addresses, errors


def _errors_of(details: dict[str, str]) -> list[Fault]:
    errors = name_errors(typed.text(details.get("name", "")))
    kind, number = _document_of(details), typed.text(details.get(ID_NUMBER, ""))
    if kind not in DOCUMENTS:
        errors.append(Fault(pointer="/document", rule="enum", value=list(DOCUMENTS)))
    if not number:
        errors.append(Fault(pointer=f"/{ID_NUMBER}", rule="required", value=None))
    elif kind in DOCUMENTS and normalize(kind, number) is None:
        errors.append(Fault(pointer=f"/{ID_NUMBER}", rule="format", value=kind))
    return errors


def _document_of(details: dict[str, str]) -> str:
    return details.get("document") or ID_NUMBER


def _cipher(keys: Keys) -> Cipher:
    return keys.cipher("registrations")


def _addresses(keys: Keys, registration: Registration) -> Particulars:
    """Return the phone number and email address of a registration. Raise `NotFound` if they can no longer be decrypted.
    The person must then begin again."""
    decrypted = _cipher(keys).decrypt_or_none(bytes(registration.addresses))
    if decrypted is None:
        raise NotFound("registration")
    return Particulars(**json.loads(decrypted))


def _require(tx: Transaction, secret: str) -> Registration:
    found = registration_store.lock(tx.session, hash_secret(secret), tx.now)
    if found is None:
        raise NotFound("registration")
    return found
