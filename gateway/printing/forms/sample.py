"""A form with sample answers, on which its reviewer sees where answers and the confirmation will stand."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.question_kinds import KINDS
from chassis.domain.responses.confirmations import ConfirmationView
from chassis.domain.responses.form_prints import FormPrint
from chassis.domain.responses.paper_forms import PaperFormSample
from chassis.util import clock
from gateway.i18n import CATALOGUES
from gateway.printing.forms.printer import LANGUAGE, get_document
from onehall.contracts.questions import Form, Question


def describe_sample(sample: PaperFormSample) -> FormPrint:
    mark = CATALOGUES[LANGUAGE]("form-print.sample")
    form = FormPrint(
        item=sample["description"],
        document=sample["document"],
        layout=sample["layout"],
        answers=_name_answers(Form.of(sample["description"]).questions, sample["description"]["example"]),
        check_code=mark,
        is_masked=False,
        number=mark,
        confirmation=None,
        is_confirmed_by_applicant=True,
    )
    document = get_document(form)
    if not document.is_signed_on_paper:
        form["confirmation"] = ConfirmationView(
            document=document.code,
            sequence=1,
            at=clock.now().isoformat(),
            name=mark,
            capacity="applicant",
            assurance=0,
            statement=document.statement,
            is_current=True,
        )
    return form


def _name_answers(questions: Mapping[str, Question], example: Mapping[str, Any]) -> dict[str, Any]:
    """All texts have the same example. With its question's title instead, one in the wrong place stands out."""
    named = dict(example)
    for name, question in questions.items():
        if question.columns and name in example:
            named[name] = [_name_answers(question.columns, row) for row in example[name]]
        elif example.get(name) == KINDS["text"].example:
            named[name] = question.title[LANGUAGE]
    return named
