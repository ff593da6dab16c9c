"""The certificate authorities that our HTTP clients trust."""

import ssl

import pytest

from chassis.net.ca_bundle import authorities, authorities_for, read_authorities


def test_ssl_context_is_cached_per_process():
    assert authorities_for("https://one.example") is authorities_for("http://two.example", "HTTPS://x") is authorities()


def test_plain_http_loads_no_certificates_and_trusts_nobody():
    context = authorities_for("http://one.example")
    assert context.cert_store_stats()["x509_ca"] == 0
    assert (context.verify_mode, context.check_hostname) == (ssl.CERT_REQUIRED, True)


def test_ssl_cert_file_is_used_only_with_trust_env(monkeypatch, webhook_ca_file):
    monkeypatch.setenv("SSL_CERT_FILE", str(webhook_ca_file))
    read_authorities.cache_clear()
    counts = [authorities(trust_env=trust_env).cert_store_stats()["x509_ca"] for trust_env in (True, False)]
    read_authorities.cache_clear()
    assert counts[0] == 1
    if counts[1] == 0:
        pytest.skip("this machine has no authorities")
    assert counts[1] > 1
