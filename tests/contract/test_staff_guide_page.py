"""The guide for staff in the manual has the texts of the page `/help/staff`."""

from __future__ import annotations

import shutil
from pathlib import Path

from deploy.check import staff_guide


def test_a_page_that_differs_from_the_help_texts_is_reported(tmp_path: Path) -> None:
    for page in staff_guide.PAGES.values():
        (tmp_path / page).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(staff_guide.ROOT / page, tmp_path / page)
    assert list(staff_guide.find_errors(tmp_path)) == []

    chinese = tmp_path / staff_guide.PAGES["zh-Hans"]
    chinese.write_text(chinese.read_text().replace("批错了", "办错了"))
    (error,) = staff_guide.find_errors(tmp_path)
    assert str(staff_guide.PAGES["zh-Hans"]) in error
    assert staff_guide.COMMAND in error
