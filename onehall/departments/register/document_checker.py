"""Tests what a library responds for one document type. It prints no value of a document."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any, Final

from onehall.contracts.records import documents, protocol
from onehall.contracts.records.protocol import InvalidResponse, ValueReader
from onehall.contracts.records.record_type import Field
from onehall.departments.register.checker import BaseChecker, CheckResult, Connection, run_check

# The check digits are right, but no region has this code.
_UNKNOWN: Final = {"id_number": "000000190001010017", "credit_code": "91000000000000000L"}


class DocumentChecker(BaseChecker):
    """`key` says what the holder's `number` is: `id_number` or `credit_code`."""

    scope = documents.SCOPE
    path = documents.PATH

    def __init__(self, connection: Connection, document_type: str, key: str, number: str, accepts_list: bool) -> None:
        request: dict[str, Any] = {"kind": document_type, "keys": {key: number}, "purpose": "check"}
        if accepts_list:
            request["accepts_list"] = True
        super().__init__(connection, request, documents.MAX_LIST_BYTES if accepts_list else documents.MAX_BYTES)
        self._type = document_type
        self._key = key
        self._number = number
        self._accepts_list = accepts_list

    def run(self) -> Iterator[CheckResult]:
        yield from self.check_credentials()
        if not self._token:
            return
        if self._accepts_list:
            yield run_check("the known holder has a valid list", self._check_list)
        else:
            yield run_check("the known holder has a valid document", self._check_document)
        yield run_check("an unknown holder is not found", self._check_unknown_holder)

    def _check_list(self) -> None:
        entries = self._require_provided().get("documents")
        errors = []
        try:
            found = documents.read_list(self._type, self._number, entries)
            errors += found.others + found.incomplete
            if not entries:
                errors.append("documents: there are none to check; name a holder who has some")
            if not all(_is_valid_today(document.valid_until) for document in found.documents):
                errors.append("documents: leave out those that have expired")
        except InvalidResponse as error:
            errors += error.args
        for index, entry in enumerate(entries if isinstance(entries, list) else ()):
            if isinstance(entry, dict):
                errors += _list_unknown(f"documents[{index}].fields", documents.list_fields(self._type), entry)
        if errors:
            raise InvalidResponse(*errors)

    def _check_document(self) -> None:
        payload = self._require_provided()
        fields = documents.list_fields(self._type)
        if self._type in documents.OWN_FIELDS:
            fields = [Field(name, {}, required=True) for name in documents.OWN_FIELDS[self._type]]
        reader = ValueReader()
        reader.read_values("fields", fields, payload.get("fields"))
        last_day = documents.read_last_day(reader, "valid_until", payload.get("valid_until"))
        is_other_holder = documents.names_other_holder(reader, self._number, payload)
        errors = reader.errors + _list_unknown("fields", fields, payload)
        if isinstance(payload.get("fields"), dict):
            errors += [f"fields.{name}: leave it out" for name, value in payload["fields"].items() if not value]
            if missing := documents.list_missing_facts(self._type, payload["fields"]):
                errors.append(f"fields: the officer needs {', '.join(missing)}")
        if not _is_valid_today(last_day):
            errors.append("valid_until: it has passed; name a holder whose document is valid")
        if is_other_holder:
            errors.append("holder_number: it differs from the request")
        if errors:
            raise InvalidResponse(*errors)

    def _check_unknown_holder(self) -> None:
        status, body = self.request(self.known | {"keys": {self._key: _UNKNOWN[self._key]}})
        if status != 404 or protocol.read_payload(status, body)["result"] != "not-found":
            raise InvalidResponse(f'result: send 404 with {{"result": "not-found"}} (the status was {status})')

    def _require_provided(self) -> dict[str, Any]:
        payload = protocol.read_payload(*self.request(self.known))
        if payload["result"] != "provided":
            raise InvalidResponse(f"result: expected provided, but got {payload['result']}; check --number")
        return payload


def _is_valid_today(last_day: date | None) -> bool:
    return last_day is None or last_day >= date.today()  # noqa: DTZ011 - the developer's own day


def _list_unknown(path: str, fields: Sequence[Field], document: dict[str, Any]) -> list[str]:
    names = [entry.name for entry in fields]
    values = document.get("fields")
    if not isinstance(values, dict):
        return []
    return [f"{path}.{name}: this is not one of {', '.join(names)}" for name in values if name not in names]
