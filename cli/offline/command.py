"""The command `onehall offline` itself. It decides what to fetch into the folder, and prints the result of each
step."""

from __future__ import annotations

import platform
import shutil
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import click

from chassis.util.state_folder import CHECKOUT
from cli.offline import checksums, compose_images, debian_packages, wheels
from cli.offline.fetch_helpers import MACHINES, Making, NotFetched

SCRIPTS = "deploy/offline"
ON_DEBIAN = {f"debian-{version}": version for version in debian_packages.RELEASES}
COMPOSE = "compose"
WAYS = (*ON_DEBIAN, COMPOSE)


@dataclass(frozen=True, slots=True)
class Step:
    """One thing to fetch. `methods` are the installation methods that need it, such as Compose."""

    name: str
    ways: set[str]
    fetch: Callable[[], str]


@click.command()
@click.argument("directory", type=click.Path(path_type=Path))
@click.option("--for", "ways", multiple=True, type=click.Choice(WAYS), help="For these only. Can be repeated.")
@click.option("--architecture", type=click.Choice(list(MACHINES)), help="Of the other machine, if it differs.")
def offline(directory: Path, ways: tuple[str, ...], architecture: str | None) -> None:
    """Write all that a machine without the internet needs.

    Run this in a checkout on a machine with the internet. Copy the new DIRECTORY to the other one, and follow its
    README.md. What cannot be fetched is named and left out.
    """
    if not (CHECKOUT / SCRIPTS).exists():
        raise click.ClickException("this needs a checkout of OneHall, from which it builds the platform")
    if directory.exists():
        raise click.ClickException(f"{directory} exists; name a new folder")
    directory.absolute().parent.mkdir(parents=True, exist_ok=True)
    # the folder gets its name only when it is complete
    new = Path(tempfile.mkdtemp(prefix=f".{directory.name}-", dir=directory.absolute().parent))
    try:
        new.chmod(0o755)
        digest = _make(Making(new, architecture or _here(), CHECKOUT), ways)
        new.rename(directory)
    except OSError as error:
        raise click.ClickException(f"nothing was written: {error}") from None
    finally:
        shutil.rmtree(new, ignore_errors=True)
    click.echo(f"{directory} is complete. Its README.md says how to go on.")
    click.echo(f"To see on the other machine that it is this folder: sha256sum {checksums.NAME} prints\n{digest}")


bundle = click.Command("bundle", callback=offline.callback, params=offline.params, help="Another name for `offline`.")


def _here() -> str:
    return next((name for name, machine in MACHINES.items() if machine == platform.machine()), "amd64")


def _make(making: Making, ways: tuple[str, ...]) -> str:
    """Fetch everything, and return the checksum of the whole folder. If nothing can be installed from it, or if
    something is missing that the user has named, raise `ClickException`."""
    fetched = _fetch_all(_steps(making, set(ways or WAYS)), making.folder)
    if not fetched or (ways and fetched != set(ways)):
        raise click.ClickException("nothing was written, because something is missing")
    if not fetched & ON_DEBIAN.keys():
        shutil.rmtree(making.folder / "python", ignore_errors=True)
    for script in (*(making.checkout / SCRIPTS).iterdir(), making.checkout / "deploy/setup/install-packages.sh"):
        shutil.copyfile(script, making.folder / script.name)
    for changelog in making.checkout.glob("CHANGELOG*.md"):
        shutil.copyfile(changelog, making.folder / changelog.name)
    shutil.copytree(making.checkout / "docs", making.folder / "docs")
    (making.folder / "architecture").write_text(f"{making.architecture}\n")
    return checksums.write(making.folder)


def _steps(making: Making, wanted: set[str]) -> list[Step]:
    on_debian = wanted & ON_DEBIAN.keys()
    steps = [Step("OneHall", on_debian, partial(wheels.build, making))] if on_debian else []
    for way in sorted(on_debian):
        version = ON_DEBIAN[way]
        steps.append(Step(f"packages of Debian {version}", {way}, partial(debian_packages.fetch, making, version)))
        name = f"packages of Python {wheels.PYTHONS[version]}"
        steps.append(Step(name, {way}, partial(wheels.fetch, making, version)))
    return [*steps, Step("images", {COMPOSE}, partial(compose_images.fetch, making))] if COMPOSE in wanted else steps


def _fetch_all(steps: list[Step], folder: Path) -> set[str]:
    """Run all steps at the same time. Return the installation methods for which everything was fetched."""
    begun = time.monotonic()

    def tell(line: str) -> None:
        click.echo(f"[{time.monotonic() - begun:4.0f} s] {line}")

    def lacking(step: Step) -> set[str]:
        try:
            tell(f"{step.name}: {step.fetch()}")
        except NotFetched as error:
            tell(f"{step.name}: {error}\nSo the folder is not for {' and '.join(sorted(step.ways))}.")
            return step.ways
        return set()

    with ThreadPoolExecutor() as pool:
        left_out = set().union(*pool.map(lacking, steps))
    for way in left_out:
        shutil.rmtree(folder / way, ignore_errors=True)
    return set().union(*(step.ways for step in steps)) - left_out
