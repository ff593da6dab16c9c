"""OAuth client credentials: what a department's client sends to the provider, and how it handles the responses."""

import socket
import ssl
from base64 import b64encode
from http.server import ThreadingHTTPServer

import pytest

from departments import AccessRefused, ClientCredentials, InvalidAddress, ProviderUnreachable, Subscriber, credentials
from departments.servers import Server
from tests.support.fakes.oauth_provider import Provider, serving

SECRET = "s3cret:+/%ü"


@pytest.fixture
def provider():
    with Provider("dept-civil-affairs", SECRET, "a-token").running() as provider:
        yield provider


@pytest.fixture
def client(provider):
    return ClientCredentials(provider.issuer, "dept-civil-affairs", SECRET)


def test_a_token_for_the_broker_is_asked_for_with_the_clients_secret(provider, client):
    token = client.fetch_token()
    assert (token.value, token.lifetime, token.has_ended) == ("a-token", 300, False)
    assert provider.forms == [
        {"grant_type": ["client_credentials"], "scope": ["events"], "resource": ["urn:onehall:rabbitmq"]}
    ]


def test_a_token_is_renewed_well_before_it_ends(client):
    assert 150 < client.fetch_token().renew_after < 250


def test_neither_secret_nor_token_shows(client):
    assert SECRET not in repr(client)
    assert "a-token" not in repr(client.fetch_token())


def test_a_wrong_secret_is_refused(provider):
    with pytest.raises(
        AccessRefused, match=r"'dept-civil-affairs' \(invalid_client\): check its name and secret"
    ) as why:
        ClientCredentials(provider.issuer, "dept-civil-affairs", "wrong-secret").fetch_token()
    assert "wrong-secret" not in str(why.value)


@pytest.mark.parametrize(
    ("code", "advice"),
    [
        ("invalid_scope", "ask the platform's operator for the scope 'events'"),
        ("invalid_target", "of a department or an organisation"),
        ("unauthorized_client", "'client_credentials'"),
        ("another_error", "ask the platform's operator"),
        ("not\na code", "unreadable error"),
    ],
)
def test_a_refusal_says_what_to_do(provider, client, code, advice):
    provider.refuse(code)
    with pytest.raises(AccessRefused, match=advice) as why:
        client.fetch_token()
    assert "\n" not in str(why.value)


@pytest.mark.parametrize(
    "answer",
    [
        (503, {}),
        (500, b"<html>"),
        (307, {}),
        (200, b"[" * 60_000),
        (200, b"x" * 100_000),
        (200, {"access_token": "t", "token_type": "Bearer"}),
        (200, {"access_token": "", "expires_in": 300}),
        (200, {"access_token": "t", "expires_in": True}),
        (200, {"access_token": "t", "expires_in": "300"}),
        (200, []),
    ],
    ids=str,
)
def test_an_answer_without_a_token_is_a_provider_that_is_away(provider, client, answer):
    provider.answer = lambda *_: (answer[0], answer[1])
    with pytest.raises(ProviderUnreachable, match=provider.issuer):
        client.fetch_token()
    assert len(provider.forms) == 1, "the secret was sent once, and nowhere else"


def test_nobody_at_the_address(provider):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        address = f"http://127.0.0.1:{taken.getsockname()[1]}"
    with pytest.raises(ProviderUnreachable, match=address):
        ClientCredentials(address, "a", "b").fetch_token()
    with pytest.raises(ProviderUnreachable, match="HTTP status 404"):
        ClientCredentials(f"{provider.issuer}/elsewhere", "a", "b").fetch_token()


