"""When a session ends, clients are notified (OpenID Connect Back-Channel Logout 1.0): what the logout token contains,
and how often it is retried."""

from __future__ import annotations

import asyncio
from datetime import UTC, datetime, timedelta
from urllib.parse import parse_qsl

import pytest
from joserfc import jwt
from joserfc.jwk import KeySet
from sqlalchemy import select

from chassis.webhooks.retry_policy import DELAYS, Result
from chassis.webhooks.sender import Sender
from chassis.webhooks.ssrf_guard import Resolver
from services.identity import commands
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.tables import logout_notices
from services.identity.core.tables import browser_sessions
from services.identity.notices.commands import LEASE, MAX_PER_CLIENT
from services.identity.notices.logout_sender import NoticeSender
from services.identity.oauth.logout_token import EVENT
from tests.support.fakes.trace_collector import collecting
from tests.support.identity.oauth_driver import BASE, COOKIE_KEY, claims_of, header_of, race
from tests.support.servers.processes import SLOW, Failpoint, kill, running, wait_until

URI = "https://rp.example/logout?x=y"


class Recorder:
    """Takes the place of all clients that get notices. It records the notices, and returns the responses that a test
    has set."""

    def __init__(self, **responses):
        self.responses = responses
        self.messages = []

    async def send(self, message):
        message.endpoint()
        self.messages.append(message)
        response = self.responses.get(message.owner, 200)
        if isinstance(response, Result):
            return response
        return Result(datetime.now(UTC), 1, response)

    def of(self, client):
        return [message for message in self.messages if message.owner == client]


@pytest.fixture
def driver(signed_in):
    yield signed_in
    with signed_in.database.transaction() as transaction:
        transaction.execute(logout_notices.delete())


def add_notified_client(driver, **fields):
    """Add a client that gets a notice when a session ends, and sign the person in to it. Return the client and the
    tokens."""
    client = driver.add_client(backchannel_logout_uri=URI, **fields)
    return client, driver.tokens(client.id)


def sign_out(driver):
    with driver.database.transaction() as transaction:
        sessions.sign_out(driver.tx(transaction), driver.session)


def send(driver, sender, now=None):
    notices = NoticeSender(driver.database, driver.issuer, sender, lambda: now or driver.now)
    return asyncio.run(notices.send_due())


def waiting(driver, client):
    with driver.database.transaction() as transaction:
        found = select(logout_notices).where(logout_notices.c.client_id == client)
        return transaction.execute(found).all()


# The logout token


@pytest.mark.parametrize("fields", [{}, {"id_token_alg": "ES256"}, {"subject_type": "pairwise"}])
def test_a_logout_token_names_the_subject_and_the_session(driver, fields):
    client, tokens = add_notified_client(driver, **fields)
    sign_out(driver)
    sender = Recorder()
    send(driver, sender)
    (message,) = sender.of(client.id)
    ((name, token),) = parse_qsl(message.body)
    assert (message.uri, name) == (URI, "logout_token")
    assert dict(message.headers(driver.now))["content-type"] == "application/x-www-form-urlencoded"
    head, claims, identified = header_of(token), claims_of(token), claims_of(tokens["id_token"])
    assert (head["typ"], head["alg"]) == ("logout+jwt", client.id_token_alg)
    assert (claims["iss"], claims["aud"], claims["events"]) == (BASE, client.id, {EVENT: {}})
    # the client's own names for the person and the session, as in its ID token
    assert (claims["sub"], claims["sid"]) == (identified["sub"], identified["sid"])
    assert "nonce" not in claims
    assert claims["iat"] == int(driver.now.timestamp())
    assert 0 < claims["exp"] - claims["iat"] <= 120
    with driver.database.transaction() as transaction:
        keys = KeySet.import_key_set({"keys": [dict(key) for key in driver.issuer(transaction).keys.public]})
    assert jwt.decode(token, keys, [client.id_token_alg]).claims == claims
    assert waiting(driver, client.id) == []


@pytest.mark.attack("a logout token is used as another token")
def test_a_logout_token_is_no_access_token_or_id_token_hint(driver):
    """Nobody can use the notice to a client as an access token or an ID token (RFC 8725, section 3.11)."""
    client, _ = add_notified_client(driver)
    sign_out(driver)
    sender = Recorder()
    send(driver, sender)
    token = sender.of(client.id)[0].token
    assert driver.userinfo(token).status == 401
    page = driver.end_session(id_token_hint=token)
    assert (page["page"], page["client"]) == ("signed-out", None)


