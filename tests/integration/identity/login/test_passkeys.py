"""Passkeys: the ways to sign in with one, and every kind of wrong passkey."""

import json
import secrets
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import cbor2
import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from sqlalchemy import text

from chassis.util import request_context
from onehall.contracts.errors import InvalidInput, NotFound, SessionEnded, SignInRefused, SignInTooOld, TooManyAttempts
from services.identity.authentication.auth_factors import enrolment, passkeys, store
from services.identity.authentication.auth_factors.domain import MAX_PASSKEYS
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core.rate_limits.domain import PASSKEY_IP
from services.identity.login import by_passkey, required_two_factor
from services.identity.login.browser_session import Browser
from services.identity.people.account_recovery import dispute_change
from tests.support.fakes.webauthn_authenticator import IS_COPIED, MAY_BE_COPIED, PRESENT, VERIFIED, Authenticator
from tests.support.identity.oauth_driver import claims_of, race
from tests.support.identity.sign_in_log import sign_ins_of
from tests.support.servers.processes import SLOW, wait_until

HOST, ORIGIN = "hall.example", "https://hall.example"
WAITS_FOR_ME = text("SELECT count(*) FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))")


class Owner:
    """A person who is signed in with a browser of their own, and has an authenticator for passkeys."""

    def __init__(self, driver, **fields):
        self.driver = replace(driver, session=None)
        self.account = self.driver.account = self.driver.register(**fields)
        self.driver.sign_in(self.account)
        self.key = Authenticator(HOST, ORIGIN)
        self.environment = "local"

    def as_call(self):
        return self.driver.as_call(base_url=ORIGIN, environment=self.environment)

    def in_transaction(self, command, *arguments):
        with self.as_call().transaction() as tx:
            return command(tx, *arguments)

    # Adding one

    def begin_adding(self):
        return self.in_transaction(passkeys.begin_registration, self.driver.session)

    def finish_adding(self, ceremony, credential, name="phone"):
        made = passkeys.NewPasskey(ceremony, credential, name)
        return passkeys.finish_registration(self.as_call(), self.driver.session, made)

    def add(self, key=None):
        begun = self.begin_adding()
        return self.finish_adding(begun["ceremony"], (key or self.key).create(begun["options"]))

    def remove(self, kind, which=None):
        self.in_transaction(enrolment.remove_factor, self.driver.session, kind, which)

    @property
    def stored_passkeys(self):
        with self.driver.database.transaction() as transaction:
            return store.list_passkeys(transaction, self.account.subject)

    # Signing in

    def begin(self, pending=None):
        return self.in_transaction(by_passkey.begin_sign_in, pending)

    def finish(self, ceremony, credential, pending=None):
        return by_passkey.finish_sign_in(self.as_call(), ceremony, credential, Browser("web"), pending=pending)

    def give_password(self):
        return self.driver.begin_sign_in(self.account)

    def sign_in(self, pending=None, **forged):
        begun = self.begin(pending)
        self.driver.session = self.finish(begun["ceremony"], self.key.get(begun["options"], **forged), pending)[
            "session"
        ]

    def amr(self):
        return claims_of(self.driver.tokens()["id_token"])["amr"]


@pytest.fixture
def owner(driver):
    owner = Owner(driver)
    owner.codes = owner.add()
    owner.sign_in()
    return owner


@pytest.fixture
def other(driver):
    other = Owner(driver)
    other.add()
    other.sign_in()
    return other


def refused(call, *arguments, **how):
    with pytest.raises(SignInRefused):
        call(*arguments, **how)


def test_a_passkey_alone_signs_in_with_two_factors(owner):
    assert len(owner.codes) == 10
    tokens = owner.driver.tokens()
    for token in (tokens["id_token"], tokens["access_token"]):
        assert claims_of(token)["amr"] == ["hwk", "user", "mfa"]
    assert claims_of(tokens["id_token"])["acr"] == "2"


def test_a_dispute_and_a_concurrent_passkey_sign_in_do_not_deadlock(owner, monkeypatch):
    """A sign-in with a passkey and the dispute lock the same rows, and neither waits for what the other one has."""
    notice = owner.in_transaction(notify_change, owner.account.subject, "new-device")
    begun, opening, own = owner.begin(), by_passkey.open_session, owner.driver.session
    disputes = []
    with ThreadPoolExecutor(1) as pool:

        def while_disputing(tx, *arguments, **named):
            disputes.append(pool.submit(owner.in_transaction, dispute_change.refuse_own, own, notice))
            wait_until("the answer waits", lambda: tx.session.execute(WAITS_FOR_ME).scalar_one())
            return opening(tx, *arguments, **named)

        monkeypatch.setattr(by_passkey, "open_session", while_disputing)
        owner.finish(begun["ceremony"], owner.key.get(begun["options"]))
        disputes[0].result(SLOW)
    assert owner.stored_passkeys == []


