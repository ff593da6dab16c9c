"""A value that is encrypted for one request cannot be decrypted for another one, even if somebody copies it there."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st
from joserfc import jwe
from joserfc.jwk import ECKey

from chassis.crypto.encryption import SealedOtherwise
from departments.answers import sealed
from services.cases.evidence.answer_keys import AnswerKeys

OLD, NEW = "A" * 43, "B" * 43
SAID = {"result": "provided", "fields": {"full_name": "刘建国"}}
KEYS = AnswerKeys(OLD)


@pytest.mark.attack("an answer is read in the broker, or sent again for another request")
def test_it_opens_for_its_own_request_alone():
    letter = sealed(SAID, KEYS.public_key("one"))
    assert KEYS.open("one", letter) == SAID
    with pytest.raises(SealedOtherwise):
        KEYS.open("another", letter)


def test_while_the_key_changes_both_open_and_the_present_one_is_given():
    letter = sealed(SAID, KEYS.public_key("one"))
    changing = AnswerKeys(NEW, OLD)
    assert changing.open("one", letter) == SAID
    assert changing.public_key("one") == AnswerKeys(NEW).public_key("one")
    with pytest.raises(SealedOtherwise):
        AnswerKeys(NEW).open("one", letter)


def test_the_key_that_is_given_is_the_public_half():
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
def test_what_is_sealed_otherwise_or_holds_no_answer_does_not_open(header, content):
    key = ECKey.import_key(KEYS.public_key("one"))
    letter = jwe.encrypt_compact(header, content, key, algorithms=["ECDH-ES", "A128GCM", "A256GCM", "DEF"])
    with pytest.raises(SealedOtherwise):
        KEYS.open("one", letter)


@given(st.text(max_size=200) | st.builds(".".join, st.lists(st.text("eyJ0.-_A", max_size=20), min_size=5, max_size=5)))
def test_anything_else_does_not_open_either(text):
    with pytest.raises(SealedOtherwise):
        KEYS.open("one", text)
