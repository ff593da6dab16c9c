"""The manual names only commands that exist, and its tables and YAML examples can be read."""

from __future__ import annotations

import re
import shlex
import subprocess
import textwrap
from pathlib import Path

import click
import pytest
import yaml

from cli.__main__ import onehall
from onehall.contracts.topology import processes
from tests.support.repository import ROOT

PAGES = [*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md")]


def blocks(page: Path, language: str = r"\w*") -> list[str]:
    """Return the blocks of code on a page that are in this language."""
    return re.findall(rf"^ *```{language}\n(.*?)^ *```", page.read_text(), re.DOTALL | re.MULTILINE)


def codes(page: Path) -> set[str]:
    """Return the pieces of code on a page: in a line of text, and the lines of its blocks."""
    text = page.read_text()
    indented = re.findall(r"^ {4}.+(?:\n {4}.+)*", text, re.MULTILINE)
    lines = [line for block in [*blocks(page), *indented] for line in block.replace("\\\n", " ").splitlines()]
    return {*re.findall(r"`([^`\n]+)`", text), *map(str.strip, lines)}


def named(pattern: str) -> list[str]:
    return sorted({found for page in PAGES for code in codes(page) for found in re.findall(pattern, code)})


OF_ONEHALL = named(r"(?<![\w./-])(?<!-n )(?<!from )(?:\.venv/bin/)?onehall ([a-z][^`|;&)#]*)")
TARGETS = named(r"(?:^|[ (])make ([a-z][a-z-]*)")


@pytest.mark.parametrize("command_line", OF_ONEHALL)
def test_a_command_of_the_manual_exists_with_its_options(command_line):
    words = shlex.split(command_line.replace("'", "").replace("…", ""))
    command: click.Command = onehall
    context = click.Context(onehall)
    while isinstance(command, click.Group) and words and not words[0].startswith("-"):
        found = command.get_command(context, words.pop(0))
        assert found, command_line
        command = found
    known = {"--help", *(option for each in command.params for option in (*each.opts, *each.secondary_opts))}
    assert {word.partition("=")[0] for word in words if word.startswith("--")} <= known


def test_a_target_of_the_manual_is_in_the_makefile():
    assert len(TARGETS) > 5
    assert set(TARGETS) <= set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE))


def test_each_line_of_make_help_fits_100_columns():
    lines = subprocess.check_output(["make", "help"], cwd=ROOT, text=True).splitlines()
    assert len(lines) > 5
    assert [line for line in lines if len(line) > 100] == []


def test_the_examples_in_yaml_can_be_read():
    examples = [example for page in PAGES for example in blocks(page, "yaml")]
    assert len(examples) > 5
    for example in examples:
        assert list(yaml.safe_load_all(textwrap.dedent(example)))


def cells(line: str) -> int:
    return len(re.findall(r"(?<!\\)\|", line))


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_each_row_of_a_table_has_as_many_cells_as_its_head(page):
    """Further cells would not be shown."""
    text = re.sub(r"^ *```.*?^ *```", "", page.read_text(), flags=re.DOTALL | re.MULTILINE)
    for table in re.findall(r"(?:^ *\|.*\n)+", text, re.MULTILINE):
        head, line, *rows = table.splitlines()
        assert re.fullmatch(r" *\|(-+\|)+", line), head
        assert {cells(row) for row in (head, *rows)} == {cells(line)}, head


def test_no_table_was_joined_to_one_line():
    assert not [page.name for page in PAGES if re.search(r"\|-+\|.*\w", page.read_text())]


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
def test_the_guide_to_installing_has_the_command_of_each_process(process):
    assert f"`{' '.join(process.arguments)}`" in (ROOT / "docs/operate/install/compose.md").read_text()


def test_rpc_secret_rotation_guide_names_each_process_that_reads_it():
    row = re.compile(r"^\| `ONEHALL_RPC_SECRET` \| (.+?) \|", re.MULTILINE)
    pages = (ROOT / "docs/operate/install/settings.md", ROOT / "docs/operate/run/keys.md")
    readers, steps = (row.findall(page.read_text())[0] for page in pages)
    assert [name for name in readers.split(", ") if name not in steps] == []
