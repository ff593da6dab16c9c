"""A service gives up what does not end in time, and goes on with its stop."""

import os
import subprocess
import sys

import pytest

from tests.support.fakes.trace_collector import collecting

pytestmark = pytest.mark.slow

PATCHED = "import eventlet; eventlet.monkey_patch()"
EXPORT = """
from chassis.observability import span_export, tracing
span_export.STOP_SECONDS = 0.05
with tracing.exporting("cases"):
    tracing.start_span("work", "INTERNAL", None).end()
"""
SERVE = """
from unittest.mock import patch
from chassis.observability import http_server
http_server._SHUTDOWN_SECONDS = 0.05
server = http_server.serve("127.0.0.1", 0, {})
with patch("socket.create_connection", side_effect=OSError):
    server.stop()
assert server.socket.fileno() == -1
"""


def run_as_service(code, **settings):
    command = [sys.executable, "-c", PATCHED + code]
    return subprocess.run(command, env=os.environ | settings, capture_output=True, text=True, check=False)


def test_a_collector_that_hangs_does_not_crash_the_stop():
    with collecting() as collector, collector.hanging():
        ran = run_as_service(EXPORT, OTEL_EXPORTER_OTLP_ENDPOINT=collector.url)
    assert ran.returncode == 0, ran.stderr
    assert "the collector has not taken the last spans" in ran.stderr


def test_a_server_that_cannot_be_woken_is_closed():
    ran = run_as_service(SERVE)
    assert ran.returncode == 0, ran.stderr
