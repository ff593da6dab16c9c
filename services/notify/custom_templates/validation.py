"""Validates the custom templates that operators want to publish.

A text is a Jinja template that may use only a small part of the language: fields and conditions. So nobody can call a
function, read the attributes of an object, or write a text that never ends.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any, Final

from jinja2 import TemplateSyntaxError, meta, nodes

from onehall.contracts.errors import Fault, InvalidInput
from services.notify.domain import TicketFacts
from services.notify.kinds.table import kind_of
from services.notify.locales import LOCALES
from services.notify.rendering import ENVIRONMENT, CaseState, Topic, render

MAX_SUBJECT: Final = 200
MAX_BODY: Final = 5_000

_EXAMPLE_DEPARTMENT: Final = {"zh-Hans": "民政局", "zh-Hant": "民政局", "en": "Civil Affairs Bureau"}

EXAMPLE: Final = CaseState(
    "correction_requested",
    missing=({"zh-Hans": "租赁合同", "zh-Hant": "租賃合約", "en": "Lease"},),
    answer_by=date(2027, 1, 4),
    due_on=date(2027, 1, 15),
    delivery=("download", "counter"),
    valid_until=date(2027, 12, 31),
    code="abcde-fghjk",
    department_name=_EXAMPLE_DEPARTMENT,
    office=_EXAMPLE_DEPARTMENT,
    collect_at={
        "hall": None,
        "name": {"zh-Hans": "市民中心政务大厅", "zh-Hant": "市民中心政務大廳", "en": "Civic Centre hall"},
        "address": None,
        "hours": None,
        "phone": None,
    },
)
"""An invented state of a case. It is used to preview a text without a real case."""

EXAMPLE_NUMBER: Final = "202701010000018"
EXAMPLE_TICKET: Final = TicketFacts(
    id="-", hall="-", starts_at="2027-01-04T09:00:00+08:00", queue_number="A001", counter="3"
)
EXAMPLE_NAMES: Final = {"zh-Hans": "居住证申领", "zh-Hant": "居住證申領", "en": "Residence permit"}

_ALLOWED: Final = (
    *(nodes.Output, nodes.TemplateData, nodes.Name, nodes.Const, nodes.If, nodes.CondExpr),
    *(nodes.Compare, nodes.Operand, nodes.And, nodes.Or, nodes.Not),
)


def require_texts(event: str, texts: object) -> dict[str, dict[str, str]]:
    """Check the texts that an operator has written, and return subject and body in every language. Raise `InvalidInput`
    with an error for each text that is wrong."""
    given = texts if isinstance(texts, Mapping) else {}
    errors = []
    cleaned: dict[str, dict[str, str]] = {}
    for locale in LOCALES:
        own = given.get(locale)
        cleaned[locale] = {}
        for part, max_length in (("subject", MAX_SUBJECT), ("body", MAX_BODY)):
            text = own.get(part) if isinstance(own, Mapping) else None
            text = text.strip().replace("\r\n", "\n") if isinstance(text, str) else ""
            pointer = f"/texts/{locale}/{part}"
            errors += [
                Fault(pointer=pointer, rule=rule, value=value) for rule, value in _errors(event, text, max_length, part)
            ]
            cleaned[locale][part] = text
    if errors:
        raise InvalidInput(errors)
    return cleaned


def _errors(event: str, text: str, max_length: int, part: str) -> Iterator[tuple[str, Any]]:
    if not text:
        yield "required", True
        return
    if len(text) > max_length:
        yield "maxLength", max_length
        return
    if part == "subject" and "\n" in text:
        yield "oneLine", True
    try:
        tree = ENVIRONMENT.parse(text)
    except TemplateSyntaxError as error:
        yield "template", error.lineno
        return
    if strange := next((node for node in _nodes(tree) if not isinstance(node, _ALLOWED)), None):
        yield "template", strange.lineno
    elif unknown := sorted(meta.find_undeclared_variables(tree) - set(kind_of(event).fields)):
        yield "field", unknown


def _nodes(node: nodes.Node) -> Iterator[nodes.Node]:
    for child in node.iter_child_nodes():
        yield child
        yield from _nodes(child)


def require_readable(event: str, texts: Mapping[str, Mapping[str, str]]) -> None:
    """Check that texts can be rendered, both if everything about a case is known and if nothing is. Raise
    `InvalidInput` if that fails."""
    for locale in LOCALES:
        for case_state in (EXAMPLE, None):
            try:
                render(Topic(event, "1", "1", "1", case_state), locale, {}, "", texts[locale])
            except Exception as error:
                # whatever the error is, the template has caused it
                raise InvalidInput([Fault(pointer=f"/texts/{locale}/body", rule="template", value=1)]) from error
