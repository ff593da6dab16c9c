"""Reads the firing alerts and the charts of the last hour from Prometheus' HTTP API."""

from __future__ import annotations

import asyncio
import json
import logging
import math
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, Final

import httpx2

from chassis.net.ca_bundle import authorities_for
from chassis.util import clock
from gateway.pages.platform.monitoring import chart_queries
from gateway.pages.platform.monitoring.alerts import Alert, merge_broker_alerts
from gateway.pages.platform.monitoring.charts import Chart, ChartName, Point

log = logging.getLogger(__name__)

TIMEOUT_SECONDS: Final = 2.5
MAX_RESPONSE_BYTES: Final = 4_000_000
STEP_SECONDS: Final = 30
WINDOW: Final = "2m"
"""The time over which rates are averaged. It contains two scrapes even if a city scrapes only once a minute."""

QUERIES: Final[Mapping[ChartName, str]] = {
    "filings": chart_queries.filings(WINDOW),
    "errors": chart_queries.errors(WINDOW),
    "delay": chart_queries.event_delay(WINDOW),
}

_HOUR: Final = 3600
_HEARTBEAT: Final = "AlertingWorks"
_RUNBOOK: Final = "operate/run/runbook.md#"
"""Each of our rules links to the runbook. A name would not tell them from a city's own, which may have a
`ProcessDown`, too."""


@dataclass(frozen=True, slots=True)
class Reading:
    alerts: tuple[Alert, ...] | None
    """Our firing alerts, the most urgent first. `None` if Prometheus could not be asked, or has not loaded our
    rules."""
    charts: tuple[Chart, ...]
    """Filings, errors and event delay. Empty if Prometheus has answered none of their queries."""


async def read(url: str) -> Reading:
    """Ask the Prometheus at `url`. This ends after `TIMEOUT_SECONDS`. It raises no error, because the Platform page
    must work whatever is at this URL."""
    try:
        client = _make_client(url)
    except Exception as error:
        _log_failure(error)
        return Reading(None, ())
    # whole steps, so that past values are the same in each reading
    end = int(clock.now().timestamp()) // STEP_SECONDS * STEP_SECONDS
    times = range(end - _HOUR, end + 1, STEP_SECONDS)
    async with client:
        alerts, series = await asyncio.gather(
            _read_alerts(client), asyncio.gather(*(_read_series(client, query, times) for query in QUERIES.values()))
        )
    if all(values is None for values in series):
        return Reading(alerts, ())
    charts = (_make_chart(name, times, values or {}) for name, values in zip(QUERIES, series, strict=True))
    return Reading(alerts, tuple(charts))


def _make_client(url: str) -> httpx2.AsyncClient:
    """Prometheus is in the platform's own network, so proxy settings are ignored."""
    parsed = httpx2.URL(url)
    return httpx2.AsyncClient(
        base_url=parsed.copy_with(username=None, password=None),
        auth=(parsed.username, parsed.password) if parsed.username else None,
        trust_env=False,
        verify=authorities_for(url),
    )


async def _read_alerts(client: httpx2.AsyncClient) -> tuple[Alert, ...] | None:
    try:
        found = await _get(client, "alerts")
        firing = [_parse_alert(alert) for alert in found["alerts"] if _is_ours(alert) and alert["state"] == "firing"]
    except Exception as error:
        _log_failure(error)
        return None
    alerts = [alert for alert in firing if alert.name != _HEARTBEAT]
    if len(alerts) == len(firing):
        log.warning("Prometheus has not loaded the platform's alert rules: %s does not fire", _HEARTBEAT)
        return None
    merged = merge_broker_alerts(alerts)
    return tuple(sorted(merged, key=lambda alert: (not alert.is_page, alert.since, alert.name, alert.subject)))


def _is_ours(alert: Mapping[str, Any]) -> bool:
    return _RUNBOOK in (alert.get("annotations") or {}).get("runbook", "")


def _parse_alert(alert: Mapping[str, Any]) -> Alert:
    labels = {name: str(value) for name, value in alert["labels"].items()}
    since = datetime.fromisoformat(alert["activeAt"]).astimezone(UTC)
    return Alert(labels["alertname"], labels.get("severity") == "page", since, labels)


async def _read_series(client: httpx2.AsyncClient, query: str, times: range) -> dict[int, float] | None:
    """Return the values by their time, without NaN and infinity, or `None` if the query has failed."""
    try:
        found = await _get(client, "query_range", query=query, start=times[0], end=times[-1], step=times.step)
        values = {round(at): float(value) for series in found["result"] for at, value in series["values"]}
    except Exception as error:
        _log_failure(error, logging.DEBUG)
        return None
    return {at: value for at, value in values.items() if math.isfinite(value)}


def _make_chart(name: ChartName, times: range, values: Mapping[int, float]) -> Chart:
    return Chart(name, tuple(Point(datetime.fromtimestamp(at, UTC), values.get(at)) for at in times))


async def _get(client: httpx2.AsyncClient, path: str, **parameters: str | int) -> Any:
    body = bytearray()
    async with asyncio.timeout(TIMEOUT_SECONDS), client.stream("GET", f"api/v1/{path}", params=parameters) as response:
        response.raise_for_status()
        async for chunk in response.aiter_bytes():
            body += chunk
            if len(body) > MAX_RESPONSE_BYTES:
                raise ValueError("the response is too large")
    return json.loads(body)["data"]


def _log_failure(error: Exception, level: int = logging.WARNING) -> None:
    """The error's own text is left out, because it may contain the URL."""
    reason = error.response.status_code if isinstance(error, httpx2.HTTPStatusError) else type(error).__name__
    log.log(level, "Prometheus could not be asked (%s): check ONEHALL_PROMETHEUS_URL", reason)