def test_a_provider_that_hangs_is_given_up(monkeypatch):
    monkeypatch.setattr(credentials, "_WAIT_SECONDS", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        address = f"http://127.0.0.1:{silent.getsockname()[1]}"
        with pytest.raises(ProviderUnreachable, match="TimeoutError"):
            ClientCredentials(address, "a", "b").fetch_token()


@pytest.mark.parametrize(
    "discovery",
    [{"issuer": "http://127.0.0.1:1"}, {"issuer": None}, {"token_endpoint": "http://elsewhere.example/token"}],
    ids=str,
)
def test_the_secret_goes_to_nobody_but_the_provider(provider, client, discovery):
    provider.discovery = discovery
    with pytest.raises(InvalidAddress):
        client.fetch_token()
    assert provider.forms == []


def test_an_issuer_may_end_with_a_slash(provider):
    assert ClientCredentials(f"{provider.issuer}/", "dept-civil-affairs", SECRET).fetch_token().value == "a-token"


def test_another_issuer_is_named_in_one_harmless_line(provider, client):
    provider.discovery = {"issuer": "https://hall.example\n\x1b[2J" + "x" * 1_000}
    with pytest.raises(InvalidAddress, match=r"gives 'https://hall\.example\\n") as why:
        client.fetch_token()
    assert str(why.value).isprintable()
    assert len(str(why.value)) < 400


@pytest.mark.parametrize(
    "issuer",
    ["", "hall.example", "http://hall.example", "ftp://hall.example", "https://a:b@hall.example", "https://hall.example?x",
     "https://hall.example:99999", "https://"],
)  # fmt: skip
def test_an_issuer_is_an_https_address(issuer):
    with pytest.raises(InvalidAddress, match="issuer"):
        ClientCredentials(issuer, "a", "b")


@pytest.mark.parametrize(
    "address", ["amqp://broker.hall.example:5672/", "amqp://10.0.0.7/", "amqp://localhost.example/"]
)
def test_a_token_never_goes_to_a_broker_in_the_clear(client, address):
    with pytest.raises(InvalidAddress, match="must begin with amqps://"):
        Subscriber(address, "dept.civil-affairs.cases", credentials=client)


@pytest.mark.parametrize("address", ["amqps:broker.hall.example:5671/", "broker.hall.example:5671"])
def test_an_address_of_another_form_is_not_taken_for_this_machine(address):
    with pytest.raises(InvalidAddress, match="must have the form"):
        Subscriber(address, "dept.civil-affairs.cases")


@pytest.mark.parametrize(
    "address", ["amqps://broker.hall.example/", "amqp://127.0.0.1:5672/", "amqp://localhost/", "amqp:///"]
)
def test_it_goes_over_tls_or_to_this_machine(client, address):
    Subscriber(address, "dept.civil-affairs.cases", credentials=client)


def test_where_nobody_answers_directly_the_proxy_of_the_environment_is_asked(
    provider, webhook_ca, webhook_ca_file, monkeypatch
):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    webhook_ca.issue_cert("127.0.0.1").configure_cert(context)
    asked = []

    class BehindProxy(provider.handler):
        def do_CONNECT(self):  # noqa: N802
            asked.append((self.path, self.headers["Proxy-Authorization"]))
            self.send_response(200)
            self.end_headers()
            with context.wrap_socket(self.request, server_side=True) as self.request:
                self.setup()
                self.handle_one_request()
                self.finish()

    with socket.socket() as silent, serving(proxy := ThreadingHTTPServer(("127.0.0.1", 0), BehindProxy)):
        silent.bind(("127.0.0.1", 0))
        place = f"127.0.0.1:{silent.getsockname()[1]}"
        provider.issuer = f"https://{place}"
        monkeypatch.setenv("SSL_CERT_FILE", str(webhook_ca_file))
        searched = []

        def proxy_for(address):
            searched.append(address)
            return f"http://office:p%40ss@127.0.0.1:{proxy.server_port}" if place in address else None

        monkeypatch.setattr("departments.servers.proxy_for", proxy_for)
        assert ClientCredentials(provider.issuer, "dept-civil-affairs", SECRET).fetch_token().value == "a-token"
        assert asked == [(place, f"Basic {b64encode(b'office:p@ss').decode()}")] * 2

        server = Server(provider.issuer)
        searched.clear()
        for _ in range(2):
            server.connect(5).close()
        assert len(searched) == 1, "the second connection goes to the proxy at once"

        tunnel = proxy.RequestHandlerClass.do_CONNECT

        def do_connect(handler):
            """Connect as the proxy does, but let another client connect in the meantime."""
            monkeypatch.setattr(proxy.RequestHandlerClass, "do_CONNECT", tunnel)
            server.connect(5).close()
            tunnel(handler)

        monkeypatch.setattr(proxy.RequestHandlerClass, "do_CONNECT", do_connect)
        server.connect(5).close()
        assert len(searched) == 1, "threads that connect at the same time use the proxy at once, too"
