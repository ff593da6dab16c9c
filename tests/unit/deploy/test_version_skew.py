from pathlib import Path

import pytest

from deploy.check import version_skew
from deploy.check.version_skew import find_problems

# a template, because the check reads this file, too
MARKER = "# Version skew with {}: its gateways read this"


@pytest.mark.parametrize("path", ["gateway/city.py", "tests/unit/test_city.py", "chassis/migrate.py"])
@pytest.mark.parametrize(("release", "next_release"), [("0.5", "0.6"), ("0.9", "0.10"), ("0.9", "1.0")])
def test_a_marker_lasts_for_one_release(path: str, release: str, next_release: str) -> None:
    text = f"import os\n{MARKER.format(release)}"
    assert list(find_problems(path, text, previous=release)) == []
    (problem,) = find_problems(path, text, previous=next_release)
    assert problem.startswith(f"{path}:2: only {next_release} runs beside this release, and {release} does not")


def test_the_first_release_of_a_major_version_has_overdue_markers(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "gateway").mkdir()
    (tmp_path / "gateway/city.py").write_text(f"{MARKER.format('0.8')}\n{MARKER.format('0.9')}\n")
    monkeypatch.setattr(version_skew, "_ROOT", tmp_path)
    monkeypatch.setattr(version_skew, "PREVIOUS", "0.9")
    with pytest.raises(SystemExit, match=r"^gateway/city.py:1: [^\n]*$"):
        version_skew.main()


@pytest.mark.parametrize(
    "comment",
    [
        "# the previous release reads this",
        "# this is for the previous\n    # release\nPAUSE = 0.5",
        "// Earlier releases lack it",
        "{# an older `cases` does not send it #}",
        "-- replicas of release 0.5 write this",
    ],
)
def test_a_comment_that_would_never_become_overdue_is_found(comment: str) -> None:
    assert len(list(find_problems("gateway/city.py", comment, previous="0.5"))) == 1


@pytest.mark.parametrize(
    "comment",
    [
        "# releases up to 0.2 have stored no texts",
        "# an older version of the item",
        MARKER.format("0.5") + ", and\n# replicas of 0.5 write it",
    ],
)
def test_stored_data_and_marked_code_pass(comment: str) -> None:
    assert list(find_problems("gateway/city.py", comment, previous="0.5")) == []
