"""Format-preserving encryption: turns short texts into others of the same length, so that only somebody with the key
can find the original.

This is FF1 of NIST SP 800-38G, with AES-256 and an empty tweak. It turns a number that everybody can count up into a
code that nobody can guess, and the code needs no row in a database.
"""

from __future__ import annotations

from typing import Final

from cryptography.hazmat.primitives.ciphers import Cipher
from cryptography.hazmat.primitives.ciphers.algorithms import AES
from cryptography.hazmat.primitives.ciphers.modes import ECB

_ROUNDS: Final = 10
_BLOCK: Final = 16


class Permutation:
    """Turns numbers into others with the same count of digits, and back, with a key. The numbers have up to `length`
    digits in the base `radix`. `length` must be even, and half of the digits must need 96 bits at most."""

    def __init__(self, key: bytes, radix: int, length: int) -> None:
        self._half: int = radix ** (length // 2)
        self._bytes = ((self._half - 1).bit_length() + 7) // 8
        self._output_bytes = 4 * -(-self._bytes // 4) + 4
        shape = (radix.to_bytes(3), bytes((_ROUNDS, length // 2)), length.to_bytes(4), bytes(4))
        # each round encrypts two blocks, chained as in CBC. The first one is always the same, so it is encrypted once
        self._encrypt = Cipher(AES(key), ECB()).encryptor().update  # noqa: S305 - the chaining is done here
        self._chained = int.from_bytes(self._encrypt(b"\x01\x02\x01" + b"".join(shape)))

    def apply(self, number: int) -> int:
        left, right = divmod(number, self._half)
        for round_number in range(_ROUNDS):
            left, right = right, (left + self._round_function(round_number, right)) % self._half
        return left * self._half + right

    def undo(self, number: int) -> int:
        left, right = divmod(number, self._half)
        for round_number in reversed(range(_ROUNDS)):
            left, right = (right - self._round_function(round_number, left)) % self._half, left
        return left * self._half + right

    def _round_function(self, round_number: int, half: int) -> int:
        block = self._chained ^ (round_number << 8 * self._bytes) ^ half
        return int.from_bytes(self._encrypt(block.to_bytes(_BLOCK))[: self._output_bytes])
