"""Checks that the pages' templates are readable, and made of the components in `gateway/templates/components`.

`python -m deploy.check.templates` checks all templates, or those in the files and folders that follow.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from gateway.web.template_loader import list_template_files

MAX_LINE_LENGTH: Final = 160
_COMPONENTS: Final = "components/"
_MARKUP: Final = {
    "field, ui.textarea, ui.select or ui.group": r"govuk-(?:form-group|input|textarea|select)\b",
    "radios, ui.checkboxes or ui.option": r"govuk-(?:radios|checkboxes)__input",
    "error_message": r"govuk-error-(?:message|summary)",
    "button": r"govuk-button|oh-link-button|oh-act(?![\w-])",
    "disclosure": r"<details\b",
    "file_picker": r'type="file"',
    "card": r"oh-(?:card|box)(?![\w-])",
    "row": r"oh-rows?(?![\w-])",
    "table": r"<table\b",
    "fact": r"govuk-summary-list__row",
    "status": r"govuk-tag",
    "notice": r"oh-(?:banner|warning)(?![\w-])|govuk-inset-text",
}
"""The markup that only a component writes, by the macro to use instead."""


def find_problems(name: str, source: str) -> Iterator[str]:
    for number, line in enumerate(source.splitlines(), 1):
        if len(line) > MAX_LINE_LENGTH:
            yield f"{name}:{number}: the line has {len(line)} characters; break it at {MAX_LINE_LENGTH}"
        if name.startswith(_COMPONENTS):
            continue
        for macro, markup in _MARKUP.items():
            if found := re.search(markup, line):
                yield f"{name}:{number}: use ui.{macro} instead of `{found[0]}`"


def main() -> None:
    chosen = [Path(argument).resolve() for argument in sys.argv[1:]]
    problems: list[str] = []
    for name, file in list_template_files().items():
        if not chosen or any(file.is_relative_to(path) for path in chosen):
            problems += find_problems(name, file.read_text(encoding="utf-8"))
    if problems:
        sys.exit("\n".join(problems))


if __name__ == "__main__":
    main()
