"""The first `make run` fetches the fonts after the start. Documents wait for them, but never in vain."""

from types import SimpleNamespace

import pytest

from cli.local import font_download
from cli.local.font_download import fetch_fonts_afterwards
from cli.local.state import State
from gateway.printing import fonts


class Waits(Exception):
    pass


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """The missing folder of the fonts. Waiting for it raises `Waits`."""

    def sleep(_seconds):
        raise Waits

    folder = tmp_path / "build"
    monkeypatch.setattr(fonts, "time", SimpleNamespace(sleep=sleep))
    monkeypatch.setattr(fonts, "FONTS", folder)
    monkeypatch.setattr(font_download, "FONTS", folder)
    monkeypatch.setattr(font_download, "COMMAND", ("mkdir", str(folder)))
    return folder


def test_documents_wait_until_the_fonts_are_fetched(folder, tmp_path):
    with fetch_fonts_afterwards(State(tmp_path)), pytest.raises(Waits):
        fonts.wait_for_fonts()
    assert folder.is_dir()


def test_documents_go_on_when_another_command_has_fetched_the_fonts(folder, tmp_path):
    with fetch_fonts_afterwards(State(tmp_path)):
        folder.mkdir()
        fonts.wait_for_fonts()


def test_nobody_waits_after_a_failed_download(folder, tmp_path, monkeypatch):
    monkeypatch.setattr(font_download, "COMMAND", ("false",))
    with fetch_fonts_afterwards(State(tmp_path)):
        pass
    fonts.wait_for_fonts()
    assert not folder.exists()


@pytest.mark.parametrize(("command", "has_failed"), [("false", True), ("true", False)])
def test_a_failed_download_says_how_to_try_again(folder, tmp_path, monkeypatch, capsys, command, has_failed):
    monkeypatch.setattr(font_download, "COMMAND", (command,))
    with fetch_fonts_afterwards(State(tmp_path)):
        pass
    assert ("`make setup`" in capsys.readouterr().err) == has_failed


def test_an_interrupted_start_fetches_nothing(folder, tmp_path):
    with pytest.raises(KeyboardInterrupt), fetch_fonts_afterwards(State(tmp_path)):
        raise KeyboardInterrupt
    fonts.wait_for_fonts()
    assert not folder.exists()
