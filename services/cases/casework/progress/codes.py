"""The codes and links for the progress of a case. They are computed with a key, so none is stored.

A code has ten characters, made by format-preserving encryption. With the key the platform computes the case number from
it, so nobody has to type the number. Renewing a code raises the number of renewals that it contains. Receipts may also
show a code of twelve characters, which needs the case number.

A link is for emails. It shows the same progress as a code, but only for some time, and cannot be used for anything
else.

A random code that is stored as a hash could be shown only once. Our codes have 49 bits, and each guess is tried against
all cases at once. With ten million cases and six guesses a minute, an attacker with one IP address needs many years
for a hit.
"""

from __future__ import annotations

import base64
import hmac
import struct
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Final

from chassis.crypto.encryption import DataCipher, DecryptionError, derive
from chassis.crypto.ff1 import Permutation
from chassis.db.rate_limits import Bucket, Rule, client_network
from chassis.util import readable_codes, request_context
from chassis.webhooks.ssrf_guard import parse_networks
from onehall.contracts.ip_addresses import parse_ip
from services.cases.rules.case_number import build_case_number, filing_day, is_case_number, parts_of

PROGRESS_IP: Final = Rule("progress-address", 60, timedelta(seconds=10))
"""The rate limit for wrong numbers and codes from one IP address, for all cases. All people in a hall share one IP
address."""

PROGRESS_ASSISTANT: Final = Rule("progress-assistant", 600, timedelta(seconds=1))
"""Replaces `PROGRESS_IP` in the networks of the city's assistants, each of which asks for all who chat with it."""

PROGRESS_CASE: Final = Rule("progress-case", 20, timedelta(minutes=1))
"""The rate limit for wrong codes for one case number, from all IP addresses.

The right code works even after that, because a stranger must not be able to lock the applicant out.
"""

LINK_DAYS: Final = 90
"""The number of days for which the link in an email works. Each later email about the case has a new one."""

_PURPOSE: Final = "onehall.cases.progress"
_LENGTH: Final = 10
_RADIX: Final = len(readable_codes.ALPHABET)

_FIRST_DAY: Final = date(2020, 1, 1)
_CASES_PER_DAY: Final = 10**9
"""The largest possible number of cases in a day, because the running number in a case number has nine digits."""
_MAX_RENEWALS: Final = 24
"""The number of codes of ten characters that a case can have. With this limit, codes suffice for the cases of 93
years."""
_CODE_SPACE: Final = _RADIX**_LENGTH

_LINK_PAYLOAD: Final = struct.Struct(">QLL")
"""The content of a link: the case number, the number of renewals, and the last day as an ordinal number."""


@dataclass(frozen=True, slots=True)
class Access:
    """The state of a case's code. `renewals` counts how often it was renewed. If `is_open` is false, no code works."""

    renewals: int = 0
    is_open: bool = True


@dataclass(frozen=True, slots=True)
class Decoded:
    """What a code or a link contains: a case number, which may not exist, and the number of renewals."""

    number: str
    renewals: int


