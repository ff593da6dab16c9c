"""i18n of the CLI: text for people follows the locale of the environment, and machine-readable output is always in
English."""

from __future__ import annotations

import ast
import json
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from chassis.diagnostics import findings
from chassis.diagnostics.findings import Finding, Line, State
from cli.common import i18n
from cli.common.output import print_and_exit
from cli.doctor import command, hardening
from cli.local import monitoring, status, supervision
from cli.local.console import Failure
from tests.support.repository import ROOT, find_files
from tests.support.servers.command_line import call_command

CHINESE = ("zh-Hans", "zh-Hant")
TRANSLATED_SOURCES = [
    *find_files("cli/local", "*.py"),
    *find_files("cli/commands/backups", "*.py"),
    ROOT / "cli/common/output.py",
    ROOT / "cli/common/sheet_review.py",
    ROOT / "cli/commands/queues.py",
    ROOT / "cli/commands/catalogue/open_and_close.py",
    ROOT / "cli/commands/catalogue/document_links.py",
    ROOT / "cli/commands/catalogue/families.py",
    ROOT / "cli/commands/catalogue/family_sheet.py",
    ROOT / "cli/commands/catalogue/link_sheet.py",
]


@pytest.mark.parametrize(
    ("environment", "expected"),
    [
        ({}, "en"),
        ({"LANG": "C.UTF-8"}, "en"),
        ({"LANG": "zh_CN.UTF-8"}, "zh-Hans"),
        ({"LANG": "zh_HK.UTF-8"}, "zh-Hant"),
        ({"LANG": "zh_TW"}, "zh-Hant"),
        ({"LANG": "zh_CN.UTF-8", "LC_MESSAGES": "en_GB.UTF-8"}, "en"),
        ({"LANG": "en_GB.UTF-8", "LC_ALL": "zh_CN.UTF-8"}, "zh-Hans"),
        ({"LANG": "zh_CN.UTF-8", "LC_ALL": ""}, "zh-Hans"),
    ],
)
def test_language_follows_lc_all_then_lc_messages_then_lang(environment: dict[str, str], expected: str) -> None:
    assert i18n.current_language(environment) == expected


def placeholders(text: str) -> list[str]:
    """What a translation keeps: values, commands in code, and names of settings."""
    # Chinese has no plural, so it has only the number
    text = re.sub(r":[^{}|]+\|[^{}|]+\}", ":,}", text)
    return sorted(re.findall(r"\{[^}]*\}|`[^`]*`|ONEHALL_[A-Z_]+", text))


@pytest.mark.parametrize("translated", CHINESE)
def test_every_finding_is_translated_with_the_same_placeholders(translated: str) -> None:
    english, chinese = (findings.catalogue(each) for each in ("en", translated))
    assert english.keys() == chinese.keys()
    assert [key for key, text in english.items() if placeholders(text) != placeholders(chinese[key])] == []


def translatable_texts() -> set[str]:
    """Return every text that is handed to `translate` as it stands, printed as the end of a phase of the start, or the
    reason of a failure that people read."""
    texts = {status.DEMO, monitoring.MISSING, monitoring.NO_RULES, *supervision.REFUSALS.values()}
    for source in TRANSLATED_SOURCES:
        for node in ast.walk(ast.parse(source.read_text())):
            if isinstance(node, ast.Call) and re.search(r"\b(translate|phase|Failure)$", ast.unparse(node.func)):
                texts |= {each.value for each in ast.walk(node.args[0]) if isinstance(each, ast.Constant)}
    return texts - {"not all end", "supervisor does not end", "the ports are not free"}  # nobody reads these


@pytest.mark.parametrize("translated", CHINESE)
def test_messages_of_a_local_platform_are_translated(translated: str) -> None:
    known = i18n.catalogue(translated)
    assert len(translatable_texts()) > 20
    assert translatable_texts() - known.keys() == set()
    assert [text for text in known if placeholders(text) != placeholders(known[text])] == []


@pytest.mark.parametrize("translated", CHINESE)
def test_no_translation_is_unused(translated: str) -> None:
    written = {
        node.value
        for source in TRANSLATED_SOURCES
        for node in ast.walk(ast.parse(source.read_text()))
        if isinstance(node, ast.Constant)
    }
    assert i18n.catalogue(translated).keys() - written == set()


