"""A compiled template on disk follows its source and the translations that are inlined in it."""

from pathlib import Path

import pytest
from jinja2 import DictLoader, Environment

from gateway.i18n import Catalogue
from gateway.web.template_cache import TemplateCache
from gateway.web.templates import InlineTranslations


def render(folder: Path, source: str = '{{ t("word") }}', word: str = "hall") -> str:
    translate = Catalogue("en")
    translate._messages = {"word": word}
    environment = Environment(
        loader=DictLoader({"page": source}),
        autoescape=True,
        extensions=[InlineTranslations],
        bytecode_cache=TemplateCache(translate, folder),
    )
    environment.globals["t"] = translate
    return environment.get_template("page").render()


def test_a_template_is_compiled_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    render(tmp_path)
    monkeypatch.delattr(Environment, "compile")
    assert render(tmp_path) == "hall"


def test_a_changed_translation_or_source_is_compiled_again(tmp_path: Path) -> None:
    assert render(tmp_path) == "hall"
    assert render(tmp_path, word="counter") == "counter"
    assert render(tmp_path, '{{ t("word") }}s', "counter") == "counters"


def test_a_truncated_entry_is_compiled_again(tmp_path: Path) -> None:
    render(tmp_path)
    (entry,) = tmp_path.iterdir()
    entry.write_bytes(entry.read_bytes()[:30])
    assert render(tmp_path) == "hall"


def test_a_cache_that_cannot_be_written_is_no_error(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    assert render(tmp_path / "file" / "templates") == "hall"
