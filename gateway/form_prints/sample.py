"""A form with sample answers, on which its reviewer sees where answers and the confirmation will stand."""

from __future__ import annotations

from chassis.domain.responses.confirmations import ConfirmationView
from chassis.domain.responses.form_prints import FormPrint
from chassis.domain.responses.paper_forms import PaperFormSample
from chassis.util import clock
from gateway.form_prints.printer import LANGUAGE, get_document
from gateway.i18n import CATALOGUES


def describe_sample(sample: PaperFormSample) -> FormPrint:
    mark = CATALOGUES[LANGUAGE]("form-print.sample")
    form = FormPrint(
        item=sample["description"],
        document=sample["document"],
        layout=sample["layout"],
        answers=sample["description"]["example"],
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
            digest="",
            is_current=True,
        )
    return form
