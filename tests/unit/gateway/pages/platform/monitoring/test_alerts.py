"""Every alert has its texts, and is left out only if a finding reports its cause."""

import re
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest

from deploy.check import prometheus
from gateway.i18n import CATALOGUES
from gateway.pages.platform.monitoring import alerts
from gateway.pages.platform.monitoring.alerts import Alert, is_explained
from tests.support.repository import ROOT

RULES = {rule["alert"]: rule for rule in prometheus.alerts(ROOT)}


def alert(name, **labels):
    return Alert(name, True, datetime(2026, 11, 1, tzinfo=UTC), labels)


def finding(code, **values):
    return SimpleNamespace(code=code, values=values)


BROKER = finding("part-fails", part="broker", fault="refuses-connections", reporters="gateway, relay-cases")
MAIL = finding("part-fails", part="provider mail", fault="refuses-connections")
IDENTITY = finding("process-down", process="identity")
READ_ONLY = finding("database-read-only", service="cases", source="database")
DEAD = finding("queue-dead-letters", queue="notify.cases", dead=1)
STOPPED = finding("program-stopped", queue="dept.tax.cases", dead=0)


@pytest.mark.parametrize("language", CATALOGUES)
def test_the_catalogue_has_texts_for_exactly_the_shipped_alerts(language):
    used = {key for name in (*RULES, "Newer") for key in (alert(name).title_key, alert(name).effect_key)}
    assert used == {f"alert.{name}.{part}" for name in (*RULES, "unknown") for part in ("title", "effect")}
    assert used == {key for key in CATALOGUES[language].keys if key.startswith("alert.")}


def test_an_alert_of_another_release_is_shown_with_its_name():
    assert alert("Newer", queue="notify.cases").subject == "Newer · notify.cases"


def test_every_rule_has_the_link_by_which_the_gateway_knows_it_as_ours():
    assert [
        name for name, rule in RULES.items() if "operate/run/runbook.md#" not in rule["annotations"]["runbook"]
    ] == []


def test_every_alert_that_a_finding_can_explain_exists():
    named = set(re.findall(r'"((?:[A-Z][a-z]+){2,})"', Path(alerts.__file__).read_text()))
    assert "BrokerUnreachable" in named
    assert named <= RULES.keys()


@pytest.mark.parametrize(
    ("cause", "effect"),
    [
        (BROKER, alert("BrokerUnreachable")),
        (BROKER, alert("OutboxTooOld", source="cases", process="relay-cases")),
        (finding("part-fails", part="broker-resources", fault="disk-alarm"), alert("BrokerAlarm", resource="disk")),
        (finding("part-fails", part="broker-management", fault="away"), alert("QueuesUnwatched", source="cases")),
        (finding("part-fails", part="upstream zlb", fault="away"), alert("UpstreamFails", upstream="zlb")),
        (finding("part-fails", part="files", fault="away"), alert("FilesUnavailable", part="files")),
        (MAIL, alert("MailPending")),
        (finding("backup-missing"), alert("BackupMissing")),
        (finding("files-lost"), alert("FilesLost")),
        (finding("signatures-old"), alert("SignaturesTooOld")),
        (IDENTITY, alert("ProcessMissing", process="identity")),
        (IDENTITY, alert("ActsFailing", act="sign-in")),
        (finding("process-missing", process="relay-cases"), alert("NoRelayLeader", process="relay-cases")),
        (finding("replica-down", process="cases"), alert("ProcessDown", process="cases")),
        (READ_ONLY, alert("DatabaseNotWritable", service="cases")),
        (READ_ONLY, alert("NoRelayLeader", source="cases")),
        (DEAD, alert("DeadLettersWaiting", queue="notify.cases")),
        (STOPPED, alert("SubscriberLagging", queue="dept.tax.cases")),
    ],
    ids=lambda value: getattr(value, "name", None) or value.code,
)
def test_a_finding_explains_its_effects(cause, effect):
    assert is_explained(effect, [finding("no-operator"), cause])


@pytest.mark.parametrize(
    ("cause", "other"),
    [
        (BROKER, alert("DeadLettersWaiting", queue="notify.cases")),
        (BROKER, alert("MailPending")),
        (BROKER, alert("OutboxTooOld", source="rating", process="relay-rating")),
        (MAIL, alert("OutboxTooOld", source="cases")),
        (finding("part-fails", part="register of persons", fault="away"), alert("RegistryQuestionsLate")),
        (finding("part-fails", part="upstream zlb", fault="away"), alert("UpstreamFails", upstream="wecom")),
        (IDENTITY, alert("ProcessMissing", process="cases")),
        (IDENTITY, alert("AccessLogBroken", process="identity")),
        (finding("process-down", process="rating"), alert("ActsFailing", act="file")),
        (finding("replica-down", process="sender-notify"), alert("MailPending", process="sender-notify")),
        (READ_ONLY, alert("DatabaseNotWritable", service="rating")),
        (DEAD, alert("DeadLettersWaiting", queue="rating.cases")),
        (DEAD, alert("SubscriberLagging", queue="notify.cases")),
        (STOPPED, alert("DeadLettersWaiting", queue="dept.tax.cases")),
    ],
    ids=lambda value: getattr(value, "name", None) or value.code,
)
def test_a_finding_hides_no_unrelated_alert(cause, other):
    assert not is_explained(other, [cause])
