"""Makes catalogues for the tests of proofs. They have small items, and some items need the documents that others
issue."""

from __future__ import annotations

from typing import Any


def item(
    code: str,
    needs: list[list[str]] | None = None,
    gives: str | None = None,
    electronic: bool = False,
    **changes: Any,
) -> dict[str, Any]:
    """Return the description of an item. `needs` is a list of documents. Each of these is a list of kinds of proof, one
    of which is enough. `gives` is the kind of document that the item issues."""
    documents = [
        {
            "code": f"document-{number}",
            "name": text(f"document {number}"),
            "required": True,
            "source": "applicant",
            "electronic": True,
            "proofs": proof_kinds,
        }
        for number, proof_kinds in enumerate(needs or [])
    ]
    result = {"code": gives or f"paper-of-{code}", "name": text(f"paper of {code}"), "electronic": electronic}
    return {"code": code, "name": text(code.upper()), "documents": documents, "result": result, **changes}


def text(words: str) -> dict[str, str]:
    return {"zh-Hans": f"简{words}", "zh-Hant": f"繁{words}", "en": words}


def ring(length: int, prefix: str = "ring") -> list[dict[str, Any]]:
    """Return items that need each other in a circle. Each needs the result of the next one, and the last one needs that
    of the first."""
    return [item(f"{prefix}-{i}", [[f"paper-of-{prefix}-{(i + 1) % length}"]]) for i in range(length)]


def chain(length: int, prefix: str = "chain", start: str = "photograph") -> list[dict[str, Any]]:
    """Return items in a row, each of which needs the result of the one before it. The first one needs a document that
    everybody has."""
    return [item(f"{prefix}-{i}", [[f"paper-of-{prefix}-{i - 1}" if i else start]]) for i in range(length)]


def crossed(length: int) -> list[dict[str, Any]]:
    """Return a valid catalogue in which each item needs the results of three earlier ones."""
    return [
        item(f"i{number}", [[f"paper-of-i{number // part}"] for part in (2, 3, 5)] if number > 4 else None)
        for number in range(length)
    ]
