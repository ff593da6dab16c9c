"""What `make bench` prints before it measures."""

import subprocess
import sys

import pytest

from tests.support.repository import ROOT


@pytest.mark.slow
def test_no_warning_of_a_library_is_printed() -> None:
    done = subprocess.run(
        [sys.executable, "-m", "bench", "--help"], cwd=ROOT, capture_output=True, text=True, check=True
    )

    assert "usage: make bench" in done.stdout
    assert done.stderr == ""
