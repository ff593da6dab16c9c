"""Operators are warned of the expiry of every TLS certificate that the platform presents to browsers and to
departments' clients."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

import pytest
from prometheus_client import REGISTRY

from chassis.net import tls_expiry
from chassis.util.yaml_files import read_shipped
from cli.doctor import certificates
from tests.support.repository import ROOT

DEPARTMENTS = ROOT / "deploy/compose/departments.yml"


def named_by_doctor(monkeypatch: pytest.MonkeyPatch, settings: dict[str, str], ending_port: int) -> list[str]:
    def end_of(_: str, port: int) -> datetime:
        return datetime.now(UTC) + timedelta(days=3 if port == ending_port else 300)

    monkeypatch.setattr(tls_expiry, "expiry_of", end_of)
    for name, value in ({"ONEHALL_BASE_URL": "https://hall.example"} | settings).items():
        monkeypatch.setenv(name, value)
    return [found.values["name"] for found in certificates.find()]


@pytest.mark.parametrize("port", [443, 5671])
def test_certificates_on_two_ports_of_one_host_are_both_checked(monkeypatch: pytest.MonkeyPatch, port: int) -> None:
    assert named_by_doctor(monkeypatch, {"AMQP_URI": "amqps://hall.example/"}, port) == [f"hall.example:{port}"]


@pytest.mark.parametrize("service", ["gateway", "onehall"])
def test_with_compose_the_certificate_for_departments_is_watched(monkeypatch: pytest.MonkeyPatch, service: str) -> None:
    given = read_shipped(DEPARTMENTS)["services"][service]["environment"]
    assert named_by_doctor(monkeypatch, {"AMQP_URI": "amqp://rabbitmq:5672/"} | given, 5671) == ["rabbitmq"]


@pytest.mark.parametrize(("host", "expected"), [("rabbitmq", [1, 0, 0]), ("hall.example", [None, 0, 0])])
def test_only_an_internal_certificate_that_was_never_read_causes_the_alert(
    host: str, expected: list[float | None], monkeypatch: pytest.MonkeyPatch
) -> None:
    unread: list[float | None] = []

    def end_round(_: float) -> None:
        unread.append(REGISTRY.get_sample_value("onehall_certificate_unread", {"name": host}))
        if len(unread) == 3:
            raise SystemExit

    monkeypatch.setattr(tls_expiry, "expiry_of", Mock(side_effect=[TimeoutError, datetime.now(UTC), TimeoutError]))
    monkeypatch.setattr(tls_expiry, "time", Mock(sleep=end_round))
    with pytest.raises(SystemExit):
        tls_expiry._measure({host: (host, 443)})
    assert unread == expected
