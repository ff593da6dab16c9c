"""The command `onehall catalogue read-form`, which shows the questions that are proposed for a blank form."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from cli.common.i18n import current_language
from cli.common.tables import Column, Record, escape_controls, print_table
from onehall.contracts.files import MAX_BYTES

if TYPE_CHECKING:
    from chassis.domain.paper_forms.proposal import Proposal

_COLUMNS: Final = (
    Column("QUESTION", "title"),
    Column("KIND", "kind"),
    Column("KNOWN", "known"),
    Column("CHOICES OR COLUMNS", lambda asked: asked["choices"] or [row["title"] for row in asked["rows"]], wraps=True),
    Column("SECTION", "section", is_optional=True),
)


@click.command("read-form")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object, for programs.")
def read_form(file: Path, as_json: bool) -> None:
    """Show the questions that are proposed for a blank form.

    FILE is a .docx, .doc or .wps file. This needs no platform, and saves nothing.
    """
    # imported here, because the other commands would wait for the gateway's code
    from chassis.formats.word.reader import BlankUnreadable, read_blank
    from gateway.i18n import CATALOGUES
    from gateway.pages.online_forms.proposals.proposer import propose

    texts = CATALOGUES[current_language()]
    with file.open("rb") as opened:
        content = opened.read(MAX_BYTES + 1)
    try:
        proposal = propose(asyncio.run(read_blank(content)))
    except BlankUnreadable as error:
        raise click.ClickException(texts(f"blank-unreadable.{error.reason}")) from error
    questions = _list_questions(proposal)
    titles = {question["code"]: question["title"] for question in questions}
    doubts = [
        {"reason": doubt.reason, "question": doubt.question, "text": texts(f"form-doubt.{doubt.reason}")}
        for doubt in proposal.doubts
        if doubt.question in (None, *titles)
    ]
    if as_json:
        form = {"title": proposal.title, "questions": questions, "statement": proposal.statement, "doubts": doubts}
        click.echo(json.dumps(form, ensure_ascii=False, indent=2))
        return
    click.echo(escape_controls(proposal.title))
    print_table(questions, _COLUMNS, empty="no questions")
    for doubt in doubts:
        subject = titles.get(doubt["question"], file.name)
        click.echo(escape_controls(f"warning: {subject}: {doubt['text']}"), err=True)


def _list_questions(proposal: Proposal) -> list[Record]:
    sections = {part.code: part.title for part in proposal.parts if part.use == "applicant"}
    return [
        {**_describe(question.code, question.source), "section": sections[question.part]}
        for question in proposal.questions
        if question.part in sections
    ]


def _describe(code: str, source: Mapping[str, Any]) -> Record:
    from gateway.pages.item_editor.conditions import choices_of, kind_of

    return {
        "code": code,
        "title": source["title"],
        "kind": kind_of(source),
        "unit": source.get("unit"),
        "optional": source.get("optional", False),
        "known": source.get("known"),
        "choices": list(choices_of(source).values()),
        "rows": [_describe(*column) for column in source.get("rows", {}).items()],
    }
