"""An operator upgrades the previous release and goes back, as docs/operate/install/upgrade.md describes it.

`ONEHALL_TEST_PREVIOUS_IMAGE` names a ready image of that release; without it, the test builds one.
"""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from bench.released.versions import RELEASED
from tests.compose.docker import docker, new_project_name
from tests.compose.upgrade_walkthrough import Release, Upgrade
from tests.support.repository import ROOT

pytestmark = [pytest.mark.long, pytest.mark.timeout(3_600)]


def provide_release(checkout: Path, image: str, given_image: str | None) -> Release:
    if given_image:
        docker("tag", given_image, image)
    else:
        docker("build", "--tag", image, checkout)
    return Release(checkout, image)


@pytest.fixture
def upgrade(tmp_path: Path) -> Iterator[Upgrade]:
    name = new_project_name()
    checkout = tmp_path / "previous"
    checkout.mkdir()
    archive = subprocess.run(["git", "archive", RELEASED[-1]], cwd=ROOT, capture_output=True, check=True)
    subprocess.run(["tar", "-x"], input=archive.stdout, cwd=checkout, check=True)
    previous = provide_release(checkout, f"onehall:{name}-previous", os.environ.get("ONEHALL_TEST_PREVIOUS_IMAGE"))
    new = provide_release(ROOT, f"onehall:{name}-new", os.environ.get("ONEHALL_TEST_IMAGE"))
    walkthrough = Upgrade(tmp_path, name, previous, new)
    yield walkthrough
    walkthrough.close()
    docker("image", "rm", f"onehall:{name}", previous.image, new.image)


def test_the_previous_release_is_upgraded_and_the_operator_goes_back(upgrade: Upgrade, take_steps) -> None:
    take_steps(
        upgrade.start_without_optional_keys,
        upgrade.copy_a_template,
        upgrade.appoint_an_officer,
        upgrade.register_a_citizen,
        upgrade.approve_a_case,
        upgrade.refuse_missing_and_wrong_keys,
        upgrade.kill_the_conversion,
        upgrade.continue_the_upgrade,
        upgrade.go_back,
        upgrade.restore_with_the_previous_release,
        upgrade.restore_with_the_new_release,
    )
