"""`python -m deploy.docs_site` builds the manual into `build/docs/site` with Zensical, and fails on a broken link."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Final

import click
import yaml

from deploy.check.markdown import linked_files
from deploy.docs_site.navigation import site_menu

CONFIGURATION: Final = Path(__file__).with_name("zensical.yml")


class BuildFailed(Exception):
    """The message says which link or page is wrong."""


def build(root: Path, folder: Path) -> Path:
    """Build the site of the checkout `root` in `folder`, which is emptied first. Return the folder to publish."""
    configuration = yaml.safe_load(CONFIGURATION.read_text())
    configuration["nav"] = site_menu(root)
    shutil.rmtree(folder, ignore_errors=True)
    # Zensical reads one folder, but the manual also links to the changelog and to sample programs
    for file in {*manual_files(root), root / configuration["theme"]["logo"]}:
        copy = folder / configuration["docs_dir"] / file.relative_to(root)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(file, copy)
    (folder / CONFIGURATION.name).write_text(yaml.safe_dump(configuration))
    command = [sys.executable, "-m", "zensical", "build", "--strict", "--config-file", CONFIGURATION.name]
    result = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if result.returncode:
        raise BuildFailed(click.unstyle(result.stdout + result.stderr))
    site = folder / str(configuration["site_dir"])
    enable_chinese_search(site / "search.json")
    return site


def enable_chinese_search(index_file: Path) -> None:
    """Zensical segments Chinese text into words only if the index says that it is Chinese, and takes that from the
    language of the whole theme. English words are found either way."""
    index = json.loads(index_file.read_text())
    index["config"]["lang"] = ["zh"]
    index_file.write_text(json.dumps(index, ensure_ascii=False))


def manual_files(root: Path) -> set[Path]:
    """Return the manual's pages, and every file that can be reached from them by links."""
    unread = [*root.glob("*.md"), *root.glob("docs/**/*.md")]
    found = set(unread)
    while unread:
        page = unread.pop()
        for target in linked_files(page):
            if not target.exists() or not target.is_relative_to(root):
                raise BuildFailed(f"{page.relative_to(root)} links to {target}, which is not in the repository")
            if target.is_dir():
                raise BuildFailed(f"{page.relative_to(root)} links to the folder {target.name}; link to a file in it")
            if target not in found and target.suffix == ".md":
                unread.append(target)
            found.add(target)
    return found


def main() -> None:
    try:
        site = build(Path.cwd(), Path("build/docs"))
    except BuildFailed as failed:
        sys.exit(f"error: {failed}")
    sys.stdout.write(f"The site is in {site}. To read it: python3 -m http.server -b 127.0.0.1 -d {site} 7000\n")


if __name__ == "__main__":
    main()
