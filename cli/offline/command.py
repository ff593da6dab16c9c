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
from cli.common.suggestions import Choice
from cli.offline import checksums, compose_images, debian_packages, interpreter, wheels
from cli.offline.fetch_helpers import MACHINES, Bundle, NotFetched

SCRIPTS = "deploy/offline"
ON_DEBIAN = {f"debian-{version}": version for version in debian_packages.RELEASES}
COMPOSE = "compose"
INSTALL_METHODS = (*ON_DEBIAN, COMPOSE)


@dataclass(frozen=True, slots=True)
class Step:
    """One thing to fetch. `methods` are the installation methods that need it, such as Compose."""

    name: str
    methods: set[str]
    fetch: Callable[[], str]


@click.command()
@click.argument("directory", type=click.Path(path_type=Path))
@click.option("--for", "methods", multiple=True, type=Choice(INSTALL_METHODS), help="For these only. Can be repeated.")
@click.option("--architecture", type=Choice(list(MACHINES)), help="Of the other machine, if it differs.")
def offline(directory: Path, methods: tuple[str, ...], architecture: str | None) -> None:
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
        digest = _make(Bundle(new, architecture or _here(), CHECKOUT), methods)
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


def _make(new_bundle: Bundle, methods: tuple[str, ...]) -> str:
    """Fetch everything, and return the checksum of the whole folder. If nothing can be installed from it, or if
    something is missing that the user has named, raise `ClickException`."""
    fetched = _fetch_all(_steps(new_bundle, set(methods or INSTALL_METHODS)), new_bundle.folder)
    if not fetched or (methods and fetched != set(methods)):
        raise click.ClickException("nothing was written, because something is missing")
    if not fetched & ON_DEBIAN.keys():
        for name in ("python", interpreter.FOLDER):
            shutil.rmtree(new_bundle.folder / name, ignore_errors=True)
    for script in (
        *(new_bundle.checkout / SCRIPTS).iterdir(),
        new_bundle.checkout / "deploy/setup/install-packages.sh",
    ):
        shutil.copyfile(script, new_bundle.folder / script.name)
    shutil.copyfile(new_bundle.checkout / "CHANGELOG.md", new_bundle.folder / "CHANGELOG.md")
    shutil.copytree(new_bundle.checkout / "docs", new_bundle.folder / "docs")
    (new_bundle.folder / "architecture").write_text(f"{new_bundle.architecture}\n")
    return checksums.write(new_bundle.folder)


def _steps(new_bundle: Bundle, methods: set[str]) -> list[Step]:
    on_debian = methods & ON_DEBIAN.keys()
    steps = []
    if on_debian:
        steps.append(Step("OneHall", on_debian, partial(wheels.build, new_bundle)))
        steps.append(Step("Python", on_debian, partial(interpreter.fetch, new_bundle)))
        steps.append(Step("packages of Python", on_debian, partial(wheels.fetch, new_bundle)))
    for method in sorted(on_debian):
        version = ON_DEBIAN[method]
        steps.append(
            Step(f"packages of Debian {version}", {method}, partial(debian_packages.fetch, new_bundle, version))
        )
    return (
        [*steps, Step("images", {COMPOSE}, partial(compose_images.fetch, new_bundle))] if COMPOSE in methods else steps
    )


def _fetch_all(steps: list[Step], folder: Path) -> set[str]:
    """Run all steps at the same time. Return the installation methods for which everything was fetched."""
    begun = time.monotonic()

    def print_line(line: str) -> None:
        click.echo(f"[{time.monotonic() - begun:4.0f} s] {line}")

    def lacking(step: Step) -> set[str]:
        try:
            print_line(f"{step.name}: {step.fetch()}")
        except NotFetched as error:
            print_line(f"{step.name}: {error}\nSo the folder is not for {' and '.join(sorted(step.methods))}.")
            return step.methods
        return set()

    with ThreadPoolExecutor() as pool:
        left_out = set().union(*pool.map(lacking, steps))
    for method in left_out:
        shutil.rmtree(folder / method, ignore_errors=True)
    return set().union(*(step.methods for step in steps)) - left_out
