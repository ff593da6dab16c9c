"""Installs RabbitMQ, PostgreSQL and Node.js into the virtual environment, if the system has none that we can use.

They come from conda-forge if this machine has a conda. Otherwise PostgreSQL and Node.js come from Python packages.
These are the last choice, because neither a distribution nor the makers of the programs publish them. The driver of
Firefox and SeaweedFS come from conda-forge only, and their tests are skipped without them.
"""

from __future__ import annotations

import shutil
import subprocess

from cli.common.conda import ONLY_CONDA_FORGE, find_conda
from cli.local.broker_binaries import BrokerMissing
from deploy.setup import environment
from deploy.setup.steps import StepFailed, Steps


async def provide_broker(steps: Steps) -> None:
    if not await _from_conda(steps, "broker", "installing RabbitMQ", "rabbitmq-server", "=4.2"):
        raise BrokerMissing


async def provide_database(steps: Steps, version: int | None) -> None:
    """Install a PostgreSQL for the local databases. With `version`, it can open the data that this version has
    created."""
    text = "installing a PostgreSQL for the local databases"
    if not await _from_conda(steps, "database", text, "postgresql", f"={version}" if version else ""):
        await environment.install_locked(steps, "database", text)


def has_node() -> bool:
    """Return whether there is a Node.js that is new enough."""
    find = (*environment.RUN_STANDALONE, "gateway.styles.node")
    return subprocess.run(find, capture_output=True, check=False).returncode == 0


async def provide_node(steps: Steps) -> None:
    text = "installing Node.js, which makes the page styles"
    if not await _from_conda(steps, "node", text, "nodejs", ">=26"):
        await environment.install_locked(steps, "node", text)


async def provide_seaweedfs(steps: Steps) -> None:
    """Install the object store of the long tests. Debian does not have it."""
    if not (shutil.which("weed") or any(environment.FOLDER.glob("programs/seaweedfs*/bin/weed"))):
        await _from_conda(steps, "seaweedfs", "installing SeaweedFS, an object store", "seaweedfs", "=4.18")


async def provide_geckodriver(steps: Steps) -> None:
    """Install the program with which tests drive Firefox. Debian does not have it."""
    if not (shutil.which("geckodriver") or any(environment.FOLDER.glob("programs/geckodriver*/bin/geckodriver"))):
        await _from_conda(steps, "geckodriver", "installing the driver of Firefox", "geckodriver", "")


async def _from_conda(steps: Steps, name: str, text: str, package: str, version: str) -> bool:
    conda = find_conda()
    if not conda:
        return False
    folder = environment.FOLDER / "programs" / f"{package}{version.lstrip('>=')}"
    create = (conda, "create", "--yes", "--prefix", str(folder), *ONLY_CONDA_FORGE, f"{package}{version}")
    try:
        await steps.run(name, text, *create)
    except BaseException as failed:
        # the next set-up would take half an installation for a whole one
        shutil.rmtree(folder, ignore_errors=True)
        if not isinstance(failed, StepFailed):
            raise
        steps.print_line(f"{conda} failed; the reason is in {failed.log}")
        return False
    return True
