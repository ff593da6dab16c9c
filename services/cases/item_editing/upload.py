"""Replaces a draft's source by an uploaded file, if that has no error."""

from __future__ import annotations

from base64 import b64decode
from pathlib import Path
from typing import Final

from chassis.domain.responses.item_editing import Source
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.in_memory import LANGUAGES
from services.cases.catalogue.source import file_reader, file_validation
from services.cases.catalogue.source.decompiler import lift
from services.cases.core.transaction import Transaction
from services.cases.item_editing import commands, draft_validation, queries
from services.cases.item_editing.bundles.proposals import load_parts
from services.cases.item_editing.domain import Draft
from services.cases.rules.validation import field_error

_MAX_ERRORS: Final = 50


def upload_source(tx: Transaction, code: str, base64: str, revision: int) -> None:
    """A wrong file is refused with the rule `lines`, whose value lists the file's errors in each language."""
    draft = queries.require_own(tx, code)
    commands.save_draft(tx, draft.code, _checked(tx, draft, b64decode(base64)), revision)


def _checked(tx: Transaction, draft: Draft, content: bytes) -> Source:
    report = file_validation.Report()
    try:
        file = file_reader.read(Path(f"{draft.code}.yaml"), content)
    except BrokenCatalogue as broken:
        report.errors = broken.errors
    else:
        # the limits come first, because they bound how long the check takes
        draft_validation.require_savable(file.content, draft.source)
        report.files.append(file)
        parts = list(load_parts(tx, file.content).values())
        report.errors += file_validation.complete_joint_items([file], parts)
        file_validation.check_each(report)
    if report.errors:
        lines = {tag: report.describe(report.errors, tag)[:_MAX_ERRORS] for tag in LANGUAGES}
        raise InvalidInput([field_error("/source", "lines", lines)])
    source = file.content if file.is_source else lift(file.content)
    return {key: value for key, value in source.items() if key != "version"}