def test_a_synced_passkey_counts_as_a_software_key(driver):
    owner = Owner(driver)
    owner.key.flags |= MAY_BE_COPIED | IS_COPIED
    owner.add()
    owner.sign_in()
    assert owner.amr() == ["swk", "user", "mfa"]


def test_a_passkey_is_the_second_step_after_the_password(owner):
    owner.sign_in(owner.give_password())
    assert owner.amr() == ["pwd", "hwk", "user", "mfa"]


def test_registration_and_authentication_options(owner, other):
    options = json.loads(owner.begin_adding()["options"])
    assert (options["rp"]["id"], options["attestation"]) == (HOST, "none")
    chosen = options["authenticatorSelection"]
    assert (chosen["residentKey"], chosen["userVerification"]) == ("required", "required")
    assert [each["id"] for each in options["excludeCredentials"]] == [owner.stored_passkeys[0].id]
    of_anybody = json.loads(owner.begin()["options"])
    assert (of_anybody["rpId"], of_anybody["userVerification"]) == (HOST, "required")
    assert of_anybody.get("allowCredentials", []) == [], "strangers are not told which accounts have passkeys"
    of_owner = json.loads(owner.begin(owner.give_password())["options"])
    assert [each["id"] for each in of_owner["allowCredentials"]] == [owner.stored_passkeys[0].id]


# Invalid assertions

FORGERIES = {
    "another site's page": {"origin": "https://hall.example.evil.example"},
    "our page over http": {"origin": "http://hall.example"},
    "another port": {"origin": "https://hall.example:8443"},
    "a key for another site": {"rp_id": "evil.example"},
    "a key for a parent of the host": {"rp_id": "example"},
    "nobody has unlocked it": {"flags": PRESENT},
    "nobody was there": {"flags": VERIFIED},
    "another challenge": {"challenge": "bm90LXRoZS1jaGFsbGVuZ2U"},
    "no challenge": {"challenge": ""},
    "made for a registration": {"type": "webauthn.create"},
    "another key": {"key": ec.generate_private_key(ec.SECP256R1())},
    "another person": {"user": b"somebody-else"},
}


@pytest.mark.attack("a passkey is used without being unlocked")
@pytest.mark.attack("another site, port or host, or a page over http, asks for a passkey")
@pytest.mark.slow
@pytest.mark.parametrize("forged", FORGERIES.values(), ids=FORGERIES)
@pytest.mark.parametrize("is_second", [False, True], ids=["alone", "after the password"])
def test_an_invalid_assertion_is_refused(owner, forged, is_second):
    pending = owner.give_password() if is_second else None
    before = owner.stored_passkeys
    refused(owner.sign_in, pending, **forged)
    assert owner.stored_passkeys == before
    owner.sign_in(pending)


def test_the_user_handle_is_required_unless_the_password_came_first(owner):
    refused(owner.sign_in, user=None)
    owner.sign_in(owner.give_password(), user=None)


@pytest.mark.parametrize("credential", ["", "{", "[]", "null", "1", '{"id": 1}', "[" * 100_000, "x" * 30_000])
def test_a_malformed_credential_is_refused(owner, credential):
    refused(owner.finish, owner.begin()["ceremony"], credential)
    with pytest.raises(InvalidInput):
        owner.finish_adding(owner.begin_adding()["ceremony"], credential)


SHARED = [cbor2.CBORTag(28, [1, 2, 3, 4]), cbor2.CBORTag(29, 0)]
"""A list, and a reference to it. Encoded again without the reference, it has the same length."""
TAGGED = {"a shared reference": SHARED, "another tag": cbor2.CBORTag(2, b"\x01" * 9)}


@pytest.mark.parametrize("tagged", TAGGED.values(), ids=TAGGED)
def test_cbor_with_tags_is_refused_wherever_it_stands(owner, tagged):
    extensions = cbor2.dumps({"x": tagged})
    for forged in ({"attestation": {"x": tagged}}, {"public": {9: tagged}}, {"extensions": extensions}):
        begun = owner.begin_adding()
        with pytest.raises(InvalidInput):
            owner.finish_adding(begun["ceremony"], Authenticator(HOST, ORIGIN).create(begun["options"], **forged))
    refused(owner.sign_in, extensions=extensions)


