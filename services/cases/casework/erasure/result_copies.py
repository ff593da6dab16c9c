"""Lists the texts of a result that was revoked, with the way to erase each."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from chassis.domain.responses.erasures import ErasurePlace
from chassis.domain.text_placeholders import ERASED
from chassis.util.timestamps import time_view
from services.cases.casework.erasure.placeholders import erase_in_person, erase_value, list_person_texts
from services.cases.casework.erasure.protection import Protection, Value, list_values
from services.cases.casework.erasure.text_copies import Copy
from services.cases.catalogue.result_fields import known_in
from services.cases.core.transaction import Transaction
from services.cases.documents.results import erasure
from services.cases.documents.results.domain import AnnexTable, Content, Result
from services.cases.documents.results.particulars import Particulars


class _Text(NamedTuple):
    key: str
    text: str
    erase: Callable[[Content], Content]
    is_person: bool = False


def list_stated_texts(content: Content) -> set[str]:
    return {value.text for value in _list_values(content)} | {other.text for other in _list_other_texts(content)}


def list_kept_texts(content: Content, protection: Protection) -> set[str]:
    schemas = _list_own_schemas(content)
    kept = {value.text for value in _list_values(content) if protection.keeps_field(value, schemas)}
    return kept | {other.text for other in _list_other_texts(content) if other.is_person and protection.is_paid}


def list_copies(tx: Transaction, result: Result, content: Content, protection: Protection) -> Iterator[Copy]:
    def make_copy(key: str, text: str, erase: Callable[[Content], Content]) -> Copy:
        at = result.issued_at
        place = ErasurePlace(kind="result", at=time_view(at), is_internal=False, result=result.document_number)
        return Copy(f"{result.serial}.{key}", at, place, (text,), partial(erasure.rewrite, tx, result.id, erase))

    own_schemas = _list_own_schemas(content)
    schemas = {**known_in(protection.versions[0].description), **own_schemas}
    for value in _list_values(content):
        if not protection.keeps_field(value, own_schemas):
            copy = make_copy(value.key, value.text, partial(_erase_value, value))
            copy.place["field"] = value.path
            copy.place["title"] = dict((value.find_schema(schemas) or {}).get("x-title", {}))
            yield copy
    for other in _list_other_texts(content):
        if not (other.is_person and protection.is_paid):
            yield make_copy(f":{other.key}", other.text, other.erase)


def _list_own_schemas(content: Content) -> dict[str, Mapping[str, object]]:
    return {**content.schemas, **{table["name"]: table["schema"] for table in content.annex}}


def _list_values(content: Content) -> Iterator[Value]:
    yield from list_values(content.fields)
    yield from list_values({table["name"]: table["rows"] for table in content.annex})


def _erase_value(value: Value, content: Content) -> Content:
    annex: list[AnnexTable] = []
    for table in content.annex:
        erased = table.copy()
        erased["rows"] = erase_value({table["name"]: table["rows"]}, value)[table["name"]]
        annex.append(erased)
    return replace(content, fields=erase_value(content.fields, value), annex=annex)


def _list_other_texts(content: Content) -> Iterator[_Text]:
    """The amount, its months and the account are never among them."""
    if content.reason:
        yield _Text("reason", content.reason, partial(replace, reason=ERASED))
    if content.person:
        yield _Text("person", content.person, partial(replace, person=ERASED), is_person=True)
    particulars = content.particulars or Particulars()
    if particulars.granted_line:
        yield _Text("granted_line", particulars.granted_line, _erase_line)
    if particulars.received and particulars.received.text:
        yield _Text("reported", particulars.received.text, _erase_report)
    for name, text in list_person_texts(particulars.concerned).items():
        yield _Text(f"concerned.{name}", text, partial(_erase_concerned, text), is_person=True)


def _erase_line(content: Content) -> Content:
    particulars = content.particulars or Particulars()
    return replace(content, particulars=replace(particulars, granted_line=ERASED))


def _erase_report(content: Content) -> Content:
    particulars = content.particulars or Particulars()
    received = particulars.received and replace(particulars.received, text=ERASED)
    return replace(content, particulars=replace(particulars, received=received))


def _erase_concerned(text: str, content: Content) -> Content:
    particulars = content.particulars or Particulars()
    return replace(content, particulars=replace(particulars, concerned=erase_in_person(particulars.concerned, text)))
