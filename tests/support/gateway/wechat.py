"""Builds signed WeChat callbacks."""

from __future__ import annotations

import hashlib
import time
from xml.etree import ElementTree

from gateway.api.callbacks.wechat_encryption import MessageCipher, sign

TOKEN = "city-token"
AES_KEY = "abcdefghijklmnopqrstuvwxyz0123456789ABCDEFG"
APP_ID = "wx0000000000000001"
SAFE_MODE = {"wechat_token": TOKEN, "wechat_aes_key": AES_KEY, "wechat_app_id": APP_ID}
CIPHER = MessageCipher(AES_KEY, APP_ID)


def signed(token=TOKEN, at=None, nonce="7"):
    timestamp = str(int(time.time()) if at is None else at)
    signature = hashlib.sha1("".join(sorted((token, timestamp, nonce))).encode()).hexdigest()  # noqa: S324
    return {"signature": signature, "timestamp": timestamp, "nonce": nonce}


def message(text, kind="text", **more):
    parts = {"ToUserName": "city", "FromUserName": "wang", "CreateTime": "1", "MsgType": kind, "Content": text} | more
    return "<xml>" + "".join(f"<{name}><![CDATA[{value}]]></{name}>" for name, value in parts.items()) + "</xml>"


def wrap(ciphertext):
    return f"<xml><ToUserName>city</ToUserName><Encrypt>{ciphertext}</Encrypt></xml>"


def post_message(gateway, xml, **signing):
    """Encrypt and post a message, as WeChat does in safe mode."""
    ciphertext = CIPHER.encrypt(xml.encode())
    query = signed(**signing)
    query["msg_signature"] = sign(TOKEN, query["timestamp"], query["nonce"], ciphertext)
    return gateway.post("/callbacks/wechat", params=query, content=wrap(ciphertext).encode())


def read(xml):
    return {part.tag: part.text for part in ElementTree.fromstring(xml)}  # noqa: S314


def reply_text(response):
    reply = read(CIPHER.decrypt(read(response.content)["Encrypt"]))
    assert (reply["ToUserName"], reply["FromUserName"], reply["MsgType"]) == ("wang", "city", "text")
    return reply["Content"]
