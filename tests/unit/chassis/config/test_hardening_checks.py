"""Each process finds settings of its own that weaken the platform, and reports their names only."""

from __future__ import annotations

import json

import pytest

from chassis.config import hardening_checks
from chassis.observability import statusz

SECRET, OTHER = "3f9c" * 8, "77ab" * 8
HARDENED = {
    "ONEHALL_ENVIRONMENT": "production",
    "ONEHALL_BASE_URL": "https://hall.example",
    "AMQP_URI": f"amqps://cases:{SECRET}@broker.example:5671/",
    "ONEHALL_BROKER_MANAGEMENT_URL": f"https://cases:{SECRET}@broker.example:15671",
    "ONEHALL_CASES_DATABASE_URL": f"postgresql://cases:{OTHER}@db.example/cases?sslmode=verify-full",
    "ONEHALL_SMTP_HOST": "smtp.example",
    "ONEHALL_SMTP_PORT": "465",
    "ONEHALL_TRUSTED_PROXIES": "10.20.0.0/16,fd00:1::/32",
    "ONEHALL_WEBHOOK_PRIVATE_ADDRESSES": "10.30.0.0/16",
    "ONEHALL_OTHER_CASES_KEY": "",
    "ONEHALL_FILES_SECRET": '{"key": "hall", "endpoint_url": "https://s3.example"}',
    "ONEHALL_API_URL": "http://gateway:8000",
    "ONEHALL_UPSTREAMS_URL": "http://logout-identity:8001",
    "HTTP_PROXY": "http://proxy.example:3128",
}
NO_STARTTLS = {"ONEHALL_SMTP_STARTTLS": "false"}


def test_hardened_process_has_no_findings() -> None:
    assert hardening_checks.find_violations(HARDENED, "cases") == {}
    assert hardening_checks.find_violations(HARDENED | {"KUBERNETES_SERVICE_HOST": "10.96.0.1"}, "cases") == {}


@pytest.mark.parametrize(
    ("changed", "rule", "names"),
    [
        ({"AMQP_URI": f"amqp://cases:{SECRET}@broker.example/"}, "plain", ["AMQP_URI"]),
        ({"AMQP_URI": f"amqp://cases:{SECRET}@10.1.2.3/"}, "plain", ["AMQP_URI"]),
        (
            {"ONEHALL_CASES_DATABASE_URL": f"postgresql://cases:{OTHER}@db.example/cases"},
            "plain",
            ["ONEHALL_CASES_DATABASE_URL"],
        ),
        ({"AMQP_URI": f"amqp://cases:{SECRET}@mq01/"}, "plain", ["AMQP_URI"]),
        (
            {"AMQP_URI": f"amqp://cases:{SECRET}@rabbitmq/", "KUBERNETES_SERVICE_HOST": "10.96.0.1"},
            "plain",
            ["AMQP_URI"],
        ),
        ({"ONEHALL_FILES_SECRET": '{"endpoint_url": "http://minio:9000"}'}, "plain", ["ONEHALL_FILES_SECRET"]),
        (
            {"ONEHALL_FILES_SECRET": '{"client_kwargs": {"endpoint_url": "http://10.1.2.3"}}'},
            "plain",
            ["ONEHALL_FILES_SECRET"],
        ),
        (NO_STARTTLS | {"ONEHALL_SMTP_TLS": "false"}, "plain", ["ONEHALL_SMTP_STARTTLS"]),
        (NO_STARTTLS | {"ONEHALL_SMTP_HOST": "mail", "ONEHALL_SMTP_PORT": "25"}, "plain", ["ONEHALL_SMTP_STARTTLS"]),
        ({"ONEHALL_SMPP_HOST": "smsc.example", "ONEHALL_SMPP_TLS": "false"}, "plain", ["ONEHALL_SMPP_TLS"]),
        ({"ONEHALL_IMAP_HOST": "imap.example", "ONEHALL_IMAP_TLS": "false"}, "plain", ["ONEHALL_IMAP_TLS"]),
        ({"ONEHALL_REGISTRY_URL": "http://register.example"}, "plain", ["ONEHALL_REGISTRY_URL"]),
        ({"ONEHALL_ENVIRONMENT": "local"}, "trial", ["ONEHALL_ENVIRONMENT"]),
        ({"ONEHALL_BASE_URL": "http://hall.example"}, "trial", ["ONEHALL_BASE_URL"]),
        ({"AUTHLIB_INSECURE_TRANSPORT": "1"}, "trial", ["AUTHLIB_INSECURE_TRANSPORT"]),
        ({"ONEHALL_RPC_SECRET": OTHER}, "repeated", ["ONEHALL_CASES_DATABASE_URL", "ONEHALL_RPC_SECRET"]),
        ({"ONEHALL_WEB_CLIENT_SECRET": "hall"}, "short", ["ONEHALL_WEB_CLIENT_SECRET"]),
        ({"ONEHALL_TRUSTED_PROXIES": "0.0.0.0/0"}, "wide", ["ONEHALL_TRUSTED_PROXIES"]),
        ({"ONEHALL_TRUSTED_PROXIES": "::ffff:0:0/96"}, "wide", ["ONEHALL_TRUSTED_PROXIES"]),
        ({"ONEHALL_WEBHOOK_PRIVATE_ADDRESSES": "::ffff:127.0.0.1"}, "wide", ["ONEHALL_WEBHOOK_PRIVATE_ADDRESSES"]),
        (
            {"ONEHALL_WEBHOOK_PRIVATE_ADDRESSES": "10.1.0.0/16,169.254.0.0/16"},
            "wide",
            ["ONEHALL_WEBHOOK_PRIVATE_ADDRESSES"],
        ),
        ({"ONEHALL_OTHER_CASES_KEY": SECRET + OTHER}, "left", ["ONEHALL_OTHER_CASES_KEY"]),
        ({"AMQP_URI": f"amqps://administrator:{SECRET}@broker.example/"}, "broker-account", ["AMQP_URI"]),
    ],
)
def test_a_weak_setting_is_named(changed: dict[str, str], rule: str, names: list[str]) -> None:
    assert hardening_checks.find_violations(HARDENED | changed, "cases") == {rule: names}


