"""A HEIC photo becomes a JPEG, and only a libheif without known vulnerabilities gets it."""

from __future__ import annotations

import asyncio
import ctypes
import io
import subprocess
from pathlib import Path

import pytest
from PIL import Image

from chassis.formats import sandbox_runner
from chassis.formats.errors import FileRefused
from chassis.formats.images.conversion import convert_to_fit
from chassis.util import libheif
from onehall.contracts.files import JPEG, MAX_BYTES
from tests.support.factories import heic_samples
from tests.support.gateway import sandbox_tasks

RED, BLUE, WHITE = (200, 30, 30), (30, 60, 200), (255, 255, 255)
STATUS = """\
Package: libde265-0
Status: install ok installed
Architecture: amd64
Version: {codec}

Package: libheif1
Status: {status}
Architecture: amd64
Version: {heif}

Package: other
Status: install ok installed
Version: 1.15.1-1+deb12u9
"""


def status(heif: str = "1.15.1-1+deb12u3", codec: str = "1.0.11-1+deb12u4", state: str = "install ok installed") -> str:
    return STATUS.format(heif=heif, codec=codec, status=state)


def test_installed_libheif_is_not_a_vulnerable_version() -> None:
    library = libheif.load()
    assert library is not None, libheif.ADVICE
    # CVE-2026-84383 is in 1.22.0 to 1.23.1, and every release up to 1.23.7 has further security fixes
    if libheif.version_of(library) < (1, 23, 7):
        assert libheif.version_of(library) == (1, 15, 1)
        installed = subprocess.check_output(["dpkg-query", "-W", "-f=${Version}", "libheif1"], text=True)
        subprocess.run(["dpkg", "--compare-versions", installed, "ge", "1.15.1-1+deb12u3"], check=True)


@pytest.mark.parametrize(
    ("version", "packages", "is_used"),
    [
        ((1, 23, 7), "", True),
        ((1, 24, 0), "", True),
        ((1, 23, 0), "", False),
        ((1, 23, 6), "", False),
        ((1, 15, 1), "", False),
        ((1, 15, 1), status(), True),
        ((1, 15, 1), status(heif="1.15.1-1+deb12u10", state="hold ok installed"), True),
        ((1, 15, 1), status(heif="1.15.1-1+deb12u2"), False),
        ((1, 15, 1), status(codec="1.0.11-1+deb12u2"), False),
        ((1, 15, 1), status(state="deinstall ok config-files"), False),
        ((1, 19, 7), status(heif="1.19.7-1~bpo12+1"), False),
    ],
    ids=lambda value: "" if isinstance(value, str) else str(value),
)
def test_only_a_version_with_all_fixes_is_used(tmp_path: Path, monkeypatch, version, packages, is_used) -> None:
    (tmp_path / "status").write_text(packages)
    monkeypatch.setattr(libheif, "DPKG_STATUS", tmp_path / "status")
    monkeypatch.setattr(ctypes, "CDLL", str)
    monkeypatch.setattr(libheif, "version_of", lambda _: version)
    assert (libheif.load() is not None) == is_used


@pytest.mark.slow
def test_with_a_vulnerable_libheif_heic_is_rejected_and_a_warning_is_logged(caplog) -> None:
    with pytest.raises(FileRefused, match="heic"):
        asyncio.run(sandbox_runner.call(sandbox_tasks.fit_with_outdated_libheif, lambda: io.BytesIO(heic_samples.HEIC)))
    assert libheif.ADVICE in caplog.text


@pytest.mark.parametrize(
    ("content", "size", "top_left", "bottom_right"),
    [
        (heic_samples.HEIC, (64, 48), BLUE, RED),
        (heic_samples.WITH_ALPHA, (64, 48), WHITE, RED),
        (heic_samples.WITH_PROFILE, (64, 48), BLUE[::-1], RED[::-1]),
        (heic_samples.LIKE_IOS_18, (48, 64), BLUE, RED),
    ],
    ids=["plain", "alpha", "profile", "like iOS 18"],
)
def test_it_becomes_a_jpeg_that_shows_what_the_phone_has_shown(content, size, top_left, bottom_right) -> None:
    made = convert_to_fit(io.BytesIO(content), [JPEG], MAX_BYTES)
    picture = Image.open(io.BytesIO(made), formats=["JPEG"])
    assert picture.size == size
    assert picture.getpixel((8, 8)) == pytest.approx(top_left, abs=25)
    assert picture.getpixel((size[0] - 8, size[1] - 8)) == pytest.approx(bottom_right, abs=25)
    assert b"Telephone" not in made


def test_too_many_pixels_are_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("chassis.formats.images.conversion.MAX_PIXELS", 64 * 48 - 1)
    with pytest.raises(FileRefused, match="image-size"):
        convert_to_fit(io.BytesIO(heic_samples.HEIC), [JPEG], MAX_BYTES)
