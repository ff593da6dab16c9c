"""What a relay shows to Prometheus and at `/statusz` after another one has taken over, or its database has failed."""

from __future__ import annotations

from types import SimpleNamespace

import psycopg2
import pytest
from pika.exceptions import StreamLostError
from prometheus_client import REGISTRY
from pydantic import SecretStr

from chassis.observability import dependency_health, metrics, statusz
from chassis.relay import main
from chassis.relay.settings import RelaySettings


def test_standby_relay_exports_no_alarm_of_its_previous_term(monkeypatch: pytest.MonkeyPatch) -> None:
    """An alarm blocks the leader's connection, which ends its term. `BrokerAlarm` must end with the alarm."""
    for part in ("Management", "Retention"):
        monkeypatch.setattr(main, part, lambda *_: None)
    monkeypatch.setattr(dependency_health, "_statuses", {})
    settings = RelaySettings.model_construct(amqp_uri=SecretStr(""), broker_management_url=SecretStr(""))
    relay = main.Relay("cases", settings, "")

    def another_leads() -> bool:
        relay.stop()
        return False

    monkeypatch.setattr(main, "OutboxStore", lambda *_: SimpleNamespace(try_lead=another_leads, close=lambda: None))
    metrics.broker_alarm.labels("disk").set(1)
    dependency_health.mark_down(dependency_health.BROKER, "refuses-connections")
    statusz.show_measurement(statusz.UNSENT, 7)
    relay.run()
    status = statusz.snapshot()
    assert status["parts"].keys() == {dependency_health.DATABASE}
    assert not status.keys() & {"unsent", "unsent_at"}
    assert REGISTRY.get_sample_value("onehall_broker_alarm", {"resource": "disk"}) is None


def test_a_relay_without_its_database_does_not_blame_the_broker(monkeypatch: pytest.MonkeyPatch) -> None:
    """A commit that waits for a missing standby also holds up the heartbeats, so the broker drops the connection."""
    for part in ("Management", "Retention"):
        monkeypatch.setattr(main, part, lambda *_: None)
    monkeypatch.setattr(dependency_health, "_statuses", {})
    monkeypatch.setattr(main, "_LEAD_SECONDS", 0)
    settings = RelaySettings.model_construct(amqp_uri=SecretStr(""), broker_management_url=SecretStr(""))
    relay = main.Relay("cases", settings, "")
    errors = [StreamLostError(), psycopg2.OperationalError()]

    def fail_term() -> None:
        if len(errors) == 1:
            relay.stop()
        raise errors.pop(0)

    monkeypatch.setattr(relay, "_serve_term", fail_term)
    relay.run()
    assert statusz.snapshot()["parts"].keys() == {dependency_health.DATABASE}
