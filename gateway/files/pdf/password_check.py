"""Finds out whether a PDF opens without a password, which means that its user password is empty (ISO 32000-2, 7.6.4).

An owner password only protects a file against changes. Everybody can read the file.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator
from typing import Final

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

# Algorithm 2, step a
_PADDING: Final = bytes.fromhex("28bf4e5e4e758a4164004e56fffa01082e2e00b6d0683e802f0ca9fe6453697a")
_STANDARD: Final = re.compile(rb"/Filter\s*/Standard\b")
_PLAIN_METADATA: Final = re.compile(rb"/EncryptMetadata\s+false\b")
_OCTAL: Final = b"01234567"
_ESCAPES: Final = {b"n": b"\n", b"r": b"\r", b"t": b"\t", b"b": b"\b", b"f": b"\f"}


def opens_without_password(dictionary: bytes, trailer: bytes) -> bool:
    """Return whether the PDF opens with an empty password. `dictionary` is its encryption dictionary, and `trailer`
    contains its identifier.

    Return `False` if the PDF uses a security handler other than the standard one. To open it, people would need a
    certificate or a server of their own, which no reader here has.
    """
    revision, owner, user = _number(dictionary, b"R"), _string(dictionary, b"O"), _string(dictionary, b"U")
    if not _STANDARD.search(dictionary) or revision is None or len(owner) < 32 or len(user) < 32:
        return False
    if revision >= 5:
        # Algorithm 11: the first 32 bytes are a hash of the password and its salt, and the salt comes after them
        return len(user) >= 48 and _hash(user[32:40], is_hardened=revision > 5) == user[:32]
    length = 5 if revision == 2 else 16 if revision == 4 else (_number(dictionary, b"Length") or 40) // 8
    file_id = _string(trailer, rb"ID\s*\[")
    permissions = (_number(dictionary, b"P") or 0) & 0xFFFFFFFF
    known = _PADDING + owner[:32] + permissions.to_bytes(4, "little") + file_id
    if revision == 4 and _PLAIN_METADATA.search(dictionary):
        known += b"\xff" * 4
    key = _md5(known)
    for _ in range(50 if revision > 2 else 0):
        key = _md5(key[:length])
    return _proof(key[:length], file_id, revision) == user[: 32 if revision == 2 else 16]


def _proof(key: bytes, file_id: bytes, revision: int) -> bytes:
    """Return the value that the entry `/U` of the encryption dictionary has if the key is right (algorithms 4 and
    5)."""
    if revision == 2:
        return _rc4(key, _PADDING)
    proof = _md5(_PADDING + file_id)
    for round_number in range(20):
        proof = _rc4(bytes(byte ^ round_number for byte in key), proof)
    return proof


def _hash(salt: bytes, *, is_hardened: bool) -> bytes:
    """Return the hash of the empty password with this salt (algorithm 2.B). `is_hardened` is for revision 6. Before it,
    the algorithm had only its first step."""
    key = hashlib.sha256(salt).digest()
    round_number = 0
    while is_hardened:
        encryptor = Cipher(algorithms.AES(key[:16]), modes.CBC(key[16:32])).encryptor()
        mixed = encryptor.update(key * 64)
        key = (hashlib.sha256, hashlib.sha384, hashlib.sha512)[sum(mixed[:16]) % 3](mixed).digest()
        round_number += 1
        is_hardened = round_number < 64 or mixed[-1] > round_number - 32
    return key[:32]


def _md5(content: bytes) -> bytes:
    return hashlib.md5(content, usedforsecurity=False).digest()


def _rc4(key: bytes, content: bytes) -> bytes:
    """Encrypt the content with RC4. This is implemented here, because libraries refuse keys of some lengths that occur
    in files."""
    state, j = list(range(256)), 0
    for i in range(256):
        j = (j + state[i] + key[i % len(key)]) % 256
        state[i], state[j] = state[j], state[i]
    stream, i, j = bytearray(), 0, 0
    for byte in content:
        i = (i + 1) % 256
        j = (j + state[i]) % 256
        state[i], state[j] = state[j], state[i]
        stream.append(byte ^ state[(state[i] + state[j]) % 256])
    return bytes(stream)


def _number(dictionary: bytes, name: bytes) -> int | None:
    found = re.search(rb"/%b\s+(-?[0-9]{1,12})\b" % name, dictionary)
    return int(found[1]) if found else None


def _string(dictionary: bytes, name: bytes) -> bytes:
    """Return the string that is the value of an entry in a PDF dictionary. It is written in hexadecimal or in
    parentheses (7.3.4). Return empty bytes if there is no such entry."""
    found = re.search(rb"/%b\s*(?:<([0-9A-Fa-f\s]*)>|\()" % name, dictionary)
    if found is None:
        return b""
    if found[1] is None:
        return b"".join(_literal(dictionary, found.end()))
    digits = b"".join(found[1].split())
    return bytes.fromhex((digits + b"0" * (len(digits) % 2)).decode())


def _literal(content: bytes, offset: int) -> Iterator[bytes]:
    """Yield the bytes of a string that is written in parentheses, from the position `offset` after the first one.
    Further pairs of parentheses belong to the string. A backslash escapes a single parenthesis, or begins a code."""
    depth = 1
    while offset < len(content):
        char = content[offset : offset + 1]
        offset += 1
        if char == b"\\":
            unescaped, offset = _escaped(content, offset)
            yield unescaped
            continue
        depth += (char == b"(") - (char == b")")
        if not depth:
            return
        yield char


def _escaped(content: bytes, offset: int) -> tuple[bytes, int]:
    end = offset
    while end < offset + 3 and content[end : end + 1] and content[end] in _OCTAL:
        end += 1
    if end > offset:
        return bytes([int(content[offset:end], 8) % 256]), end
    char = content[offset : offset + 1]
    if char in (b"\r", b"\n"):
        # a backslash at the end of a line continues the string in the next line
        return b"", offset + (2 if content[offset : offset + 2] == b"\r\n" else 1)
    return _ESCAPES.get(char, char), offset + 1
