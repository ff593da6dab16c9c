from __future__ import annotations

import base64
import os
from unittest.mock import Mock

import pytest

from chassis.crypto.encryption import SM4GCM
from services.identity import encryption, password_hashing
from services.identity.encryption import Seal, SealedOtherwise, SealingKeyUnusable

KEY = base64.urlsafe_b64encode(os.urandom(32)).decode()


BY_EACH_ALGORITHM = pytest.mark.parametrize("key", [KEY, f"sm4:{KEY}"], ids=["aes", "sm4"])


@BY_EACH_ALGORITHM
def test_what_is_sealed_opens_for_its_purpose_and_its_place_only(key):
    sealed = Seal(key, "one").close(b"secret", b"here")
    assert Seal(key, "one").open(sealed, b"here") == b"secret"
    for purpose, place in (("two", b"here"), ("one", b"there"), ("one", None)):
        with pytest.raises(SealedOtherwise):
            Seal(key, purpose).open(sealed, place)


def test_sm4_gives_the_result_of_its_standard():
    """The first example of RFC 8998, appendix A.1."""
    cipher = SM4GCM(bytes.fromhex("0123456789ABCDEFFEDCBA9876543210"))
    nonce, place = bytes.fromhex("00001234567800000000ABCD"), bytes.fromhex("FEEDFACEDEADBEEFFEEDFACEDEADBEEFABADDAD2")
    plain = bytes.fromhex("".join(f"{each * 8}" for each in ("AA", "BB", "CC", "DD", "EE", "FF", "EE", "AA")))
    assert cipher.encrypt(nonce, plain, place).hex().upper() == (
        "17F399F08C67D5EE19D0DC9969C4BB7D5FD46FD3756489069157B282BB200735"
        "D82710CA5C22F0CCFA7CBF93D496AC15A56834CBCF98C397B4024A2691233B8D"
        "83DE3541E4C2B58177E065A9BF7B62EC"
    )


@pytest.mark.parametrize("new", [base64.urlsafe_b64encode(os.urandom(32)).decode(), f"sm4:{KEY}"], ids=["aes", "sm4"])
def test_while_the_key_changes_each_process_reads_what_any_other_wrote(new):
    before, after = Seal(KEY, "one", new), Seal(new, "one", KEY)
    assert before.open(after.close(b"x")) == after.open(before.close(b"x")) == b"x"
    assert Seal(new, "one").open(after.close(b"x")) == b"x", "only the first key seals"
    with pytest.raises(SealedOtherwise):
        after.open(Seal(base64.urlsafe_b64encode(os.urandom(32)).decode(), "one").close(b"x"))


@BY_EACH_ALGORITHM
def test_one_wrong_bit_is_noticed(key):
    sealed = bytearray(Seal(key, "one").close(b"secret"))
    sealed[-1] ^= 1
    for broken in (bytes(sealed), bytes(sealed[:20]), b""):
        with pytest.raises(SealedOtherwise):
            Seal(key, "one").open(broken)


def test_padding_of_the_key_may_be_left_out():
    assert Seal(KEY.rstrip("="), "one").open(Seal(KEY, "one").close(b"x")) == b"x"


@pytest.mark.parametrize("key", ["", "c2hvcnQ", "not base64 at all", "\u00e9", "sm4:", "sm3:" + "A" * 43])
def test_a_key_of_another_size_is_refused(key):
    with pytest.raises(SealingKeyUnusable):
        Seal(key, "one")


def test_secrets_are_compared_by_hash():
    assert encryption.is_secret("a", encryption.hash_secret("a"))
    assert not encryption.is_secret("b", encryption.hash_secret("a"))
    assert len({encryption.new_secret() for _ in range(10)}) == 10


def test_a_password_is_verified():
    password_hash = password_hashing.hash_password("correct")
    assert password_hash.startswith("$argon2id$")
    assert password_hashing.is_password(password_hash, "correct")
    assert not password_hashing.is_password(password_hash, "wrong")
    assert not password_hashing.is_password(None, "correct")


@pytest.mark.parametrize("around", [" {}", "{} ", "{}\n", "\t{}\u3000", "\u200b{}\ufeff", "\u202a{}\u00a0"])
@pytest.mark.slow
def test_a_blank_that_was_pasted_with_a_password_refuses_nobody(around):
    password = "blauer Regenschirm"
    pasted = around.format(password)
    assert password_hashing.is_password(password_hashing.hash_password(password), pasted)
    # somebody who has pasted the password when setting it will type it later
    assert password_hashing.is_password(password_hashing.hash_password(pasted), password)
    assert not password_hashing.is_password(password_hashing.hash_password(password), password.replace(" ", ""))


def test_a_former_password_with_blanks_around_it_is_good_as_it_was_typed():
    former = password_hashing.hasher.hash(" blauer Regenschirm ")
    assert password_hashing.is_password(former, " blauer Regenschirm ")
    assert not password_hashing.is_password(former, "blauer Regenschirm")


def test_a_hash_costs_what_owasp_asks_for():
    """Only the integration tests use a cheaper hash."""
    assert password_hashing.hasher.memory_cost >= 19 * 1024
    assert password_hashing.hasher.time_cost >= 2


def test_nobody_costs_what_somebody_costs(monkeypatch):
    assert not password_hashing.is_outdated(password_hashing.NOBODY)
    hasher = Mock(wraps=password_hashing.hasher)
    monkeypatch.setattr(password_hashing, "hasher", hasher)
    for said, hashes in (("wrong", 1), (" wrong", 2), (" ", 2)):
        for password_hash in (None, password_hashing.hash_password("another")):
            hasher.verify.reset_mock()
            assert not password_hashing.is_password(password_hash, said)
            assert hasher.verify.call_count == hashes


def test_a_very_long_password_is_no_password():
    long = "x" * 1024
    password_hash = password_hashing.hash_password(long)
    assert password_hashing.is_password(password_hash, long)
    assert not password_hashing.is_password(password_hash, long + "y")
