"""`python -m deploy.check.staff_guide` writes the guide for staff into the manual, in English and in Chinese.

The texts are those of the page `/help/staff`. So people can read the guide before there is a platform.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from gateway.i18n import CATALOGUES, Catalogue
from gateway.pages.department.staff_guide import GROUPS, Group

ROOT: Final = Path(__file__).resolve().parents[2]
PAGES: Final = {"en": Path("docs/staff/situations.md"), "zh-Hans": Path("docs/zh-Hans/staff/situations.md")}
HEADS: Final = {"en": "| situation | what to do |", "zh-Hans": "| 情况 | 怎么办 |"}
COMMAND: Final = "python -m deploy.check.staff_guide"
BEGIN, END = f"<!-- guide: written by `{COMMAND}` -->", "<!-- end of guide -->"


def tables(language: str) -> str:
    """Return the situations in Markdown: a table for each group."""
    translate = CATALOGUES[language]
    return "\n\n".join(
        "\n".join(
            (
                f"## {translate(f'staff-guide.of-{group.name}')}\n",
                HEADS[language],
                "|---|---|",
                *_rows(group, translate),
            )
        )
        for group in GROUPS
    )


def _rows(group: Group, translate: Catalogue) -> Iterator[str]:
    for each in group.situations:
        steps = (f"{number}. {step}" for number, step in enumerate(each.steps(translate), 1))
        # a step may speak of "the page below"
        where = f"→ {translate(each.key)}: `{each.address}`"
        yield f"| {translate(f'staff-guide.{each.name}')} | {'<br>'.join((*steps, where))} |"


def written_into(text: str, language: str) -> str:
    """Return the text of a page with the guide in it. Raise `LookupError` if the page has no place for it."""
    section = re.compile(f"{re.escape(BEGIN)}.*?{re.escape(END)}", re.DOTALL)
    if not section.search(text):
        raise LookupError(f"there is no {BEGIN}")
    return section.sub(lambda _: f"{BEGIN}\n\n{tables(language)}\n\n{END}", text)


def find_errors(root: Path) -> Iterator[str]:
    for language, page in PAGES.items():
        text = (root / page).read_text()
        try:
            if written_into(text, language) != text:
                yield f"{page} is not what `/help/staff` says: run `{COMMAND}`"
        except LookupError as error:
            yield f"{page}: {error}"


def main() -> None:
    for language, page in PAGES.items():
        (ROOT / page).write_text(written_into((ROOT / page).read_text(), language))


if __name__ == "__main__":
    main()
