"""Traditional Chinese is derived from Simplified, and its catalogues hold only exceptions."""

from __future__ import annotations

import pytest
from babel.messages.pofile import escape, read_po

from chassis.util import traditional_texts
from chassis.util.chinese_scripts import to_traditional
from chassis.util.po_files import read_catalogue, read_messages
from chassis.util.traditional_texts import derive_traditional
from tests.support.repository import find_files


@pytest.fixture(scope="module")
def exception_files():
    return [path for package in ("chassis", "cli", "gateway") for path in find_files(package, "zh-Hant.po")]


def write(path, **texts):
    path.write_text("".join(f'msgid "{key}"\nmsgstr "{text}"\n\n' for key, text in texts.items()), encoding="utf-8")


@pytest.mark.parametrize(
    ("simplified", "traditional"),
    [
        ("登录后上传“{name}”", "登入後上載「{name}」"),
        ("文件夹里的文件", "資料夾裏的檔案"),
        ("点击即表示同意", "點擊即表示同意"),
        ("按法定程序到办理地点“市民中心”", "按法定程序到辦理地點「市民中心」"),
        ("手机号和手机号码", "手機號碼和手機號碼"),
    ],
)
def test_the_longest_word_of_the_glossary_wins(simplified, traditional):
    assert derive_traditional(simplified) == traditional


def test_names_are_not_reworded():
    assert to_traditional("市大数据信息中心") == "市大數據信息中心"


def test_an_exception_replaces_only_its_own_text(tmp_path):
    write(tmp_path / "zh-Hans.po", line="队列", save="保存")
    assert read_catalogue(tmp_path, "zh-Hant") == {"line": "佇列", "save": "儲存"}
    write(tmp_path / "zh-Hant.po", line="隊列")
    assert read_catalogue(tmp_path, "zh-Hant") == {"line": "隊列", "save": "儲存"}


def test_derived_texts_are_cached_until_their_source_or_the_rules_change(tmp_path, monkeypatch):
    write(tmp_path / "zh-Hans.po", button="保存")
    read_catalogue(tmp_path, "zh-Hant")
    write(tmp_path / "zh-Hans.po", button="上传")
    assert read_catalogue(tmp_path, "zh-Hant") == {"button": "上載"}
    monkeypatch.setattr(traditional_texts, "derive_traditional", to_traditional)
    assert read_catalogue(tmp_path, "zh-Hant") == {"button": "上載"}
    monkeypatch.setattr(traditional_texts, "read_rules", lambda: b"no glossary")
    assert read_catalogue(tmp_path, "zh-Hant") == {"button": "上傳"}


def test_no_exception_is_needless(exception_files):
    needless = []
    for path in exception_files:
        simplified = read_catalogue(path.parent, "zh-Hans")
        for key, text in read_messages(path).items():
            if key not in simplified or text == derive_traditional(simplified[key]):
                needless.append(f"{path}: {key}")
    assert needless == [], "delete these exceptions"


def test_no_exception_outlives_the_text_that_it_translates(exception_files):
    outdated = []
    for path in exception_files:
        simplified = read_catalogue(path.parent, "zh-Hans")
        with path.open("rb") as file:
            messages = [message for message in read_po(file) if message.id]
        for message in messages:
            source = escape(simplified[message.id])[1:-1].strip()
            if message.auto_comments != [source]:
                outdated.append(f"{path}: {message.id}: #. {source}")
    assert outdated == [], "delete each exception, or update it and give it this comment"
