"""Converts bulletins to the form in which the API and the pages show them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, Final

from chassis.util.timestamps import time_view
from services.notify.bulletins.domain import PUBLISHED, WITHDRAWN, BulletinState
from services.notify.bulletins.item_change_rendering import texts_of_change
from services.notify.bulletins.validation import CHANGE
from services.notify.city import find_signer
from services.notify.rendering import ItemNames

NamesOf = Callable[[str], ItemNames]
"""A function that returns the name of a service item in each language. It may call another service, so it is called
outside a transaction."""

SUMMARY: Final = 200


def entry(row: Any, names_of: NamesOf) -> dict[str, Any]:
    """Return a bulletin for the list that readers see: its title, and the beginning of its text."""
    texts = {
        language: {"title": translation["title"], "summary": _summary(translation["text"])}
        for language, translation in _texts(row.content, names_of).items()
    }
    return _facts(row) | {"texts": texts, "files": _files(row.content)}


def whole(row: Any, versions: Sequence[Any], names_of: NamesOf) -> dict[str, Any]:
    """Return a whole bulletin for readers, with the list of its versions. A withdrawn bulletin has no text any more,
    only the reason why it was withdrawn."""
    if row.withdrawn_at is not None:
        gone: dict[str, Any] = {"texts": {}, "items": [], "topics": [], "links": [], "files": [], "versions": []}
        return _facts(row) | gone
    listed = [{"version": each.version, "published_at": time_view(each.published_at)} for each in versions]
    return _facts(row) | contents(row.content, names_of) | {"versions": listed}


def contents(content: dict[str, Any], names_of: NamesOf) -> dict[str, Any]:
    return {
        "texts": _texts(content, names_of),
        "items": [{"code": item, "name": names_of(item) or {"zh-Hans": item}} for item in content["items"]],
        "topics": content["topics"],
        "links": content["links"],
        "files": _files(content),
    }


def of_department(row: Any, state: BulletinState, names_of: NamesOf) -> dict[str, Any]:
    """Return a bulletin for the list that its department sees, with the title of its latest version."""
    titles = {language: translation["title"] for language, translation in _texts(state.content, names_of).items()}
    return {
        "id": state.id,
        "status": state.status,
        "is_public": state.public is not None and not state.is_withdrawn,
        "kind": state.content["kind"],
        "title": titles,
        "region": state.content["region"],
        "is_returned": row.return_reason is not None,
        "publish_at": state.content["publish_at"],
        "changed_at": time_view(row.changed_at),
    }


def _facts(row: Any) -> dict[str, Any]:
    is_first = row.version == 1
    return {
        "id": row.id,
        "status": WITHDRAWN if row.withdrawn_at else PUBLISHED,
        "kind": row.content["kind"],
        "department": find_signer(row.department, row.version_published_at),
        "region": row.content["region"],
        "topics": row.content["topics"],
        "version": row.version,
        "published_at": time_view(row.published_at),
        "corrected_at": None if is_first else time_view(row.version_published_at),
        "updated_at": time_view(row.updated_at),
        "withdrawn_at": time_view(row.withdrawn_at),
        "reason": row.reason,
    }


def _files(content: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the uploaded files in the content of a bulletin. A stored content may lack the list."""
    files: list[dict[str, Any]] = content.get("files", [])
    return files


def _texts(content: dict[str, Any], names_of: NamesOf) -> dict[str, dict[str, str]]:
    if content["kind"] != CHANGE:
        texts: dict[str, dict[str, str]] = content["texts"]
        return texts
    item = content["items"][0]
    return texts_of_change(item, content["changes"], names_of(item))


def _summary(text: str) -> str:
    first = " ".join(text.partition("\n\n")[0].split())
    return first if len(first) <= SUMMARY else f"{first[: SUMMARY - 1]}…"
