"""The line that says what a result is about, with the applicant's words and the tick that stands in for it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from starlette.datastructures import FormData

from chassis.domain.responses.result_drafts import ResultDraft
from gateway.i18n import Catalogue
from gateway.pages.cases.approval_fields import is_no_subject
from gateway.pages.cases.result_edits import NO_SUBJECT_TICK
from gateway.web.page import text_in
from onehall.contracts.errors import Fault


@dataclass(frozen=True, slots=True)
class ShownSubject:
    input: str
    """The name and id of the input that takes the line."""
    words: str
    error: str


def is_refused(faults: Sequence[Fault]) -> bool:
    """The page asks for the line at its field. One press confirms a list of warnings, and would skip it."""
    return any(map(is_no_subject, faults))


def describe_subject(
    draft: ResultDraft, inputs: FormData, faults: Sequence[Fault], translate: Catalogue
) -> ShownSubject | None:
    if "subject" not in draft:
        return None
    subject = draft["subject"]
    name = subject["pointer"].removeprefix("/").replace("/", ".")
    is_empty = not text_in(inputs, name) and NO_SUBJECT_TICK not in inputs
    # `cases` looks for warnings only when all values are valid, and the officer should not be sent back twice
    will_be_refused = bool(faults) and is_empty and not draft["before"]
    error = ""
    if is_refused(faults) or will_be_refused:
        error = translate("result-draft.subject-needed")
    return ShownSubject(name, subject["words"] or "", error)
