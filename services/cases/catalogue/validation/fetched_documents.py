"""The validation rules for documents that are fetched from their issuer.

The search must name the document's holder, and the fields that are compared must exist in the form and in the document.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER, all_kinds, names_holders
from services.cases.catalogue.validation.error_messages import localize


def errors_of(
    document: Mapping[str, Any], description: Mapping[str, Any], json_path: str
) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield what is wrong with the rules for fetching one document.

    The fields that these rules name in the fetched document are checked only if all accepted documents are described
    kinds of evidence. A document that another item issues has the fields of that item's form.
    """
    keys = document.get("keys")
    if keys and {ID_NUMBER, CREDIT_CODE}.isdisjoint(keys) and not all(map(names_holders, document["proofs"])):
        yield f"{json_path}.keys", localize("evidence-holder")
    compared: Mapping[str, str] = document.get("compare", {})
    for name in sorted(set(compared) - set(description.get("form", {}).get("properties", {}))):
        yield f"{json_path}.compare", localize("result-field", field=name)
    kinds = [all_kinds()[document_kind] for document_kind in document["proofs"] if document_kind in all_kinds()]
    if len(kinds) == len(document["proofs"]):
        for name in sorted(set(compared.values()) - {field for kind in kinds for field in kind.fields}):
            yield f"{json_path}.compare.{name}", localize("evidence-field", field=name)
        for name in sorted(set(document.get("keys", {})) - {key for kind in kinds for key in kind.keys}):
            yield f"{json_path}.keys.{name}", localize("evidence-field", field=name)