# Which clients get a notice, and when


def end_all(driver, transaction):
    driver.after(hours=2)
    while sessions.end_expired(driver.tx(transaction)):
        pass


def end_one(driver, transaction):
    sid = transaction.execute(
        select(browser_sessions.c.sid).where(browser_sessions.c.subject == driver.account.subject)
    )
    sessions.end_session(driver.tx(transaction), driver.account.subject, sid.scalar_one())


SESSION_ENDINGS = {
    "sign-out": lambda driver, transaction: sessions.sign_out(driver.tx(transaction), driver.session),
    "from elsewhere": end_one,
    "time": end_all,
    "the app is ended": lambda driver, transaction: sessions.end_app(
        driver.tx(transaction), driver.account.subject, driver.client
    ),
    **{
        reason.value: lambda driver, transaction, reason=reason: sessions.end_sessions(
            driver.tx(transaction), driver.account.subject, reason=reason
        )
        for reason in sessions.Reason
        if reason.ends_all_access
    },
}


@pytest.mark.parametrize("way", SESSION_ENDINGS)
def test_clients_are_notified_however_a_session_ends(driver, way):
    client, _ = add_notified_client(driver)
    driver.client = client.id
    with driver.database.transaction() as transaction:
        SESSION_ENDINGS[way](driver, transaction)
    sender = Recorder()
    send(driver, sender)
    assert len(sender.of(client.id)) == 1


def test_clients_are_notified_when_another_person_signs_in_in_the_same_browser(driver):
    client, _ = add_notified_client(driver)
    driver.sign_in(driver.register())
    sender = Recorder()
    send(driver, sender)
    assert len(sender.of(client.id)) == 1


def test_a_disabled_client_is_not_notified(driver):
    client, _ = add_notified_client(driver)
    sign_out(driver)
    with driver.database.transaction() as transaction:
        commands.disable_client(transaction, client.id)
    sender = Recorder()
    send(driver, sender)
    assert sender.of(client.id) == []


# Retries


@pytest.mark.parametrize("status", [200, 204])
def test_an_acknowledged_notice_is_sent_once(driver, status):
    client, _ = add_notified_client(driver)
    sign_out(driver)
    sender = Recorder(**{client.id: status})
    for _ in range(3):
        send(driver, sender)
        driver.after(hours=1)
    assert len(sender.of(client.id)) == 1


def test_a_400_is_not_retried(driver):
    client, _ = add_notified_client(driver)
    sign_out(driver)
    sender = Recorder(**{client.id: 400})
    send(driver, sender)
    assert waiting(driver, client.id) == []


@pytest.mark.parametrize(
    "answer", [500, 503, 404, 302, Result(datetime(2026, 3, 2, tzinfo=UTC), 1, error="host-not-found")]
)
def test_other_failures_are_retried_with_a_new_token(driver, answer):
    client, _ = add_notified_client(driver)
    sign_out(driver)
    sender = Recorder(**{client.id: answer})
    send(driver, sender)
    send(driver, sender)
    assert len(sender.of(client.id)) == 1
    driver.after(seconds=DELAYS[0] * 1.2)
    send(driver, sender)
    first, second = (claims_of(message.token) for message in sender.of(client.id))
    assert first["jti"] != second["jti"]
    assert second["iat"] > first["iat"]


def test_a_notice_is_retried_for_about_a_day_and_then_discarded(driver):
    client, _ = add_notified_client(driver)
    sign_out(driver)
    sender, began = Recorder(**{client.id: 500}), driver.now
    while waiting(driver, client.id):
        send(driver, sender)
        driver.now = max((notice.next_attempt_at for notice in waiting(driver, client.id)), default=driver.now)
    assert len(sender.of(client.id)) == len(DELAYS) + 1
    assert timedelta(hours=20) < driver.now - began < timedelta(hours=28)


def test_retry_after_is_honoured(driver):
    client, _ = add_notified_client(driver)
    sign_out(driver)
    sender = Recorder(**{client.id: Result(datetime.now(UTC), 1, 503, retry_after=900)})
    send(driver, sender)
    driver.after(seconds=899)
    send(driver, sender)
    assert len(sender.of(client.id)) == 1


