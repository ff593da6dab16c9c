"""An operator's way from `.env.example` to an approved case and its restore, on a Docker engine: `make test-docker`."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.compose.docker import docker, new_project_name
from tests.compose.install_walkthrough import FirstHour
from tests.support.repository import ROOT

pytestmark = [pytest.mark.long, pytest.mark.timeout(3_600)]

GIVEN_IMAGE = os.environ.get("ONEHALL_TEST_IMAGE")


@pytest.fixture
def project() -> Iterator[str]:
    """The name of a Compose project, which is also the tag of its image."""
    name = new_project_name()
    if GIVEN_IMAGE:
        docker("tag", GIVEN_IMAGE, f"onehall:{name}")
    else:
        docker("build", "--tag", f"onehall:{name}", ROOT)
    yield name
    docker("image", "rm", f"onehall:{name}")


@pytest.fixture
def hour(tmp_path: Path, project: str) -> Iterator[FirstHour]:
    walkthrough = FirstHour(tmp_path, project)
    yield walkthrough
    walkthrough.close()


def test_an_operators_first_hour(hour: FirstHour, take_steps) -> None:
    take_steps(
        hour.start,
        hour.sign_the_operator_in,
        hour.update_the_clients,
        hour.copy_a_template,
        hour.appoint_an_officer,
        hour.register_a_citizen,
        hour.open_the_platform_page,
        hour.rotate_a_key,
        hour.approve_a_case,
        hour.let_a_department_in,
        hour.check_metrics,
        hour.run_doctor,
        hour.restart,
        hour.start_before_the_servers,
        hour.down_and_up,
        hour.back_up,
        hour.run_a_drill,
        hour.refuse_a_damaged_backup,
        hour.change_and_lose_data,
        hour.restore,
        hour.run_doctor,
    )
