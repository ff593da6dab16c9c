"""Reads the steps of a guide from its Markdown, and does in a browser and a terminal what they say."""

from __future__ import annotations

import re
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from playwright.sync_api import Locator, Page, expect

from tests.support.e2e.pages import follow
from tests.support.repository import ROOT

_BLOCK: Final = re.compile(r"^```\w+\n(.*?)^```", re.DOTALL | re.MULTILINE)
_PICTURE: Final = re.compile(r"^!\[.*", re.MULTILINE)


class Step:
    """`labels` are bold, `inputs` are in backticks, and `quotes` are what a page says. Tests unpack these lists whole,
    so they fail if the text gains or loses a label."""

    def __init__(self, markdown: str) -> None:
        self.blocks: list[str] = _BLOCK.findall(markdown)
        prose = " ".join(_PICTURE.sub("", _BLOCK.sub("", markdown)).split())
        self.labels: list[str] = re.findall(r"\*\*(.+?)\*\*", prose)
        self.inputs: list[str] = re.findall("`(.+?)`", prose)
        self.quotes: list[str] = re.findall('["“](.+?)["”]', prose)
        self.paths: list[str] = re.findall(r"<http://127\.0\.0\.1:8000(.*?)>", prose)


def read_sections(page: str, language: str = "en") -> dict[str, Step]:
    folder = ROOT / "docs"
    if language != "en":
        folder /= language
    sections = {}
    for section in (folder / page).read_text(encoding="utf-8").split("\n## ")[1:]:
        heading, _, text = section.partition("\n")
        sections[heading] = Step(text)
    return sections


def read_steps(reader: str, language: str = "en") -> list[Step]:
    return [step for heading, step in read_sections(f"{reader}/guide.md", language).items() if heading[0].isdigit()]


@dataclass(frozen=True)
class Window:
    page: Page

    def open(self, step: Step) -> None:
        [path] = step.paths
        self.page.goto(path)

    def find_control(self, label: str) -> Locator:
        """A label may be followed by a count or a hint, but an exact match comes first."""
        for name in (f"^\\s*{re.escape(label)}\\s*$", f"^\\s*{re.escape(label)}[\\s:]"):
            button = self.page.get_by_role("button", name=re.compile(name))
            link = self.page.get_by_role("link", name=re.compile(name))
            for found in (button, link):
                if found.count():
                    return found.first
        raise AssertionError(f"{self.page.url} has no “{label}”:\n{self.page.locator('body').aria_snapshot()}")

    def press(self, *labels: str) -> None:
        for label in labels:
            follow(self.find_control(label))

    def find_field(self, label: str) -> Locator:
        return self.page.locator("main").get_by_label(label).filter(visible=True).first

    def choose(self, label: str) -> None:
        self.page.get_by_label(label, exact=True).check()

    def expect_texts(self, *texts: str) -> None:
        for text in texts:
            expect(self.page.locator("body")).to_contain_text(text, use_inner_text=True)

    def read_case_number(self) -> str:
        return str(re.findall("20[0-9]{16}", self.page.locator("main").inner_text().replace(" ", ""))[0])


@dataclass(frozen=True)
class Terminal:
    folder: Path
    environment: dict[str, str]

    def run(self, script: str, exit_code: int = 0) -> str:
        done = subprocess.run(
            ["bash", "-ec", script], cwd=self.folder, env=self.environment, capture_output=True, text=True, check=False
        )
        assert done.returncode == exit_code, done.stdout + done.stderr
        return done.stdout

    def append(self, path: str, text: str) -> None:
        with (self.folder / path).open("a", encoding="utf-8") as file:
            file.write(text)

    def apply_diff(self, path: str, diff: str) -> None:
        lines = diff.splitlines(keepends=True)
        old = "".join(line[1:] for line in lines if not line.startswith("+"))
        new = "".join(line[1:] for line in lines if not line.startswith("-"))
        file = self.folder / path
        source = file.read_text(encoding="utf-8")
        assert source.count(old) == 1, old
        file.write_text(source.replace(old, new), encoding="utf-8")
