"""Fetches the Python packages that a platform on one machine needs, and builds that of the platform itself.

Only wheels are fetched, because the other machine has no compiler. So the locked requirements say by name which package
cannot be had for an architecture.
"""

from __future__ import annotations

import re
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from importlib.metadata import PackageNotFoundError, requires
from pathlib import Path

from cli.offline.fetch_helpers import GLIBC, MACHINES, Bundle, NotFetched, run

_OLDEST_GLIBC = 5
_LOCKED = re.compile(r"^([\w.-]+)==.*?(?=^\S|\Z)", re.MULTILINE | re.DOTALL)


def fetch(bundle: Bundle) -> str:
    """Fetch all packages into the folder `python`. Every supported Debian can use the same ones."""
    locked = needed(bundle.checkout)
    folder = bundle.folder / "python"
    folder.mkdir(exist_ok=True)
    try:
        _download(bundle, "".join(locked.values()), folder)
    except NotFetched:
        lacking = [name for name, error in _download_each(bundle, locked) if error]
        # if not even one can be fetched, the cause is the connection to the package index
        if len(lacking) in (0, len(locked)):
            raise
        names = ", ".join(lacking)
        raise NotFetched(f"no wheel for {bundle.architecture} and Python {bundle.python_version}: {names}") from None
    return f"{len(locked)} packages"


def build(bundle: Bundle) -> str:
    """Build the platform's own wheel. The styles of pages and the fonts of documents are in it.

    The list of the locked requirements comes with it, because the other machine installs these and no others.
    """
    # the checkout has what builds it, and its Node.js may be that of the system
    how = ("--no-isolation", "--skip-dependency-check")
    with tempfile.TemporaryDirectory() as temporary:
        run(sys.executable, "-m", "build", *how, "--outdir", temporary, bundle.checkout)
        (wheel,) = Path(temporary).glob("*.whl")
        folder = bundle.folder / "python"
        folder.mkdir(exist_ok=True)
        (folder / wheel.name).write_bytes(wheel.read_bytes())
        (folder / "requirements.txt").write_text("".join(needed(bundle.checkout).values()))
    return wheel.name


def needed(checkout: Path) -> dict[str, str]:
    """Return the locked requirements of a platform on one machine, by their names, as they are in the lock files."""
    production, development = (
        {found[1]: found[0] for found in _LOCKED.finditer((checkout / name).read_text())}
        for name in ("requirements/production.lock", "requirements/development.lock")
    )
    local = (checkout / "requirements/local.in").read_text().splitlines()
    names = {"pip", *(line for line in local if line and not line.startswith(("#", "-")))}
    return production | {name: development[name] for name in _with_dependencies(names) if name in development}


def _with_dependencies(names: set[str]) -> set[str]:
    """Return these packages and all their dependencies. Only the dependencies of installed packages are known."""
    found: set[str] = set()
    while new := names - found:
        found |= new
        names = {_normal(re.split(r"[^\w.-]", line, maxsplit=1)[0]) for name in new for line in _requires(name)}
    return found


def _requires(name: str) -> list[str]:
    """Return the dependencies of a package. Return an empty list if the package is not installed: then only other
    systems or versions of Python need it."""
    try:
        return [line for line in requires(name) or () if "extra ==" not in line]
    except PackageNotFoundError:
        return []


def _normal(name: str) -> str:
    return re.sub(r"[-_.]+", "-", name).lower()


def _download_each(bundle: Bundle, locked: dict[str, str]) -> Iterator[tuple[str, str]]:
    """Try to download each requirement by itself. Yield its name and the error, which is empty after a success."""

    def try_download(requirement: str) -> str:
        with tempfile.TemporaryDirectory() as folder:
            try:
                _download(bundle, requirement, Path(folder))
            except NotFetched as error:
                return str(error)
            return ""

    with ThreadPoolExecutor(8) as pool:
        yield from zip(locked, pool.map(try_download, locked.values()), strict=True)


def _download(bundle: Bundle, requirements: str, folder: Path) -> None:
    machine = MACHINES[bundle.architecture]
    platforms = [f"manylinux_2_{minor}_{machine}" for minor in range(GLIBC, _OLDEST_GLIBC - 1, -1)]
    older = [f"{name}_{machine}" for name in ("manylinux2014", "manylinux2010", "manylinux1")]
    fitting = [part for name in (*platforms, *older) for part in ("--platform", name)]
    how = ("--quiet", "--require-hashes", "--no-deps", "--only-binary=:all:", "--disable-pip-version-check")
    with tempfile.NamedTemporaryFile("w", suffix=".txt") as file:
        file.write(requirements)
        file.flush()
        pip = (sys.executable, "-m", "pip", "download", *how, *fitting, "--python-version", bundle.python_version)
        run(*pip, "--dest", folder, "--requirement", file.name)
