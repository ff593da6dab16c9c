"""Key derivation: derives all encryption and HMAC keys of the service `identity` from the setting
ONEHALL_COOKIE_KEY."""

from __future__ import annotations

import hmac
from dataclasses import dataclass, field
from functools import cached_property

from chassis.crypto.encryption import derive
from chassis.db.rate_limits import Bucket, Rule, client_network
from chassis.util import readable_codes, request_context
from onehall.contracts import typed
from services.identity.core.encryption import Cipher
from services.identity.core.identifiers.vault import Vault

_CODES = "one-time-codes"
_NOTICES = "onehall.identity.security-notices"


@dataclass(frozen=True)
class Keys:
    """All keys that are derived from ONEHALL_COOKIE_KEY, each for another purpose.

    During key rotation, `other_key` is the old value, ONEHALL_OTHER_COOKIE_KEY. It can only decrypt what was encrypted
    before. New data is always encrypted with `cookie_key`.
    """

    cookie_key: str = field(repr=False)
    other_key: str | None = field(default=None, repr=False)

    def cipher(self, purpose: str) -> Cipher:
        return Cipher(self.cookie_key, purpose, self.other_key)

    @cached_property
    def vault(self) -> Vault:
        return Vault(self.cookie_key, self.other_key)

    @cached_property
    def codes(self) -> CodeKeys:
        return CodeKeys(self.cookie_key, self.other_key)

    @cached_property
    def notices(self) -> NoticeKeys:
        return NoticeKeys(self.cookie_key, self.other_key)

    @cached_property
    def limits(self) -> LimitKeys:
        return LimitKeys(self.cookie_key)


class CodeKeys:
    """Computes the HMACs of one-time codes (OTP), and encrypts the codes until they are sent.

    The hashes need a key, because a computer can try all million codes in a second, and all phone numbers in an hour.
    During rotation of ONEHALL_COOKIE_KEY, codes are also found by hashes that were made with the old key.
    """

    def __init__(self, cookie_key: str, other_key: str | None = None) -> None:
        self.cipher = Cipher(cookie_key, _CODES, other_key)
        self._hash_keys = [derive(key, f"onehall.identity.{_CODES}.hash") for key in (cookie_key, other_key) if key]

    def hash(self, what: str, text: str) -> str:
        """Return the hash under which a one-time code or an address is stored. `what` says which of these it is, so
        that the same text has another hash as a code than as an address."""
        return self.hashes(what, text)[0]

    def hashes(self, what: str, text: str) -> list[str]:
        """Return all hashes under which a one-time code or an address may be stored. There is one for each key that is
        set."""
        message = f"{what}\0{text}".encode("utf-8", "surrogatepass")
        return [hmac.digest(key, message, "sha256").hex() for key in self._hash_keys]


class LimitKeys:
    """Makes the rate limit buckets in which attempts are counted, for example wrong passwords for one account. A
    bucket's key is an HMAC of the account or IP address.

    When ONEHALL_COOKIE_KEY changes, all counts are reset.
    """

    def __init__(self, cookie_key: str) -> None:
        self._key = derive(cookie_key, "onehall.identity.limits")

    def bucket(self, rule: Rule, *who: str) -> Bucket:
        message = "\0".join(who).encode("utf-8", "surrogatepass")
        return Bucket(rule, hmac.digest(self._key, message, "sha256").hex())

    def of_ip(self, rule: Rule, *who: str) -> list[Bucket]:
        """Return the bucket in which the attempts from the caller's IP address are counted. The list is empty if the
        call did not come through the gateway, because then there is no IP address."""
        ip = request_context.client_ip.get()
        return [self.bucket(rule, client_network(ip), *who)] if ip else []


class NoticeKeys:
    """Makes the codes in security notices. With such a code of twelve characters, the owner of an account can answer
    "this was not me", or set a new password.

    A code works for days, so it must be hard to guess. Even if a million codes were valid, somebody who tries a
    thousand a second would need about 25 years to find one.

    Each code is calculated from the id of its notice with a key. So somebody who reads the database cannot use the
    code, and if a notice is sent again, its code is the same. During rotation of ONEHALL_COOKIE_KEY, codes that were
    made with the old key work, too.

    People must be able to type the code, because a text message cannot contain a link of its own. Its template has a
    fixed URL, and variables of at most six characters (Tencent Cloud, "template variables").
    """

    def __init__(self, cookie_key: str, other_key: str | None = None) -> None:
        roots = [key for key in (cookie_key, other_key) if key]
        self._keys = [(derive(key, f"{_NOTICES}.codes"), derive(key, f"{_NOTICES}.hashes")) for key in roots]
        self._cipher = Cipher(cookie_key, "security-notices.kept-codes", other_key)

    def make(self, notice: str) -> tuple[str, str]:
        """Return a new code for the security notice with this id, and the hash under which the code is stored."""
        code_key, hash_key = self._keys[0]
        code = _notice_code(code_key, notice)
        return code, _hash_of(hash_key, code)

    def recompute(self, notice: str, code_hash: str, encrypted: bytes | None) -> str | None:
        """Return the code of a security notice that was made before, for sending it again. Return None if the key that
        made the code is no longer set. `encrypted` is the code, if `rotate` has carried it over from an earlier key."""
        if encrypted is not None:
            code = self._cipher.decrypt_or_none(bytes(encrypted), notice.encode())
            return code.decode() if code else None
        made = ((_notice_code(code_key, notice), hash_key) for code_key, hash_key in self._keys)
        return next((code for code, hash_key in made if hmac.compare_digest(_hash_of(hash_key, code), code_hash)), None)

    def rotate(self, notice: str, code: str) -> tuple[str, bytes]:
        """Return the hash and the ciphertext under the current key for a code that an earlier key has made."""
        return self.hashes(code)[0], self._cipher.encrypt(code.encode(), notice.encode())

    def hashes(self, code: str) -> list[str]:
        """Return all hashes under which the code of a security notice may be stored. Capital letters, spaces and
        hyphens in `code` do not matter."""
        return [_hash_of(hash_key, code) for _, hash_key in self._keys]


def _notice_code(key: bytes, notice: str) -> str:
    number = int.from_bytes(hmac.digest(key, notice.encode(), "sha256"))
    characters = ""
    for _ in range(readable_codes.LENGTH):
        number, index = divmod(number, len(readable_codes.ALPHABET))
        characters += readable_codes.ALPHABET[index]
    return readable_codes.formatted(characters)


def _hash_of(key: bytes, code: str) -> str:
    return hmac.digest(key, typed.code(code).encode(), "sha256").hex()