@pytest.mark.parametrize(
    "changed",
    [
        {"ONEHALL_SMTP_PORT": "587"},
        {"ONEHALL_SMPP_HOST": "smsc.example"},
        NO_STARTTLS,
        NO_STARTTLS | {"ONEHALL_SMTP_PORT": "2465", "ONEHALL_SMTP_TLS": "true"},
    ],
)
def test_servers_that_are_reached_by_tls_are_no_finding(changed: dict[str, str]) -> None:
    assert hardening_checks.find_violations(HARDENED | changed, "cases") == {}


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost", "[::1]", "[::ffff:127.0.0.1]", "rabbitmq"])
def test_what_stays_on_this_machine_need_not_be_encrypted(host: str) -> None:
    assert (
        hardening_checks.find_violations(HARDENED | {"AMQP_URI": f"amqp://cases:{SECRET}@{host}:5672/"}, "cases") == {}
    )


def test_a_trial_of_compose_on_loopback_may_use_http() -> None:
    trial = {"ONEHALL_BASE_URL": "http://127.0.0.1:8000", "AUTHLIB_INSECURE_TRANSPORT": "1"}
    assert hardening_checks.find_violations(HARDENED | trial, "cases") == {}


def test_status_reports_setting_names_but_no_values(monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in (HARDENED | {"ONEHALL_RPC_SECRET": OTHER, "ONEHALL_WEB_CLIENT_SECRET": "hall"}).items():
        monkeypatch.setenv(name, value)
    status_json = json.dumps(statusz.snapshot())
    assert "ONEHALL_RPC_SECRET" in status_json
    assert not any(value in status_json for value in (SECRET, OTHER, "broker.example", "10.20"))


def test_malformed_urls_and_networks_do_not_crash_the_checks() -> None:
    given = {"AMQP_URI": "amqp://[::1", "ONEHALL_TRUSTED_PROXIES": "x", "ONEHALL_STAFF_ROBOTS": "a=https://b.example/1"}
    assert hardening_checks.find_violations(HARDENED | given, "cases").keys() <= {"plain"}
