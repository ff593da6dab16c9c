"""The signature of WeChat's callbacks, and the encryption of its safe mode (安全模式).

The format is at https://developers.weixin.qq.com/doc/service/guide/dev/push/encryption. `wechatpy` implements it, too,
but its last release is of 2021, so only the tests use it.
"""

from __future__ import annotations

import base64
import hashlib
import secrets
from typing import Final

from cryptography.hazmat.primitives import padding
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

_PADDING: Final = padding.PKCS7(256)
"""WeChat pads to 32 bytes, although a block of AES has 16."""

_RANDOM_BYTES: Final = 16
_HEADER_BYTES: Final = _RANDOM_BYTES + 4
"""The random bytes are followed by the length of the message."""

_WRONG_KEY: Final = "ONEHALL_WECHAT_AES_KEY is not the account's EncodingAESKey"


class UnreadableMessage(Exception):
    """The message was encrypted with another key, or for another account. The text says what to check."""


def sign(*parts: str) -> str:
    return hashlib.sha1("".join(sorted(parts)).encode()).hexdigest()  # noqa: S324 WeChat's own way


class MessageCipher:
    """The encryption is not authenticated, so verify a ciphertext's signature before you decrypt it."""

    def __init__(self, aes_key: str, app_id: str) -> None:
        key = base64.b64decode(aes_key + "=")
        self._cipher = Cipher(algorithms.AES(key), modes.CBC(key[:16]))
        self._app_id = app_id.encode()

    def encrypt(self, message: bytes) -> str:
        content = secrets.token_bytes(_RANDOM_BYTES) + len(message).to_bytes(4, "big") + message + self._app_id
        padder = _PADDING.padder()
        padded = padder.update(content) + padder.finalize()
        encryptor = self._cipher.encryptor()
        return base64.b64encode(encryptor.update(padded) + encryptor.finalize()).decode()

    def decrypt(self, ciphertext: str) -> bytes:
        decryptor = self._cipher.decryptor()
        unpadder = _PADDING.unpadder()
        try:
            padded = decryptor.update(base64.b64decode(ciphertext)) + decryptor.finalize()
            content = unpadder.update(padded) + unpadder.finalize()
        except ValueError as error:
            raise UnreadableMessage(_WRONG_KEY) from error
        end = _HEADER_BYTES + int.from_bytes(content[_RANDOM_BYTES:_HEADER_BYTES], "big")
        if end > len(content):
            raise UnreadableMessage(_WRONG_KEY)
        if content[end:] != self._app_id:
            raise UnreadableMessage("ONEHALL_WECHAT_APP_ID is not the account's AppID")
        return content[_HEADER_BYTES:end]