def test_a_passkey_with_plain_extensions_is_accepted(owner):
    extensions = cbor2.dumps({"credProtect": 2})
    owner.key = Authenticator(HOST, ORIGIN)
    begun = owner.begin_adding()
    owner.finish_adding(begun["ceremony"], owner.key.create(begun["options"], extensions=extensions))
    owner.sign_in(extensions=extensions)
    assert len(owner.stored_passkeys) == 2


@pytest.mark.attack("a passkey's response is replayed, guessed, late, or for another account")
def test_an_assertion_cannot_be_replayed(owner):
    begun = owner.begin()
    given = owner.key.get(begun["options"])
    assert owner.finish(begun["ceremony"], given)["session"]
    refused(owner.finish, begun["ceremony"], given)
    refused(owner.finish, owner.begin()["ceremony"], given)


@pytest.mark.attack("a passkey's response is replayed, guessed, late, or for another account")
def test_an_invalid_assertion_consumes_the_challenge(owner):
    begun = owner.begin()
    refused(owner.finish, begun["ceremony"], owner.key.get(begun["options"], flags=PRESENT))
    refused(owner.finish, begun["ceremony"], owner.key.get(begun["options"]))


@pytest.mark.attack("a passkey's response is replayed, guessed, late, or for another account")
def test_of_two_at_once_with_one_challenge_one_is_let_in(owner):
    begun = owner.begin()
    given = owner.key.get(begun["options"])

    def attempt():
        try:
            return owner.finish(begun["ceremony"], given)["session"]
        except SignInRefused:
            return None

    assert sum(session is not None for session in race(attempt, attempt)) == 1


@pytest.mark.attack("a passkey's response is replayed, guessed, late, or for another account")
def test_a_challenge_is_good_for_five_minutes(owner):
    begun = owner.begin()
    owner.driver.after(minutes=5)
    refused(owner.finish, begun["ceremony"], owner.key.get(begun["options"]))


@pytest.mark.attack("a passkey was copied")
@pytest.mark.parametrize("count", [0, 1, 2])
def test_a_counter_that_does_not_rise_is_a_copied_key(owner, count):
    owner.sign_in()
    refused(owner.sign_in, count=count)
    assert owner.stored_passkeys[0].sign_count == 2
    owner.sign_in(count=9)


def notified_changes(owner):
    statement = text("SELECT change FROM security_notices WHERE subject = :s ORDER BY told_at")
    with owner.driver.database.transaction() as session:
        return list(session.execute(statement, {"s": owner.account.subject}).scalars())


def test_the_owner_of_a_cloned_key_is_notified_once_a_day(owner):
    owner.sign_in()
    for _ in range(2):
        refused(owner.sign_in, count=1)
    assert notified_changes(owner).count("passkey-copied") == 1
    owner.driver.after(days=1)
    refused(owner.sign_in, count=1)
    assert notified_changes(owner).count("passkey-copied") == 2


def test_a_forged_assertion_triggers_no_clone_notification(owner, other):
    owner.sign_in()
    begun = owner.begin()
    forged = json.loads(other.key.get(begun["options"], count=1)) | {
        "id": owner.stored_passkeys[0].id,
        "rawId": owner.stored_passkeys[0].id,
    }
    refused(owner.finish, begun["ceremony"], json.dumps(forged))
    assert "passkey-copied" not in notified_changes(owner)


def test_a_key_without_a_signature_counter_is_accepted(driver):
    owner = Owner(driver)
    owner.add()
    owner.sign_in(count=0)
    owner.sign_in(count=0)


@pytest.mark.attack("a passkey's response is replayed, guessed, late, or for another account")
def test_a_key_of_somebody_else_is_no_second_step(owner, other):
    pending = owner.give_password()
    begun = owner.begin(pending)
    for handle in (other.key.user, None):
        refused(owner.finish, begun["ceremony"], other.key.get(begun["options"], user=handle), pending)
        begun = owner.begin(pending)
    # another person's passkey does not open this sign-in either
    alone = other.begin()
    refused(owner.finish, alone["ceremony"], other.key.get(alone["options"]), pending)


