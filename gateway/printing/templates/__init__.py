"""The Typst templates. Each one gets its texts as JSON, already in the reader's language."""

from __future__ import annotations

from pathlib import Path
from typing import Final

FOLDER: Final = Path(__file__).parent

CASE_FILE: Final = FOLDER / "case_file.typ"
FORM: Final = FOLDER / "form.typ"
INVITATION_SLIPS: Final = FOLDER / "invitation_slips.typ"
LEADER_REPORT: Final = FOLDER / "leader_report.typ"
LETTERS: Final = FOLDER / "letters.typ"
ONE_CHARACTER: Final = FOLDER / "one_character.typ"
RATING_REPORT: Final = FOLDER / "rating_report.typ"
RECEIPT: Final = FOLDER / "receipt.typ"
RESULT: Final = FOLDER / "result.typ"
