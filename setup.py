"""What pyproject.toml cannot say: the locked versions as requirements, and what is made for the wheel."""

from __future__ import annotations

import runpy
import shutil
import subprocess
import sys
from pathlib import Path

from setuptools import setup
from setuptools.command.build_py import build_py
from setuptools.command.sdist import sdist

HERE = Path(__file__).resolve().parent
MADE = ("gateway.styles.build", "gateway.printing.fonts.build")
RUNBOOKS = ("docs/operate/run/runbook.md", "docs/zh-Hans/operate/run/runbook.md")
record_commit = runpy.run_path(str(HERE / "onehall/contracts/release.py"))["record_commit"]


def names(file: str) -> set[str]:
    lines = (HERE / file).read_text().splitlines()
    return {line.strip() for line in lines if line and not line.startswith(("#", "-"))}


def locked(file: str) -> list[str]:
    """The same versions as in a checkout and in the image, which are those that were tried."""
    lines = (HERE / file).read_text().splitlines()
    return [line.split()[0] for line in lines if "==" in line and not line.startswith(("#", " "))]


class BuildWithGeneratedFiles(build_py):
    """Adds styles, fonts, the runbook and the commit. An editable install needs none of them from here."""

    def run(self) -> None:
        if not self.editable_mode:
            for module in MADE:
                subprocess.run([sys.executable, "gateway/styles/standalone.py", module], cwd=HERE, check=True)
        super().run()
        if not self.editable_mode:
            record_commit(Path(self.build_lib))
            for runbook in RUNBOOKS:
                packaged = Path(self.build_lib, "gateway/pages/platform/monitoring", runbook)
                packaged.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(HERE / runbook, packaged)


class SourcesWithCommit(sdist):
    def make_release_tree(self, base_dir: str, files: list[str]) -> None:
        super().make_release_tree(base_dir, files)
        record_commit(Path(base_dir))


local = [
    each for each in locked("requirements/development.lock") if each.split("==")[0] in names("requirements/local.in")
]
setup(
    cmdclass={"build_py": BuildWithGeneratedFiles, "sdist": SourcesWithCommit},
    install_requires=locked("requirements/production.lock"),
    extras_require={"local": local},
)