@pytest.mark.attack("a passkey's response is replayed, guessed, late, or for another account")
def test_a_challenge_of_one_account_is_none_of_another(owner, other):
    mine, theirs = owner.give_password(), other.give_password()
    begun = other.begin(theirs)
    refused(owner.finish, begun["ceremony"], owner.key.get(begun["options"]), mine)
    begun = owner.begin(mine)
    refused(owner.finish, begun["ceremony"], owner.key.get(begun["options"]))
    refused(owner.finish, begun["ceremony"], owner.key.get(begun["options"]), mine)


def test_a_key_that_was_removed_lets_nobody_in(owner):
    owner.remove("passkey", owner.stored_passkeys[0].id)
    assert not owner.stored_passkeys
    refused(owner.sign_in)


def test_challenges_are_rate_limited_per_ip(owner):
    token = request_context.client_ip.set(f"2001:db8:{secrets.randbelow(60_000):x}::1")
    try:
        for _ in range(PASSKEY_IP.burst):
            owner.begin()
        with pytest.raises(TooManyAttempts):
            owner.begin()
    finally:
        request_context.client_ip.reset(token)


# Adding one


@pytest.mark.attack("a passkey is used without being unlocked")
@pytest.mark.attack("another site, port or host, or a page over http, asks for a passkey")
@pytest.mark.parametrize(
    "forged",
    [{"origin": "https://evil.example"}, {"rp_id": "evil.example"}, {"flags": PRESENT}, {"challenge": "bm9uZQ"}],
    ids=["another site's page", "for another site", "nobody has unlocked it", "another challenge"],
)
def test_a_key_that_was_not_made_here_is_not_added(owner, forged):
    begun = owner.begin_adding()
    with pytest.raises(InvalidInput):
        owner.finish_adding(begun["ceremony"], Authenticator(HOST, ORIGIN).create(begun["options"], **forged))
    assert len(owner.stored_passkeys) == 1


def test_a_challenge_adds_one_key_for_the_one_who_asked(owner, other):
    begun = owner.begin_adding()
    new = Authenticator(HOST, ORIGIN)
    with pytest.raises(InvalidInput):
        other.finish_adding(begun["ceremony"], new.create(begun["options"]))
    begun = owner.begin_adding()
    owner.finish_adding(begun["ceremony"], new.create(begun["options"]))
    with pytest.raises(InvalidInput):
        owner.finish_adding(begun["ceremony"], Authenticator(HOST, ORIGIN).create(begun["options"]))
    assert (len(owner.stored_passkeys), len(other.stored_passkeys)) == (2, 1)


def test_a_challenge_for_signing_in_adds_no_key(owner):
    begun, options = owner.begin(), json.loads(owner.begin_adding()["options"])
    options["challenge"] = json.loads(begun["options"])["challenge"]
    with pytest.raises(InvalidInput):
        owner.finish_adding(begun["ceremony"], Authenticator(HOST, ORIGIN).create(json.dumps(options)))


@pytest.mark.attack("a passkey's response is replayed, guessed, late, or for another account")
def test_a_key_stays_its_owners(owner, other):
    other.key.id = owner.key.id
    with pytest.raises(InvalidInput):
        other.add()
    owner.sign_in()


def test_passkeys_are_limited_per_account(owner):
    for _ in range(MAX_PASSKEYS - 1):
        assert owner.add(Authenticator(HOST, ORIGIN)) == [], "recovery codes are made once"
        owner.sign_in()
    with pytest.raises(InvalidInput):
        owner.begin_adding()


@pytest.mark.attack("an open browser or a stolen token is used to change the factors")
def test_adding_and_removing_a_passkey_needs_a_recent_two_factor_sign_in(driver):
    owner = Owner(driver)
    owner.add()
    for use in (owner.begin_adding, lambda: owner.remove("passkey", owner.stored_passkeys[0].id)):
        with pytest.raises(SignInTooOld):
            use()
    owner.sign_in()
    begun = owner.begin_adding()
    owner.driver.after(minutes=16)
    # the sign-in may also become too old between the challenge and the response
    with pytest.raises(SignInTooOld):
        owner.add()
    with pytest.raises(SignInTooOld):
        owner.finish_adding(begun["ceremony"], Authenticator(HOST, ORIGIN).create(begun["options"]))


def test_nobody_removes_another_persons_passkey(owner, other):
    with pytest.raises(NotFound):
        owner.remove("passkey", other.stored_passkeys[0].id)
    assert other.stored_passkeys


