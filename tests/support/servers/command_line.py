"""Runs `onehall` as an operator calls it, but in the process of the tests: starting a new process would take longer
than most of its commands."""

from __future__ import annotations

import io
import json
import re
import sys
from collections.abc import Mapping
from contextlib import redirect_stderr, redirect_stdout
from typing import Any

import click
import pytest

from cli.__main__ import dispatch
from cli.common.cases_context import casework_settings
from cli.common.settings_and_databases import operator_settings


def call_command(environment: Mapping[str, str], *arguments: str, is_terminal: bool = False) -> tuple[int, str, str]:
    """Run `onehall` with these arguments and environment variables. Return its exit code, its output and its errors."""
    code, output, errors = 0, _stream(), _stream()
    with pytest.MonkeyPatch.context() as patch, redirect_stdout(output), redirect_stderr(errors):
        for name, value in environment.items():
            patch.setenv(name, value)
        if is_terminal:
            patch.setattr(output, "isatty", lambda: True)
            patch.setenv("COLUMNS", "250")
        patch.setattr(sys, "argv", ["onehall", *arguments])
        operator_settings.cache_clear()
        casework_settings.cache_clear()
        try:
            dispatch()
        except SystemExit as end:
            # as Python does if the program ends with a text
            code = 1 if isinstance(end.code, str) else int(end.code or 0)
        finally:
            operator_settings.cache_clear()
            casework_settings.cache_clear()
    return code, _written(output), _written(errors)


def run_command(environment: Mapping[str, str], *arguments: str) -> str:
    """Run `onehall` with these arguments and environment variables, and return its output. The test fails if the
    command fails."""
    code, output, errors = call_command(environment, *arguments)
    assert code == 0, errors
    return output


def read_json_lines(output: str) -> list[dict[str, Any]]:
    """Return the records of a list that a command has printed into a pipe."""
    return [json.loads(line) for line in output.splitlines()]


def read_table(output: str) -> list[dict[str, str]]:
    """Return the rows of a table that a command has printed with `is_terminal`, each with its cells by heading."""
    headings, *rows = (re.split(r" {2,}", line) for line in click.unstyle(output).splitlines())
    return [dict(zip(headings, row, strict=False)) for row in rows]


def standard_input(text: str, encoding: str = "utf-8") -> io.TextIOWrapper:
    """Return a file with this text, from which a command reads as if somebody typed it."""
    return io.TextIOWrapper(io.BytesIO(text.encode(encoding)), encoding="utf-8")


class _Open(io.RawIOBase):
    def __init__(self, written: bytes) -> None:
        self._written = written

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: bytearray) -> int:  # type: ignore[override]
        assert self._written, "the command waits for more input than the test gave it"
        given, self._written = self._written[: len(buffer)], self._written[len(buffer) :]
        buffer[: len(given)] = given
        return len(given)


def open_pipe(written: bytes) -> io.TextIOWrapper:
    """Return a standard input that contains these bytes and never ends, as if a program had written them and kept the
    pipe open."""
    return io.TextIOWrapper(io.BufferedReader(_Open(written)), encoding="utf-8")


def _stream() -> io.TextIOWrapper:
    """Return a file for text and bytes, because some commands write bytes."""
    return io.TextIOWrapper(io.BytesIO(), encoding="utf-8", newline="")


def _written(stream: io.TextIOWrapper) -> str:
    stream.flush()
    return stream.buffer.getvalue().decode()  # type: ignore[attr-defined]
