"""How many Python functions the most frequent requests call. This notices a slowdown without a clock.

A change that makes a request a tenth more expensive has to change its number here, and its commit gives the reason.
"""

import json
import subprocess
import sys

import pytest

from cli.local.platform import Platform
from tests.support.repository import ROOT

CALLS = {
    "filing": {"gateway": 580, "services": 1660},
    "home page": {"gateway": 2160, "services": 865},
    "worklist": {"gateway": 2050, "services": 1210},
    "officer's case page": {"gateway": 5750, "services": 3600},
    "citizen's case page": {"gateway": 4380, "services": 1100},
    "citizen's case page with news": {"gateway": 4410, "services": 1230},
}
TOLERANCE = 0.1
"""It also holds downwards, so that a gain is written down and cannot be lost again unnoticed."""


def test_the_most_frequent_requests_keep_their_function_call_counts(servers: Platform) -> None:
    counter = ["tests.support.checks.call_counter", str(servers.state.folder), servers.environment["ONEHALL_PORT"]]

    counted = json.loads(subprocess.check_output([sys.executable, "-m", *counter], cwd=ROOT))

    assert counted == {request: pytest.approx(calls, rel=TOLERANCE) for request, calls in CALLS.items()}
