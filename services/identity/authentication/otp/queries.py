"""Returns one-time codes (OTP) that must still be sent. Only the client that sends them may read them."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from onehall.contracts.errors import Fault, InvalidInput
from services.identity.authentication.otp import store
from services.identity.authentication.otp.commands import require_sender
from services.identity.authentication.otp.domain import ADDRESS_OF
from services.identity.core import store as identity_store
from services.identity.core.encryption import DecryptionError
from services.identity.core.identifiers import store as persons
from services.identity.core.key_derivation import CodeKeys
from services.identity.core.transaction import Transaction

_MAX_CODES = 100


@dataclass(frozen=True, slots=True)
class TakenAddress:
    """An address that somebody says is theirs although another account, `holder`, has it. No code is sent there.

    `earlier` is how many codes were requested for the address in the same way in the 24 hours before.
    """

    kind: str
    address: str
    locale: str | None
    holder: str
    earlier: int


def get_codes(tx: Transaction, challenges: list[str]) -> dict[str, dict[str, Any]]:
    """Return what is needed to send these one-time codes: for each id (`challenge`) the `kind` of message, `address`,
    `code`, `locale`, and the `seconds` for which the code still works.

    If a code is missing from the result, it must not be sent. It was already used, replaced or sent, it has expired, or
    its address belongs to somebody else (`list_taken`). Raise `NotPermitted`, `InvalidInput`.
    """
    require_sender(tx.actor, "get_codes")
    return {row.challenge: shown for row, shown, holder in _list_unsent(tx, challenges) if holder is None}


def list_taken(tx: Transaction, challenges: list[str]) -> dict[str, TakenAddress]:
    """Return the addresses to which these one-time codes are not sent because another account has the address, by the
    id of the code. Raise the same errors as `get_codes`."""
    require_sender(tx.actor, "answer_claims")
    taken = [(row, shown, holder) for row, shown, holder in _list_unsent(tx, challenges) if holder is not None]
    earlier = store.count_before(tx.session, [row.challenge for row, _, _ in taken]) if taken else {}
    return {
        row.challenge: TakenAddress(row.kind, shown["address"], row.locale, holder, earlier[row.challenge])
        for row, shown, holder in taken
    }


def list_announced(tx: Transaction, challenges: list[str]) -> dict[str, dict[str, Any]]:
    """Return what is needed to send messages that announce something and have no code: for each id (`challenge`) the
    `kind` of message, `purpose`, `address` and `locale`.

    If an account has the phone number, the message is in the language of its owner. Raise `NotPermitted`,
    `InvalidInput`.
    """
    require_sender(tx.actor, "get_announced")
    _require_few(challenges)
    cipher, decrypted = tx.keys.codes.cipher, {}
    for row in store.list_announced(tx.session, challenges, tx.now):
        address = cipher.decrypt_or_none(bytes(row.address), row.challenge.encode())
        if address is not None:
            decrypted[row.challenge] = (row, address.decode())
    holders = persons.find_holders(
        tx.session, tx.keys.vault, {(ADDRESS_OF[r.kind], to) for r, to in decrypted.values()}
    )
    locales = identity_store.list_locales(tx.session, list(holders.values()))
    return {
        challenge: {
            "kind": row.kind,
            "purpose": row.purpose,
            "address": address,
            "locale": locales.get(holders.get((ADDRESS_OF[row.kind], address), ""), row.locale),
        }
        for challenge, (row, address) in decrypted.items()
    }


def _require_few(challenges: list[str]) -> None:
    if len(challenges) > _MAX_CODES:
        raise InvalidInput([Fault(pointer="/challenges", rule="maxItems", value=_MAX_CODES)])


def _list_unsent(tx: Transaction, challenges: list[str]) -> list[tuple[Any, dict[str, Any], str | None]]:
    """Return those of the one-time codes that must still be sent, as (row, view, holder).

    `holder` is normally None. If somebody said that the address is theirs but another account has it, `holder` is that
    account.
    """
    _require_few(challenges)
    rows = store.list_unsent(tx.session, challenges, tx.now)
    unsent = [(row, shown) for row in rows if (shown := _shown(tx.keys.codes, row, tx.now)) is not None]
    claimed = {row.challenge: (ADDRESS_OF[row.kind], shown["address"]) for row, shown in unsent if row.is_claim}
    holders = persons.find_holders(tx.session, tx.keys.vault, set(claimed.values()))
    listed = []
    for row, shown in unsent:
        holder = holders.get(claimed[row.challenge]) if row.is_claim else None
        listed.append((row, shown, None if holder == row.subject else holder))
    return listed


def _shown(keys: CodeKeys, row: Any, now: datetime) -> dict[str, Any] | None:
    associated_data = row.challenge.encode()
    try:
        address, code = (
            keys.cipher.decrypt(bytes(row.address), associated_data),
            keys.cipher.decrypt(bytes(row.code), associated_data),
        )
    except DecryptionError:
        # the code was encrypted with an old key that is no longer set. The person must ask for a new code
        return None
    return {
        "kind": row.kind,
        "address": address.decode("utf-8", "surrogatepass"),
        "code": code.decode(),
        "locale": row.locale,
        "seconds": int((row.expires_at - now).total_seconds()),
    }