class ProgressKeys:
    """Computes codes and links with ONEHALL_CASES_KEY.

    Those made with ONEHALL_OTHER_CASES_KEY work as long as that key is set.
    """

    def __init__(self, key: str, other_key: str | None = None, assistant_networks: str = "") -> None:
        self._assistant_networks = parse_networks(assistant_networks)
        keys = [each for each in (key, other_key) if each]
        self._permutations = [Permutation(derive(each, f"{_PURPOSE}.numbers"), _RADIX, _LENGTH) for each in keys]
        self._legacy_keys = [derive(each, f"{_PURPOSE}.codes") for each in keys]
        self._link_cipher = DataCipher(key, f"{_PURPOSE}.links", other_key)
        self._hashing = derive(key, f"{_PURPOSE}.limits")

    def code_of(self, number: str, renewals: int) -> str:
        """Return the progress code of a case, as text such as `abcde-fghjk`."""
        index = _index_of(number, renewals)
        if index is None:
            return readable_codes.formatted(_long_code(self._legacy_keys[0], number, renewals))
        return readable_codes.formatted(_characters(self._permutations[0].apply(index), _LENGTH))

    def is_right(self, number: str, renewals: int, code: str) -> bool:
        """Return whether the code is right, in any spelling. The comparison takes constant time."""
        given = readable_codes.read(code).encode()
        right = [hmac.compare_digest(given, _long_code(key, number, renewals).encode()) for key in self._legacy_keys]
        return any((*right, Decoded(number, renewals) in self.decode_code(code)))

    def decode_code(self, code: str) -> list[Decoded]:
        """Return what a code of ten characters contains, in any spelling. During a key rotation there are two results,
        because each key reads another case from the same code."""
        given = readable_codes.read(code, _LENGTH)
        if len(given) != _LENGTH or not set(given) <= set(readable_codes.ALPHABET):
            return []
        value = _value(given)
        return [_decode_index(each.undo(value)) for each in self._permutations]

    def link_to(self, number: str, renewals: int, now: datetime) -> str:
        """Return the secret part of a link that works for `LINK_DAYS`."""
        last = filing_day(now).toordinal() + LINK_DAYS
        encrypted = self._link_cipher.encrypt(_LINK_PAYLOAD.pack(int(number), renewals, last))
        return base64.urlsafe_b64encode(encrypted).rstrip(b"=").decode()

    def decode_link(self, link: str, now: datetime) -> Decoded | None:
        try:
            encrypted = base64.b64decode(link + "=" * (-len(link) % 4), b"-_", validate=True)
            number, renewals, last = _LINK_PAYLOAD.unpack(self._link_cipher.decrypt(encrypted))
        except ValueError, DecryptionError, struct.error:
            return None
        return Decoded(str(number), renewals) if filing_day(now).toordinal() <= last else None

    def buckets(self, number: str) -> list[Bucket]:
        """Return the rate limit buckets that count wrong attempts.

        There is one for the case number, if it was given, and one for the caller's IP address, if the request came
        through the gateway.
        """
        ip_buckets = self.ip_buckets(PROGRESS_IP, PROGRESS_ASSISTANT)
        return [*ip_buckets, *([self._bucket(PROGRESS_CASE, number)] if number else [])]

    def ip_buckets(self, usual: Rule, of_assistants: Rule) -> list[Bucket]:
        """Return the bucket of the caller's IP address, if it is known. All who chat with an assistant share one."""
        ip = request_context.client_ip.get()
        if not ip:
            return []
        return [self._bucket(of_assistants if self._is_assistant(ip) else usual, client_network(ip))]

    def _is_assistant(self, ip: str) -> bool:
        try:
            address = parse_ip(ip)
        except ValueError:
            # WeChat's chat names its user instead
            return False
        return any(address in network for network in self._assistant_networks)

    def _bucket(self, rule: Rule, who: str) -> Bucket:
        return Bucket(rule, hmac.digest(self._hashing, who.encode("utf-8", "surrogatepass"), "sha256").hex())


def _index_of(number: str, renewals: int) -> int | None:
    """Return the number that a code encodes for this case, or None if a code of ten characters cannot encode it."""
    if renewals >= _MAX_RENEWALS or not is_case_number(number):
        return None
    day, running = parts_of(number)
    index = ((day - _FIRST_DAY).days * _MAX_RENEWALS + renewals) * _CASES_PER_DAY + running
    return index if 0 <= index < _CODE_SPACE else None


def _decode_index(index: int) -> Decoded:
    days, running = divmod(index, _CASES_PER_DAY)
    days, renewals = divmod(days, _MAX_RENEWALS)
    return Decoded(build_case_number(_FIRST_DAY + timedelta(days=days), running), renewals)


def _long_code(key: bytes, number: str, renewals: int) -> str:
    """Return the twelve-character code of a case: 59 of the 256 bits of a hash, as characters of the alphabet."""
    message = f"{number}\0{renewals}".encode("utf-8", "surrogatepass")
    return _characters(int.from_bytes(hmac.digest(key, message, "sha256"), "big"), readable_codes.LENGTH)


def _characters(value: int, length: int) -> str:
    """Write the last `length` digits of the value in the alphabet of codes. The last digit comes first."""
    characters = ""
    for _ in range(length):
        value, index = divmod(value, _RADIX)
        characters += readable_codes.ALPHABET[index]
    return characters


def _value(characters: str) -> int:
    value = 0
    for character in reversed(characters):
        value = value * _RADIX + readable_codes.ALPHABET.index(character)
    return value
