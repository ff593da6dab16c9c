"""The certificate authorities that our HTTP clients trust."""

import ssl

import pytest

from chassis.net.ca_bundle import authorities, authorities_for, read_authorities


def test_all_clients_of_a_process_share_what_was_read():
    assert authorities_for("https://one.example") is authorities_for("http://two.example", "HTTPS://x") is authorities()


def test_without_tls_nothing_is_read_and_nobody_is_trusted():
    context = authorities_for("http://one.example")
    assert context.cert_store_stats()["x509_ca"] == 0
    assert (context.verify_mode, context.check_hostname) == (ssl.CERT_REQUIRED, True)


def test_the_settings_of_openssl_count_only_where_they_are_wanted(monkeypatch, webhook_ca_file):
    monkeypatch.setenv("SSL_CERT_FILE", str(webhook_ca_file))
    read_authorities.cache_clear()
    counts = [authorities(trust_env=wanted).cert_store_stats()["x509_ca"] for wanted in (True, False)]
    read_authorities.cache_clear()
    assert counts[0] == 1
    if counts[1] == 0:
        pytest.skip("this machine has no authorities")
    assert counts[1] > 1