def test_a_failure_is_read_in_chinese_and_stays_english_for_set_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LC_ALL", "zh_CN.UTF-8")
    failure = Failure("initdb failed: {cause}", cause="no {space}")
    assert (failure.translated(), str(failure)) == ("initdb 失败：no {space}", "initdb failed: no {space}")


def test_startup_failure_is_reported_in_chinese(tmp_path: Path) -> None:
    code, _, output = call_command({"LC_ALL": "zh_CN.UTF-8", "ONEHALL_STATE": str(tmp_path)}, "up", "--port", "65535")
    assert (code, "ONEHALL_PORT=65535 太大" in output) == (2, True)


def printed(capsys: pytest.CaptureFixture[str], *lines: Line, as_json: bool = False, locale_tag: str = "en") -> str:
    with pytest.raises(SystemExit):
        print_and_exit(lines, as_json=as_json, language=locale_tag)
    return capsys.readouterr().out


def test_chinese_findings_are_printed_in_aligned_columns(capsys: pytest.CaptureFixture[str]) -> None:
    values = {"name": "rp-test", "left": timedelta(days=3), "ends_at": datetime(2027, 1, 5, tzinfo=UTC)}
    found = [Finding(State.NOTE, "client-ends", values), Finding(State.WRONG, "platform-down", next="onehall up")]
    output = printed(capsys, *(each.to_line("zh-Hans") for each in found), locale_tag="zh-Hans")
    assert output.splitlines()[:2] == [
        "提示  客户端 rp-test  该客户端将在 3 天后到期，最后一天是 2027-01-05",
        "故障  进程            所有进程都没有响应",
    ]
    assert "影响：平台没有运行，所有功能都无法使用" in output
    assert "下一步：" in output


@pytest.mark.parametrize("locale_tag", ["en", *CHINESE])
def test_the_next_step_for_a_weak_setting_is_in_the_language_of_the_rest(
    monkeypatch: pytest.MonkeyPatch, locale_tag: str
) -> None:
    monkeypatch.setenv("ONEHALL_RPC_SECRET", "short")
    lines = {found.code: found.to_line(locale_tag) for found in hardening._about_settings([])}
    assert lines["weak-short"].next == findings.catalogue(locale_tag)["weak.short.next"]
    assert [line.code for line in lines.values() if line.state == State.WELL and line.next] == []


def test_hardening_says_that_it_does_not_compare_the_secrets_of_processes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("chassis.config.hardening_checks.find_violations", lambda _: {})
    lines = {found.code: found.to_line() for found in hardening._about_settings([])}
    assert lines["weak-repeated"].state == State.WELL
    assert "different processes are not compared" in lines["weak-repeated"].says


def test_english_reads_no_catalogue_and_looks_as_before(capsys: pytest.CaptureFixture[str]) -> None:
    i18n.catalogue.cache_clear()
    output = printed(capsys, Line(State.WRONG, "登录 x", "refuses us", hurt="nobody can sign in", next="timedatectl"))
    assert output == (
        "WRONG 登录 x  refuses us\n            effect: nobody can sign in\n            next: timedatectl\n"
    )
    assert i18n.catalogue.cache_info().misses == 0


def test_json_output_is_the_same_in_every_locale(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("LC_ALL", "zh_CN.UTF-8")
    values = {"part": "mail", "provider": "mail", "ago": timedelta(hours=3)}
    found = Finding(State.WELL, "part-works", values, what="part.mail").to_line()
    (line,) = json.loads(printed(capsys, found, as_json=True))["lines"]
    assert (line["what"], line["says"]) == ("mail server", "it worked when it was last used, 3 h ago")


@pytest.mark.parametrize(
    ("locale", "more", "expected"),
    [("zh_CN.UTF-8", [], "请先运行"), ("zh_CN.UTF-8", ["--json"], "is missing: run"), ("C", [], "is missing: run")],
)
def test_missing_platform_error_is_translated_except_with_json(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, locale: str, more: list[str], expected: str
) -> None:
    monkeypatch.delenv("ONEHALL_ENVIRONMENT", raising=False)
    monkeypatch.setenv("ONEHALL_STATE", str(tmp_path))
    monkeypatch.setenv("LC_ALL", locale)
    with pytest.raises(SystemExit, match=expected) as ended:
        command.doctor.main(more, standalone_mode=False)
    assert str(tmp_path / "environment") in str(ended.value)
