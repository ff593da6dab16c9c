"""A value that is encrypted for one request cannot be decrypted for another one, even if somebody copies it there."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st
from joserfc import jwe
from joserfc.jwk import ECKey

from chassis.crypto.encryption import DecryptionError
from onehall.departments.answers import sealed
from services.cases.documents.evidence.bus_encryption_keys import AnswerKeys

OLD, NEW = "A" * 43, "B" * 43
PAYLOAD = {"result": "provided", "fields": {"full_name": "刘建国"}}
KEYS = AnswerKeys(OLD)


@pytest.mark.attack("a source's response is read in the broker, or replayed for another request")
def test_answer_decrypts_only_for_its_own_request():
    ciphertext = sealed(PAYLOAD, KEYS.public_key("one"))
    assert KEYS.open("one", ciphertext) == PAYLOAD
    with pytest.raises(DecryptionError):
        KEYS.open("another", ciphertext)


def test_during_key_rotation_old_key_still_decrypts_and_new_key_is_published():
    ciphertext = sealed(PAYLOAD, KEYS.public_key("one"))
    changing = AnswerKeys(NEW, OLD)
    assert changing.open("one", ciphertext) == PAYLOAD
    assert changing.public_key("one") == AnswerKeys(NEW).public_key("one")
    with pytest.raises(DecryptionError):
        AnswerKeys(NEW).open("one", ciphertext)


def test_published_key_has_no_private_part():
    key = KEYS.public_key("one")
    assert (key["kty"], key["crv"], key["use"], key["alg"]) == ("EC", "P-256", "enc", "ECDH-ES")
    assert "d" not in key


@pytest.mark.parametrize(
    ("header", "content"),
    [
        ({"alg": "ECDH-ES", "enc": "A256GCM", "zip": "DEF"}, json.dumps({"x": "0" * 200_000})),
        ({"alg": "ECDH-ES", "enc": "A128GCM"}, "{}"),
        ({"alg": "ECDH-ES", "enc": "A256GCM"}, "no JSON"),
        ({"alg": "ECDH-ES", "enc": "A256GCM"}, "[]"),
        ({"alg": "ECDH-ES", "enc": "A256GCM"}, "[" * 40_000),
    ],
    ids=["packed", "another algorithm", "no JSON", "no object", "deep"],
)
def test_jwe_with_unsupported_header_or_invalid_payload_is_rejected(header, content):
    key = ECKey.import_key(KEYS.public_key("one"))
    ciphertext = jwe.encrypt_compact(header, content, key, algorithms=["ECDH-ES", "A128GCM", "A256GCM", "DEF"])
    with pytest.raises(DecryptionError):
        KEYS.open("one", ciphertext)


@given(st.text(max_size=200) | st.builds(".".join, st.lists(st.text("eyJ0.-_A", max_size=20), min_size=5, max_size=5)))
def test_arbitrary_text_fails_to_decrypt(text):
    with pytest.raises(DecryptionError):
        KEYS.open("one", text)
