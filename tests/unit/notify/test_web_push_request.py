"""Web push messages to a browser: encrypted for it, and within the limits of push services."""

from __future__ import annotations

import json

import pytest
from cryptography.hazmat.primitives.asymmetric import ec

from services.notify.channels.web_push_request import MAX_BYTES, Signer, content_of, public_key_of
from services.notify.rendering import Text
from tests.support.fakes.push_service import Browser, decoded, new_browser

# RFC 8291, section 5 and appendix A
PLAINTEXT = b"When I grow up, I want to be a watermelon"
BODY = (
    "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl"
    "7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN"
)
RECEIVER, AUTH = "q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94", "BTBZMqHH6r4Tts7J_aSIgg"
KEY = "yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw"
PUBLIC_KEY = "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8"


@pytest.fixture(scope="module")
def signer() -> Signer:
    return Signer(KEY, "mailto:operators@hall.example")


def test_fake_browser_decrypts_the_example_of_the_rfc() -> None:
    key = ec.derive_private_key(int.from_bytes(decoded(RECEIVER), "big"), ec.SECP256R1())
    assert Browser("", key, decoded(AUTH)).decrypt(decoded(BODY)) == PLAINTEXT


def test_payload_is_encrypted_for_the_browser(signer: Signer) -> None:
    browser, text = new_browser("https://push.example/a"), Text("Approved", "https://hall.example/cases/OH-1")
    body = signer.request(browser.subscription, text).body
    assert json.loads(browser.decrypt(body)) == {"title": "Approved", "link": "https://hall.example/cases/OH-1"}
    assert b"OH-1" not in body


def test_a_subject_that_is_too_long_is_shortened(signer: Signer) -> None:
    content = content_of(Text("您的申请" * 1_000, "https://hall.example/cases/OH-1"))
    assert 2_000 < len(content) <= MAX_BYTES
    assert json.loads(content)["title"].startswith("您的申请")
    browser = new_browser("https://push.example/a")
    body, _ = signer.encrypt(browser.subscription, b"x" * MAX_BYTES)
    assert len(body) == 4_096


def test_topic_is_stable_per_browser_and_page_and_reveals_nothing(signer: Signer) -> None:
    link = "https://hall.example/cases/OH-1"
    topic = signer.topic("https://push.example/a", link)
    assert topic == signer.topic("https://push.example/a", link)
    assert len({topic, signer.topic("https://push.example/b", link), signer.topic("https://push.example/a", "/")}) == 3
    assert len(topic) == 32
    assert "OH" not in topic


def test_the_public_key_belongs_to_the_private_one() -> None:
    assert public_key_of(KEY) == PUBLIC_KEY
