"""WeChat's safe mode. The long test plays WeChat with `wechatpy`, because the others use our own cipher."""

from __future__ import annotations

import base64

import pytest

from gateway.api.callbacks.wechat_encryption import MessageCipher, sign
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.gateway.wechat import (
    AES_KEY,
    APP_ID,
    CIPHER,
    SAFE_MODE,
    TOKEN,
    message,
    read,
    reply_text,
    signed,
    wrap,
)

LINK = "/account/wechat/"


def encrypt(text, cipher=CIPHER):
    return cipher.encrypt(message(text).encode())


def post(body, signed_ciphertext):
    query = signed()
    query["msg_signature"] = sign(TOKEN, query["timestamp"], query["nonce"], signed_ciphertext)
    return make_gateway_client(FakeRpc(), **SAFE_MODE).post("/callbacks/wechat", params=query, content=body.encode())


def test_only_the_ciphertext_is_read_and_the_reply_is_encrypted():
    ciphertext = encrypt("绑定")
    for body in (wrap(ciphertext), message("5", FromUserName="other", Encrypt=ciphertext)):
        response = post(body, ciphertext)
        assert read(response.content).keys() == {"Encrypt", "MsgSignature", "TimeStamp", "Nonce"}
        assert LINK in reply_text(response)


def test_a_plain_message_is_refused_and_the_log_says_why(caplog):
    assert post(message("绑定"), "").status_code == 403
    assert "select the account's safe mode" in caplog.text


def test_the_signature_of_another_message_is_refused():
    assert post(wrap(encrypt("绑定")), encrypt("你好")).status_code == 403


@pytest.mark.parametrize(
    ("ciphertext", "setting"),
    [
        (encrypt("绑定", MessageCipher(AES_KEY, "wx2")), "APP_ID"),
        (encrypt("绑定", MessageCipher("x" * 43, APP_ID)), "AES_KEY"),
        ("not base64", "AES_KEY"),
        ("密文", "AES_KEY"),
    ],
    ids=range(4),
)
def test_an_unreadable_message_is_refused_and_the_log_names_the_setting(ciphertext, setting, caplog):
    assert post(wrap(ciphertext), ciphertext).status_code == 400
    assert f"ONEHALL_WECHAT_{setting} is not" in caplog.text


@pytest.mark.parametrize(
    ("wrong", "error"),
    [
        ({"wechat_aes_key": ""}, "TOKEN needs ONEHALL_WECHAT_AES_KEY"),
        ({"wechat_aes_key": "short"}, "43"),
        ({"wechat_app_id": ""}, "APP_ID"),
    ],
)
def test_the_gateway_does_not_start_without_a_usable_key(wrong, error):
    with pytest.raises(ValueError, match=error):
        make_gateway_client(FakeRpc(), **SAFE_MODE | wrong)


@pytest.mark.long
def test_wechatpy_and_we_read_each_other_at_every_length_of_padding():
    wechatpy = pytest.importorskip("wechatpy.crypto", reason="`make setup-long` installs wechatpy")
    theirs = wechatpy.WeChatCrypto(TOKEN, AES_KEY, APP_ID)
    gateway = make_gateway_client(FakeRpc(), **SAFE_MODE)
    for length in range(1, 34):
        sender = "o" * length
        query = signed()
        body = theirs.encrypt_message(message("绑定", FromUserName=sender), query["nonce"], query["timestamp"])
        query["msg_signature"] = read(body)["MsgSignature"]
        response = gateway.post("/callbacks/wechat", params=query, content=body.encode())
        outer = read(response.content)
        reply = read(theirs.decrypt_message(response.text, outer["MsgSignature"], outer["TimeStamp"], outer["Nonce"]))
        assert reply["ToUserName"] == sender
        assert LINK in reply["Content"]
        # `wechatpy` would also accept padding to 16 bytes
        assert len(base64.b64decode(outer["Encrypt"])) % 32 == 0
