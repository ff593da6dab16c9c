"""Puts into words what a change of an officer's post would strand, for the page that asks before the change."""

from __future__ import annotations

from chassis.domain.responses.staff_changes import PostPreview
from gateway import city
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases
from gateway.web.impact_report import describe_unstaffed
from gateway.web.page import Page
from onehall.contracts.errors import ServiceUnavailable


async def describe_stranded_work(page: Page, preview: PostPreview) -> list[str]:
    """Return a sentence for each consequence, and none if the change strands nothing."""
    if preview["planned"] is None:
        return []
    known, translate = city.current(), page.translate
    sentences = []
    department = preview["last_officer_of"]
    if department and not _has_successor(department):
        name = translate.pick(known.department_name(department)) or department
        sentences.append(translate("stranded.last-officer", name=preview["name"], department=name))
    try:
        stranded = await page.call(cases.get_stranded_work, preview["planned"])
    except ServiceUnavailable, InternalError:
        # a stolen account must be disabled even while `cases` is down
        return [*sentences, translate("stranded.unknown")]
    if stranded["released"]:
        sentences.append(translate("stranded.released", name=preview["name"], cases=f"{stranded['released']:,}"))
    for office, text in describe_unstaffed(stranded["unstaffed"], translate, known.directory):
        sentences.append(f"{office} — {text}")
    return sentences


def _has_successor(code: str) -> bool:
    """The officers of a successor answer the messages and bad ratings of a merged department."""
    department = city.current().department(code)
    return department is not None and bool(department.get("successor"))
