"""`onehall demo token` and `onehall demo case` send a password that everybody knows, to the local platform only. The
commands that invent people fill no platform that may be a real one."""

from __future__ import annotations

from pathlib import Path

import pytest

from cli.demo import api_helpers, production_guard, sample_year, seed, stories
from tests.support.servers.command_line import call_command

LOCAL = {
    "ONEHALL_ENVIRONMENT": "local",
    "ONEHALL_BASE_URL": "http://127.0.0.1:8000",
    "ONEHALL_IDENTITY_DATABASE_URL": "postgresql://identity@127.0.0.1:1/identity",
    "ONEHALL_CASES_DATABASE_URL": "postgresql://cases@127.0.0.1:1/cases",
    "ONEHALL_RATING_DATABASE_URL": "postgresql://rating@127.0.0.1:1/rating",
}
ELSEWHERE = {
    "ONEHALL_BASE_URL": "https://hall.example",
    **{name: f"postgresql://db.hall.example/{name}" for name in LOCAL if name.endswith("_DATABASE_URL")},
}


@pytest.fixture
def asked(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> list[str]:
    """The URLs at which the commands would sign somebody in. The local platform was started as `LOCAL` says."""
    urls: list[str] = []
    monkeypatch.setattr(api_helpers, "get_token", lambda base, *_: urls.append(base) or "a token")
    monkeypatch.setattr(api_helpers, "file_case", lambda base, **_: urls.append(base) or "a number")
    monkeypatch.setattr(api_helpers, "receive_event", lambda base, *_: urls.append(base))
    monkeypatch.setenv("ONEHALL_STATE", str(tmp_path))
    write(tmp_path, LOCAL)
    return urls


def write(state: Path, settings: dict[str, str]) -> None:
    (state / "environment").write_text("".join(f"{name}={value}\n" for name, value in settings.items()))


@pytest.mark.parametrize("command", [("token", "officer"), ("case",), ("case", "--closed"), ("event", "cases", "1")])
@pytest.mark.parametrize(
    ("changed", "message"),
    [
        ({"ONEHALL_ENVIRONMENT": "production"}, "on local platforms only"),
        ({"ONEHALL_BASE_URL": "https://hall.example"}, "https://hall.example is not the local platform"),
    ],
)
def test_non_local_platform_is_never_contacted(
    asked: list[str], command: tuple[str, ...], changed: dict[str, str], message: str
) -> None:
    code, output, errors = call_command(LOCAL | changed, "demo", *command)
    assert (code, output, asked) == (2, "", [])
    assert message in errors


def test_local_platform_may_have_a_public_url(asked: list[str], tmp_path: Path) -> None:
    own = LOCAL | {"ONEHALL_BASE_URL": "http://hall.example:8000"}
    write(tmp_path, own)
    assert call_command(own, "demo", "token", "officer") == (0, "a token\n", "")
    assert call_command(LOCAL, "demo", "case") == (0, "a number\n", "")
    assert asked == ["http://hall.example:8000", "http://127.0.0.1:8000"]


@pytest.fixture
def invented(asked: list[str], monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The commands that have begun to invent people. Nobody but the commands themselves says where."""
    begun: list[str] = []
    for module, name in ((seed, "create"), (sample_year, "invent"), (stories, "play")):
        monkeypatch.setattr(module, name, lambda *_, name=name: begun.append(name))
    monkeypatch.setattr(production_guard, "is_real", lambda _, url: "real" in url)
    for name in (*LOCAL, "ONEHALL_DEMO"):
        # the commands set what the shell does not, and without the first line it would stay there after the test
        monkeypatch.setenv(name, "")
        monkeypatch.delenv(name)
    return begun


INVENTING = {"seed": "create", "year": "invent", "play": "play"}


@pytest.mark.parametrize("command", INVENTING)
@pytest.mark.parametrize("left", ["ONEHALL_BASE_URL", "ONEHALL_IDENTITY_DATABASE_URL"])
def test_stray_url_in_the_environment_requires_confirmation(invented: list[str], command: str, left: str) -> None:
    given = {left: ELSEWHERE[left]}
    code, _, errors = call_command(given, "demo", command)
    assert (code, invented) == (2, [])
    assert errors.startswith(f"onehall: {left} may lead to a platform that real people use")
    assert call_command(given, "demo", command, "--yes")[0] == 0
    assert invented == [INVENTING[command]]


NAMED = {"ONEHALL_ENVIRONMENT": "local"}
REAL = ELSEWHERE | {"ONEHALL_IDENTITY_DATABASE_URL": "postgresql://db.hall.example/real"}


@pytest.mark.parametrize("command", INVENTING)
@pytest.mark.parametrize("given", [{}, ELSEWHERE, ELSEWHERE | NAMED], ids=["local", "all-addresses", "named"])
def test_local_platform_and_test_platform_are_seeded(invented: list[str], command: str, given: dict[str, str]) -> None:
    assert call_command(given, "demo", command) == (0, "", "")
    assert invented == [INVENTING[command]]


@pytest.mark.parametrize("command", INVENTING)
@pytest.mark.parametrize(
    ("given", "message"),
    [
        (REAL, "ONEHALL_IDENTITY_DATABASE_URL may lead"),
        (REAL | NAMED, "ONEHALL_IDENTITY_DATABASE_URL may lead"),
        (ELSEWHERE | {"ONEHALL_ENVIRONMENT": "production"}, "on local platforms only"),
    ],
)
def test_platform_with_real_people_is_not_seeded(
    invented: list[str], command: str, given: dict[str, str], message: str
) -> None:
    code, _, errors = call_command(given, "demo", command)
    assert (code, invented) == (2, [])
    assert message in errors
