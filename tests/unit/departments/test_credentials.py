"""OAuth client credentials: what a department's client sends to the provider, and how it handles the responses."""

import socket
import ssl
from base64 import b64encode
from http.server import ThreadingHTTPServer

import pytest

from onehall.departments import (
    AccessRefused,
    ClientCredentials,
    InvalidAddress,
    ProviderUnreachable,
    Subscriber,
    credentials,
)
from onehall.departments.servers import Server
from tests.support.fakes.oauth_provider import Provider, serving

SECRET = "s3cret:+/%ü"


@pytest.fixture
def provider():
    with Provider("dept-civil-affairs", SECRET, "a-token").running() as provider:
        yield provider


@pytest.fixture
def client(provider):
    return ClientCredentials(provider.issuer, "dept-civil-affairs", SECRET)


def test_broker_token_is_requested_with_client_credentials(provider, client):
    token = client.fetch_token()
    assert (token.value, token.lifetime, token.has_ended) == ("a-token", 300, False)
    assert provider.forms == [
        {"grant_type": ["client_credentials"], "scope": ["events"], "resource": ["urn:onehall:rabbitmq"]}
    ]


def test_token_is_renewed_well_before_it_expires(client):
    assert 150 < client.fetch_token().renew_after < 250


def test_repr_leaks_neither_secret_nor_token(client):
    assert SECRET not in repr(client)
    assert "a-token" not in repr(client.fetch_token())


def test_a_wrong_secret_is_refused(provider):
    with pytest.raises(
        AccessRefused, match=r"'dept-civil-affairs' \(invalid_client\): check its name and secret"
    ) as raised:
        ClientCredentials(provider.issuer, "dept-civil-affairs", "wrong-secret").fetch_token()
    assert "wrong-secret" not in str(raised.value)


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
def test_oauth_error_is_raised_with_advice(provider, client, code, advice):
    provider.refuse(code)
    with pytest.raises(AccessRefused, match=advice) as raised:
        client.fetch_token()
    assert "\n" not in str(raised.value)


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
def test_response_without_a_valid_token_raises_provider_unreachable(provider, client, answer):
    provider.answer = lambda *_: (answer[0], answer[1])
    with pytest.raises(ProviderUnreachable, match=provider.issuer):
        client.fetch_token()
    assert len(provider.forms) == 1, "the secret was sent once, and nowhere else"


def test_refused_connection_or_404_raises_provider_unreachable(provider):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        url = f"http://127.0.0.1:{taken.getsockname()[1]}"
    with pytest.raises(ProviderUnreachable, match=url):
        ClientCredentials(url, "a", "b").fetch_token()
    with pytest.raises(ProviderUnreachable, match="HTTP status 404"):
        ClientCredentials(f"{provider.issuer}/elsewhere", "a", "b").fetch_token()


def test_hanging_provider_times_out(monkeypatch):
    monkeypatch.setattr(credentials, "_TIMEOUT_SECONDS", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = f"http://127.0.0.1:{silent.getsockname()[1]}"
        with pytest.raises(ProviderUnreachable, match="TimeoutError"):
            ClientCredentials(url, "a", "b").fetch_token()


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


def test_mismatched_issuer_is_reported_escaped_and_truncated(provider, client):
    provider.discovery = {"issuer": "https://hall.example\n\x1b[2J" + "x" * 1_000}
    with pytest.raises(InvalidAddress, match=r"gives 'https://hall\.example\\n") as raised:
        client.fetch_token()
    assert str(raised.value).isprintable()
    assert len(str(raised.value)) < 400


@pytest.mark.parametrize(
    "issuer",
    ["", "hall.example", "http://hall.example", "ftp://hall.example", "https://a:b@hall.example", "https://hall.example?x",
     "https://hall.example:99999", "https://"],
)  # fmt: skip
def test_issuer_must_be_a_valid_https_url(issuer):
    with pytest.raises(InvalidAddress, match="issuer"):
        ClientCredentials(issuer, "a", "b")


@pytest.mark.parametrize(
    "address", ["amqp://broker.hall.example:5672/", "amqp://10.0.0.7/", "amqp://localhost.example/"]
)
def test_token_is_never_sent_to_a_remote_broker_without_tls(client, address):
    with pytest.raises(InvalidAddress, match="must begin with amqps://"):
        Subscriber(address, "dept.civil-affairs.cases", credentials=client)


@pytest.mark.parametrize("address", ["amqps:broker.hall.example:5671/", "broker.hall.example:5671"])
def test_malformed_broker_url_is_not_taken_for_localhost(address):
    with pytest.raises(InvalidAddress, match="must have the form"):
        Subscriber(address, "dept.civil-affairs.cases")


@pytest.mark.parametrize(
    "address", ["amqps://broker.hall.example/", "amqp://127.0.0.1:5672/", "amqp://localhost/", "amqp:///"]
)
def test_broker_url_with_tls_or_on_localhost_is_accepted(client, address):
    Subscriber(address, "dept.civil-affairs.cases", credentials=client)


def test_proxy_of_the_environment_is_the_fallback_for_a_failed_direct_connection(
    provider, webhook_ca, webhook_ca_file, monkeypatch
):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    webhook_ca.issue_cert("127.0.0.1").configure_cert(context)
    connects = []

    class BehindProxy(provider.handler):
        def do_CONNECT(self):  # noqa: N802
            connects.append((self.path, self.headers["Proxy-Authorization"]))
            self.send_response(200)
            self.end_headers()
            with context.wrap_socket(self.request, server_side=True) as self.request:
                self.setup()
                self.handle_one_request()
                self.finish()

    with socket.socket() as silent, serving(proxy := ThreadingHTTPServer(("127.0.0.1", 0), BehindProxy)):
        silent.bind(("127.0.0.1", 0))
        host_port = f"127.0.0.1:{silent.getsockname()[1]}"
        provider.issuer = f"https://{host_port}"
        monkeypatch.setenv("SSL_CERT_FILE", str(webhook_ca_file))
        searched = []

        def proxy_for(url):
            searched.append(url)
            return f"http://office:p%40ss@127.0.0.1:{proxy.server_port}" if host_port in url else None

        monkeypatch.setattr("onehall.departments.servers.proxy_for", proxy_for)
        assert ClientCredentials(provider.issuer, "dept-civil-affairs", SECRET).fetch_token().value == "a-token"
        assert connects == [(host_port, f"Basic {b64encode(b'office:p@ss').decode()}")] * 2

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
