"""`onehall upstream add` takes the URL of a discovery document in place of the issuer."""

from __future__ import annotations

from unittest import mock

import httpx2
import pytest
from click.testing import CliRunner, Result

from cli.commands import external_logins
from services.identity.authentication.upstreams import store
from tests.support.identity.openid_provider import ISSUER, Provider

DISCOVERY_URL = f"{ISSUER}/.well-known/openid-configuration"


@pytest.fixture
def provider(monkeypatch: pytest.MonkeyPatch) -> Provider:
    provider = Provider()
    transport = httpx2.MockTransport(provider.answer)
    monkeypatch.setattr(external_logins, "open_client", lambda: httpx2.AsyncClient(transport=transport))
    return provider


@pytest.fixture(autouse=True)
def saved(monkeypatch: pytest.MonkeyPatch) -> dict[str, store.UpstreamRow]:
    rows: dict[str, store.UpstreamRow] = {}
    monkeypatch.setattr(store, "get", lambda _session, name: rows.get(name))
    monkeypatch.setattr(store, "save", lambda _session, row: rows.update({row.name: row}))
    monkeypatch.setattr(external_logins, "identity_call", mock.MagicMock())
    monkeypatch.setattr(external_logins, "note_change", mock.Mock())
    monkeypatch.setattr(external_logins, "_urls", lambda _name: {})
    return rows


def add(issuer: str) -> Result:
    labels = [f"--label={locale}=City" for locale in ("en", "zh-Hans", "zh-Hant")]
    return CliRunner().invoke(external_logins.add, ["city", "--issuer", issuer, "--set", "client_id=hall", *labels])


@pytest.mark.parametrize("issuer", [ISSUER, f"{ISSUER}/"])
def test_the_issuer_is_saved_as_the_document_writes_it(provider, saved, issuer):
    provider.discovery["issuer"] = issuer
    result = add(DISCOVERY_URL)
    assert result.exit_code == 0, result.output
    assert saved["city"].source == f"{issuer} hall"


def test_a_document_of_another_issuer_is_refused(provider, saved):
    provider.discovery["issuer"] = "https://other.example/"
    assert "unreadable (issuer)" in add(DISCOVERY_URL).output
    assert not saved


def test_a_missing_document_is_reported(provider):
    provider.answers["openid-configuration"] = httpx2.Response(404, json={})
    assert "unreadable (404)" in add(DISCOVERY_URL).output


def test_a_url_without_tls_is_not_requested(provider):
    assert add(DISCOVERY_URL.replace("https:", "http:")).exit_code != 0
    assert not provider.asked