def test_passkeys_need_a_base_url_with_a_host_name(signed_in):
    d = signed_in
    with pytest.raises(InvalidInput), d.database.transaction() as transaction:
        passkeys.begin_registration(d.tx(transaction), d.session)
    assert passkeys.relying_party("http://localhost:8000") == passkeys.RelyingParty(
        "localhost", "http://localhost:8000"
    )
    assert passkeys.relying_party("http://[::1]:8000") is None


# Staff


@pytest.fixture
def newcomer(driver):
    """An officer who signs in for the first time on a production platform. They have no second factor yet, and need
    one."""
    officer = Owner(driver, roles=("officer",), department="civil-affairs")
    officer.environment = "production"
    officer.pending = driver.begin_sign_in(officer.account, "production")
    return officer


def finish_required(newcomer, begun, credential):
    made = passkeys.NewPasskey(begun["ceremony"], credential, "key")
    return required_two_factor.finish_required_passkey(newcomer.as_call(), newcomer.pending, made, Browser("web"))


def test_staff_set_up_a_passkey_before_they_get_a_session(newcomer):
    begun = newcomer.in_transaction(required_two_factor.begin_required_passkey, newcomer.pending)
    opened = finish_required(newcomer, begun, newcomer.key.create(begun["options"]))
    assert len(opened["recovery_codes"]) == 10
    newcomer.driver.session = opened["session"]
    assert {"mfa", "pwd"} <= set(newcomer.amr())
    with pytest.raises(SessionEnded):
        newcomer.in_transaction(required_two_factor.begin_required_passkey, newcomer.pending)


@pytest.mark.parametrize("how", ["garbage", "another's ceremony", "a ceremony to sign in"])
def test_an_invalid_enrolment_gives_no_session(newcomer, other, how):
    begun = newcomer.in_transaction(required_two_factor.begin_required_passkey, newcomer.pending)
    credential = newcomer.key.create(begun["options"])
    if how == "another's ceremony":
        begun = other.begin_adding()
        credential = newcomer.key.create(begun["options"])
    if how == "a ceremony to sign in":
        begun = newcomer.begin()
    with pytest.raises(InvalidInput):
        finish_required(newcomer, begun, "{}" if how == "garbage" else credential)
    assert newcomer.stored_passkeys == []


def test_enrolling_a_passkey_cannot_bypass_an_existing_second_factor(owner):
    owner.pending = owner.give_password()
    with pytest.raises(SessionEnded):
        owner.in_transaction(required_two_factor.begin_required_passkey, owner.pending)


@pytest.mark.attack("staff remove their last factor, also by two removals at once")
def test_staff_keep_one_second_factor(driver):
    officer = Owner(driver, roles=("officer",), department="civil-affairs")
    officer.add()
    officer.sign_in()
    officer.environment = "production"
    [only] = officer.stored_passkeys
    with pytest.raises(InvalidInput) as error:
        officer.remove("passkey", only.id)
    assert error.value.faults[0]["rule"] == "lastFactor"
    assert officer.stored_passkeys
    officer.add(Authenticator(HOST, ORIGIN))
    officer.sign_in()
    officer.remove("passkey", only.id)
    assert len(officer.stored_passkeys) == 1


@pytest.mark.attack("staff remove their last factor, also by two removals at once")
def test_of_two_removals_at_once_one_leaves_the_last_factor(driver):
    officer = Owner(driver, roles=("officer",), department="civil-affairs")
    officer.add()
    officer.sign_in()
    officer.add(Authenticator(HOST, ORIGIN))
    officer.environment = "production"

    def attempt(which):
        try:
            officer.remove("passkey", which)
        except InvalidInput:
            return False
        return True

    removed = race(*(lambda which=row.id: attempt(which) for row in officer.stored_passkeys))
    assert sorted(removed) == [False, True]
    assert len(officer.stored_passkeys) == 1


def test_the_audit_log_has_each_use_of_a_staff_passkey(driver):
    owner = Owner(driver, roles=("clerk",))
    owner.add()
    for pending in (None, owner.give_password()):
        for_another_challenge = owner.key.get(owner.begin(pending)["options"])
        with pytest.raises(SignInRefused):
            owner.finish(owner.begin(pending)["ceremony"], for_another_challenge, pending)
        owner.sign_in(pending)
    assert sign_ins_of(driver, owner.account) == {
        "sign-in method=password": 1,
        "sign-in method=passkey": 1,
        "sign-in method=password,passkey": 1,
        "sign-in-failed method=passkey": 2,
    }
