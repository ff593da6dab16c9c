"""Creates the virtual environment and installs the locked requirements in it.

They are installed with uv, or with pip if uv is not available or fails.
"""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
from functools import cache
from pathlib import Path

from deploy.setup.build_stamps import BuildStamp
from deploy.setup.pip_settings import uv_environment
from deploy.setup.steps import StepFailed, Steps

FOLDER = Path(".venv")
PYTHON = str(FOLDER / "bin" / "python")
RUN_STANDALONE = (PYTHON, "gateway/styles/standalone.py")
UV = FOLDER / "bin" / "uv"
UV_LOCK = "deploy/setup/requirements.lock"

LOCKS = ("requirements/production.lock", "deploy/setup/local.lock")
DEVELOPMENT_LOCK = "requirements/development.lock"
OURSELVES = ("--no-build-isolation", "--no-deps", "--editable", ".")

STAMP = BuildStamp(FOLDER / "set-up-from", (*LOCKS, UV_LOCK, "requirements/production.in", "pyproject.toml"))
DEVELOPMENT_STAMP = BuildStamp(FOLDER / "development-set-up-from", (DEVELOPMENT_LOCK,))


def is_there() -> bool:
    """Return whether the environment has its Python. An upgrade of the system removes it, or puts another version in
    its place, which does not find the installed packages."""
    binary = Path(PYTHON).resolve()
    has_version = re.fullmatch(r"python3\.\d+", binary.name)
    return binary.exists() and (not has_version or (FOLDER / "lib" / binary.name).exists())


def is_current() -> bool:
    return is_there() and STAMP.is_current()


def discard_moved() -> None:
    """Remove the virtual environment if the checkout was moved or copied.

    An environment contains its own path, so it no longer works in another folder.
    """
    if STAMP.is_moved():
        shutil.rmtree(FOLDER)


async def create(steps: Steps) -> None:
    """Create the environment, unless there is one that works."""
    STAMP.file.unlink(missing_ok=True)
    # the set-up of another commit may have replaced the development packages, too
    DEVELOPMENT_STAMP.file.unlink(missing_ok=True)
    if not _works():
        await _make(steps)


async def install_requirements(steps: Steps) -> None:
    if not _has_uv():
        await _get_uv(steps)
    await _install_locks(steps, "python", "installing the locked Python packages", *LOCKS)


async def install_development(steps: Steps) -> None:
    """Add the packages of tests and checks. Those that a running platform uses have the same versions, and stay."""
    await _install_locks(steps, "development", "installing the packages of tests and checks", DEVELOPMENT_LOCK)
    DEVELOPMENT_STAMP.save()


async def install_ourselves(steps: Steps) -> None:
    await _install(steps, "onehall", "installing onehall itself", *OURSELVES)
    STAMP.save()


async def install_locked(steps: Steps, name: str, text: str) -> None:
    """Install the packages of `<name>.lock` in this folder, which most machines do not need."""
    if not _has_uv():
        await _get_uv(steps)
    await _install_locks(steps, name, text, f"deploy/setup/{name}.lock")


async def _install_locks(steps: Steps, name: str, text: str, *locks: str) -> None:
    await _install(steps, name, text, "--require-hashes", "--no-deps", *(f"--requirement={lock}" for lock in locks))


async def provide_site_generator(steps: Steps) -> None:
    await _provide_locked(steps, "docs", "installing Zensical, which builds the manual's site")


async def provide_sms_sdks(steps: Steps) -> None:
    await _provide_locked(steps, "sms-sdks", "installing the SDKs of the SMS providers")


async def provide_wechatpy(steps: Steps) -> None:
    await _provide_locked(steps, "wechatpy", "installing wechatpy, with which WeChat's encryption is compared")


async def _provide_locked(steps: Steps, name: str, text: str) -> None:
    stamp = BuildStamp(FOLDER / f"{name}-set-up-from", (f"deploy/setup/{name}.lock",))
    if not stamp.is_current():
        await install_locked(steps, name, text)
        stamp.save()


def _works() -> bool:
    """Return whether the environment works. It does not if its Python was removed, or if its creation was
    interrupted."""
    return is_there() and subprocess.run([*_pip(), "--version"], capture_output=True, check=False).returncode == 0


async def _make(steps: Steps) -> None:
    """Create the environment without pip, if possible.

    The locked packages contain a pip, and installing another one first takes as long as everything that uv does.
    """
    make = (sys.executable, "-m", "venv", "--clear", str(FOLDER))
    await steps.run("venv", "making .venv", *make, "--without-pip")
    if not _works():
        await steps.run("venv", "making .venv with a pip", *make)


def _pip() -> tuple[str, ...]:
    """Return the command for pip.

    It is the environment's own pip. Before the environment has one, it is the pip of the Python that has created the
    environment.
    """
    has_own = any(FOLDER.glob("lib/python*/site-packages/pip"))
    pip = (PYTHON, "-m", "pip") if has_own else (sys.executable, "-m", "pip", "--python", PYTHON)
    return (*pip, "--disable-pip-version-check", "--no-input")


async def _install(steps: Steps, name: str, text: str, *what: str) -> None:
    if _has_uv():
        uv = (str(UV), "pip", "install", "--python", PYTHON, "--no-progress")
        try:
            await steps.run(name, text, *uv, *what, extra_environment=_pip_settings())
        except StepFailed as failed:
            steps.print_line(f"uv failed, so pip does it, which takes longer; the reason is in {failed.log}")
        else:
            return
    await steps.run(f"{name}-pip", f"{text} with pip", *_pip(), "install", "--progress-bar=off", *what)


def _has_uv() -> bool:
    """Return whether uv is installed in the locked version."""
    version = Path(UV_LOCK).read_text().split()[0].removeprefix("uv==")
    return any(FOLDER.glob(f"lib/python*/site-packages/uv-{version}.dist-info"))


async def _get_uv(steps: Steps) -> None:
    only_uv = ("--require-hashes", "--no-deps", "--only-binary=:all:", "-r", UV_LOCK)
    try:
        await steps.run("uv", "getting uv", *_pip(), "install", "--progress-bar=off", *only_uv)
    except StepFailed as failed:
        steps.print_line(f"there is no uv, so pip installs, which takes longer; the reason is in {failed.log}")


@cache
def _pip_settings() -> dict[str, str]:
    result = subprocess.run([*_pip(), "config", "list"], capture_output=True, text=True, check=False)
    return uv_environment(result.stdout)