def test_concurrent_senders_send_each_notice_once(driver):
    clients = [add_notified_client(driver)[0].id for _ in range(3)]
    sign_out(driver)
    senders = [Recorder() for _ in range(4)]
    race(*[lambda sender=sender: send(driver, sender) for sender in senders])
    assert sorted(message.owner for sender in senders for message in sender.messages) == sorted(clients)


def test_the_notice_of_a_crashed_sender_is_sent_after_its_lease_expires(driver):
    client, _ = add_notified_client(driver)
    sign_out(driver)

    class Dying:
        async def send(self, message):
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        send(driver, Dying())
    sender = Recorder()
    send(driver, sender)
    assert sender.of(client.id) == []
    driver.after(seconds=LEASE.total_seconds() + 1)
    send(driver, sender)
    assert len(sender.of(client.id)) == 1


def test_a_client_with_many_notices_leaves_slots_for_others(driver):
    slow = driver.add_client(backchannel_logout_uri=URI).id
    for _ in range(MAX_PER_CLIENT + 2):
        driver.session = None
        driver.sign_in(driver.account)
        driver.tokens(slow)
    quick, _ = add_notified_client(driver)
    with driver.database.transaction() as transaction:
        sessions.end_sessions(driver.tx(transaction), driver.account.subject, reason=sessions.Reason.NOT_ME)
    sender = Recorder()
    send(driver, sender)
    assert len(sender.of(slow)) == MAX_PER_CLIENT
    assert len(sender.of(quick.id)) == 1


# To which URLs notices may go


@pytest.mark.attack("SSRF by a back-channel logout or a push notification")
@pytest.mark.parametrize(
    "uri", ["https://127.0.0.1:9443/out", "http://127.0.0.1:9443/out", "https://localhost:9443/out"]
)
def test_ssrf_to_private_addresses_is_refused(driver, uri):
    """SSRF: notices are checked like webhooks, by the IP address that the host resolves to when the notice is sent."""
    client = driver.add_client(backchannel_logout_uri=uri).id
    driver.tokens(client)
    sign_out(driver)
    results = []

    async def run():
        sender = Sender(Resolver(), (), None, 1.0)

        class Watched:
            async def send(self, message):
                results.append(await sender.send(message))
                return results[-1]

        await NoticeSender(driver.database, driver.issuer, Watched(), lambda: driver.now).send_due()
        await sender.close()

    asyncio.run(run())
    assert [result.error for result in results] == ["address-refused"]
    assert len(waiting(driver, client)) == 1


# The process that sends notices


def own(webhook_settings):
    return webhook_settings | {"ONEHALL_COOKIE_KEY": COOKIE_KEY}


SENDER = ["services.identity.notices"]


@pytest.mark.slow
def test_the_process_notifies_a_client_over_tls_also_after_it_was_killed(webhook_settings, driver, endpoint, tmp_path):
    client = driver.add_client(backchannel_logout_uri=endpoint.url).id
    driver.tokens(client)
    failpoint = Failpoint("notices.sent", tmp_path)
    with running(SENDER, own(webhook_settings), **failpoint.environment) as process:
        sign_out(driver)
        failpoint.wait()
        kill(process)
    (request,) = endpoint.received
    assert request.headers["content-type"] == "application/x-www-form-urlencoded"
    assert claims_of(dict(parse_qsl(request.body.decode()))["logout_token"])["aud"] == client
    (notice,) = waiting(driver, client)
    assert notice.next_attempt_at > datetime.now(UTC), "no other process takes the notice at once"
    with driver.database.transaction() as transaction:
        transaction.execute(logout_notices.update().values(next_attempt_at=datetime.now(UTC)))
    with running(SENDER, own(webhook_settings)) as process:
        wait_until("the client is told", lambda: waiting(driver, client) == [])
        process.terminate()
        assert process.wait(SLOW) == 0
    assert len(endpoint.received) == 2


def test_a_notice_has_a_span_without_its_url_and_its_token(driver):
    client, _ = add_notified_client(driver)
    sign_out(driver)
    with collecting() as collector, collector.exporting():
        send(driver, Recorder(**{client.id: 503}))
    (span,) = (span for span in collector.spans if span.attributes.get("onehall.owner") == client.id)
    assert (span.name, span.has_failed) == ("send logout notice", True)
    assert span.attributes == {"onehall.owner": client.id, "http.response.status_code": 503, "error.type": "503"}
