from __future__ import annotations

import base64
import os
from unittest.mock import Mock

import pytest

from chassis.crypto.encryption import SM4GCM
from services.identity.core import encryption, password_hashing
from services.identity.core.encryption import Cipher, DecryptionError, InvalidEncryptionKey

KEY = base64.urlsafe_b64encode(os.urandom(32)).decode()


BY_EACH_ALGORITHM = pytest.mark.parametrize("key", [KEY, f"sm4:{KEY}"], ids=["aes", "sm4"])


@BY_EACH_ALGORITHM
def test_decryption_requires_the_same_purpose_and_associated_data(key):
    ciphertext = Cipher(key, "one").encrypt(b"secret", b"here")
    assert Cipher(key, "one").decrypt(ciphertext, b"here") == b"secret"
    for purpose, associated_data in (("two", b"here"), ("one", b"there"), ("one", None)):
        with pytest.raises(DecryptionError):
            Cipher(key, purpose).decrypt(ciphertext, associated_data)


def test_sm4_matches_the_rfc_test_vector():
    """The first example of RFC 8998, appendix A.1."""
    cipher = SM4GCM(bytes.fromhex("0123456789ABCDEFFEDCBA9876543210"))
    nonce, associated_data = (
        bytes.fromhex("00001234567800000000ABCD"),
        bytes.fromhex("FEEDFACEDEADBEEFFEEDFACEDEADBEEFABADDAD2"),
    )
    plain = bytes.fromhex("".join(f"{each * 8}" for each in ("AA", "BB", "CC", "DD", "EE", "FF", "EE", "AA")))
    assert cipher.encrypt(nonce, plain, associated_data).hex().upper() == (
        "17F399F08C67D5EE19D0DC9969C4BB7D5FD46FD3756489069157B282BB200735"
        "D82710CA5C22F0CCFA7CBF93D496AC15A56834CBCF98C397B4024A2691233B8D"
        "83DE3541E4C2B58177E065A9BF7B62EC"
    )


@pytest.mark.parametrize("new", [base64.urlsafe_b64encode(os.urandom(32)).decode(), f"sm4:{KEY}"], ids=["aes", "sm4"])
def test_during_key_rotation_each_process_decrypts_what_any_other_encrypted(new):
    before, after = Cipher(KEY, "one", new), Cipher(new, "one", KEY)
    assert before.decrypt(after.encrypt(b"x")) == after.decrypt(before.encrypt(b"x")) == b"x"
    assert Cipher(new, "one").decrypt(after.encrypt(b"x")) == b"x", "only the first key seals"
    with pytest.raises(DecryptionError):
        after.decrypt(Cipher(base64.urlsafe_b64encode(os.urandom(32)).decode(), "one").encrypt(b"x"))


@BY_EACH_ALGORITHM
def test_tampered_or_truncated_ciphertext_is_rejected(key):
    ciphertext = bytearray(Cipher(key, "one").encrypt(b"secret"))
    ciphertext[-1] ^= 1
    for broken in (bytes(ciphertext), bytes(ciphertext[:20]), b""):
        with pytest.raises(DecryptionError):
            Cipher(key, "one").decrypt(broken)


def test_padding_of_the_key_may_be_left_out():
    assert Cipher(KEY.rstrip("="), "one").decrypt(Cipher(KEY, "one").encrypt(b"x")) == b"x"


@pytest.mark.parametrize("key", ["", "c2hvcnQ", "not base64 at all", "\u00e9", "sm4:", "sm3:" + "A" * 43])
def test_a_key_of_another_size_is_refused(key):
    with pytest.raises(InvalidEncryptionKey):
        Cipher(key, "one")


def test_secrets_are_compared_by_hash():
    assert encryption.is_secret("a", encryption.hash_secret("a"))
    assert not encryption.is_secret("b", encryption.hash_secret("a"))
    assert len({encryption.new_secret() for _ in range(10)}) == 10


def test_a_password_is_verified():
    password_hash = password_hashing.hash_password("correct")
    assert password_hash.startswith("$argon2id$")
    assert password_hashing.verify_password(password_hash, "correct")
    assert not password_hashing.verify_password(password_hash, "wrong")
    assert not password_hashing.verify_password(None, "correct")


@pytest.mark.parametrize("around", [" {}", "{} ", "{}\n", "\t{}\u3000", "\u200b{}\ufeff", "\u202a{}\u00a0"])
@pytest.mark.slow
def test_whitespace_around_a_password_is_ignored(around):
    password = "blauer Regenschirm"
    pasted = around.format(password)
    assert password_hashing.verify_password(password_hashing.hash_password(password), pasted)
    # somebody who has pasted the password when setting it will type it later
    assert password_hashing.verify_password(password_hashing.hash_password(pasted), password)
    assert not password_hashing.verify_password(password_hashing.hash_password(password), password.replace(" ", ""))


def test_legacy_password_with_surrounding_whitespace_still_verifies():
    legacy_hash = password_hashing.hasher.hash(" blauer Regenschirm ")
    assert password_hashing.verify_password(legacy_hash, " blauer Regenschirm ")
    assert not password_hashing.verify_password(legacy_hash, "blauer Regenschirm")


def test_a_hash_costs_what_owasp_asks_for():
    """Only the integration tests use a cheaper hash."""
    assert password_hashing.hasher.memory_cost >= 19 * 1024
    assert password_hashing.hasher.time_cost >= 2


@pytest.mark.slow
def test_unknown_user_costs_as_many_hashes_as_a_known_one(monkeypatch):
    assert not password_hashing.needs_rehash(password_hashing.DUMMY_HASH)
    hasher = Mock(wraps=password_hashing.hasher)
    monkeypatch.setattr(password_hashing, "hasher", hasher)
    for password, hashes in (("wrong", 1), (" wrong", 2), (" ", 2)):
        for password_hash in (None, password_hashing.hash_password("another")):
            hasher.verify.reset_mock()
            assert not password_hashing.verify_password(password_hash, password)
            assert hasher.verify.call_count == hashes


def test_overlong_password_is_rejected_instead_of_truncated():
    long = "x" * 1024
    password_hash = password_hashing.hash_password(long)
    assert password_hashing.verify_password(password_hash, long)
    assert not password_hashing.verify_password(password_hash, long + "y")
