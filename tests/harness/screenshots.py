"""Retakes the pictures that the READMEs and the docs link: `.venv/bin/python -m tests.harness.screenshots`.

Each language gets a new platform, so that its sample data is in that language, too.
"""

from __future__ import annotations

import argparse
import os
import re
from collections.abc import Set
from pathlib import Path
from unittest.mock import patch

from cli.local.demo_activity import DemoActivity
from cli.local.platform import Platform
from tests.pictures import four_channels, outage
from tests.pictures.camera import FOLDERS, open_camera
from tests.pictures.pages import SCREENSHOTS
from tests.pictures.sample_cases import file_cases
from tests.support.factories.demo_users import People
from tests.support.repository import ROOT
from tests.support.servers.platforms import fresh

PORT = int(os.environ.get("ONEHALL_PORT", "8000")) + 12_000
NAMES = (four_channels.NAME, *(screenshot.name for screenshot in SCREENSHOTS), *outage.NAMES)


def find_linked_names(language: str) -> set[str]:
    names = set()
    for page in (*ROOT.glob("README*.md"), *ROOT.glob("docs/**/*.md")):
        for link in re.findall(r"\]\(([^)]+\.png)\)", page.read_text(encoding="utf-8")):
            picture = (page.parent / link).resolve()
            if picture.parent == FOLDERS[language]:
                names.add(picture.stem)
    return names


def take(platform: Platform, language: str, names: Set[str]) -> None:
    people = People(platform)
    with open_camera(platform.environment["ONEHALL_BASE_URL"], language) as camera:
        if four_channels.NAME in names:
            four_channels.take(camera, people)
        if screenshots := [screenshot for screenshot in SCREENSHOTS if screenshot.name in names]:
            numbers = file_cases(camera, people)
            for screenshot in screenshots:
                screenshot.take(camera, numbers)
        if not names.isdisjoint(outage.NAMES):
            outage.take(camera, platform, people, names)
    people.leave()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", help=f"take these pictures instead: {', '.join(NAMES)}")
    parser.add_argument("--language", choices=FOLDERS, help="only this language")
    arguments = parser.parse_args()
    for language in [arguments.language] if arguments.language else FOLDERS:
        names = set(arguments.names) or find_linked_names(language)
        if unknown := names - set(NAMES):
            parser.error(f"no such picture: {', '.join(sorted(unknown))}; --help lists them")
        with fresh(Path(os.environ.get("ONEHALL_STATE", "var")) / "pictures", PORT) as platform:
            platform.up()
            # the demo writes its sample data in the language of the terminal
            locale = "C.UTF-8" if language == "en" else "zh_CN.UTF-8"
            with patch.dict(os.environ, LC_ALL=locale), DemoActivity(platform) as activity:
                activity.wait()
                take(platform, language, names)


if __name__ == "__main__":
    main()
