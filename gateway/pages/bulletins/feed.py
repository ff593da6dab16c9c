"""Bulletins in the reader's language, as structured data (schema.org) for search engines, and as an Atom feed."""

from __future__ import annotations

from typing import Any
from xml.etree import ElementTree  # this module only writes XML, so it needs no protection against hostile XML

from gateway.i18n import Catalogue, choose_language

_ATOM = "http://www.w3.org/2005/Atom"
_BEGINNING = "2026-01-01T00:00:00Z"
"""The `updated` time of an empty feed. Every feed must have one (RFC 4287, section 4.2.15)."""


def structured_data(bulletin: dict[str, Any], translate: Catalogue, base_url: str) -> dict[str, Any]:
    """Return the description of a bulletin for search engines, in the vocabulary of schema.org. The bulletin's files
    must have absolute URLs."""
    language = choose_language(bulletin["texts"], translate)
    department = {"@type": "GovernmentOrganization", "name": translate.word("department", bulletin["department"])}
    services = [
        {
            "@type": "GovernmentService",
            "name": translate.pick(item["name"]),
            "url": f"{base_url}/items/{item['code']}",
            "serviceOperator": department,
        }
        for item in bulletin["items"]
    ]
    return {
        "@context": "https://schema.org",
        "@type": "NewsArticle",
        "headline": _format_title(bulletin, language, translate),
        "inLanguage": language,
        "url": f"{base_url}/bulletins/{bulletin['id']}",
        "datePublished": bulletin["published_at"],
        "dateModified": bulletin["updated_at"],
        "author": department,
        "publisher": department,
        "image": [each["url"] for each in (*bulletin["files"], *bulletin["links"]) if each["kind"] == "picture"],
        "video": [_media(file) | {"@type": "VideoObject"} for file in bulletin["files"] if file["kind"] == "video"],
        "associatedMedia": [_media(file) for file in bulletin["files"] if file["kind"] == "attachment"],
        "about": services,
    }


def _format_title(bulletin: dict[str, Any], language: str, translate: Catalogue) -> str:
    """Begin with the region, because feed readers and search engines may show nothing but the title."""
    title: str = bulletin["texts"][language]["title"]
    if bulletin["region_name"] is None:
        return title
    return f"[{translate.pick(bulletin['region_name'])}] {title}"


def _media(file: dict[str, Any]) -> dict[str, Any]:
    return {
        "@type": "MediaObject",
        "name": file["description"] or file["name"],
        "contentUrl": file["url"],
        "encodingFormat": file["media_type"],
        "contentSize": str(file["length"]),
    }


def feed(bulletins: list[dict[str, Any]], translate: Catalogue, base_url: str, query: str) -> bytes:
    """Return bulletins as an Atom feed (RFC 4287). The ids of the feed and of its entries are the same in every
    language."""
    url = f"{base_url}/bulletins.atom{f'?{query}' if query else ''}"
    root = ElementTree.Element("feed", {"xmlns": _ATOM, "xml:lang": translate.language})
    _add(root, "id", url)
    _add(root, "title", f"{translate('bulletins.title')} – {translate('site.name')}")
    _add(root, "updated", max((each["updated_at"] for each in bulletins), default=_BEGINNING))
    _add(root, "link", rel="self", type="application/atom+xml", href=url)
    _add(root, "link", rel="alternate", type="text/html", href=f"{base_url}/bulletins/{f'?{query}' if query else ''}")
    _add(_add(root, "author"), "name", translate("site.name"))
    for bulletin in bulletins:
        _add_entry(root, bulletin, translate, base_url)
    xml: bytes = ElementTree.tostring(root, encoding="utf-8", xml_declaration=True)
    return xml


def _add_entry(root: ElementTree.Element, bulletin: dict[str, Any], translate: Catalogue, base_url: str) -> None:
    language = choose_language(bulletin["texts"], translate)
    texts = bulletin["texts"][language]
    entry = _add(root, "entry", **{"xml:lang": language})
    _add(entry, "id", f"urn:uuid:{bulletin['id']}")
    _add(entry, "title", _format_title(bulletin, language, translate))
    _add(entry, "summary", texts["summary"])
    _add(entry, "published", bulletin["published_at"])
    _add(entry, "updated", bulletin["updated_at"])
    _add(entry, "link", rel="alternate", type="text/html", href=f"{base_url}/bulletins/{bulletin['id']}")
    for file in bulletin["files"]:
        about = {
            "type": file["media_type"],
            "length": str(file["length"]),
            "title": file["description"] or file["name"],
        }
        _add(entry, "link", rel="enclosure", href=file["url"], **about)
    _add(_add(entry, "author"), "name", translate.word("department", bulletin["department"]))
    _add(entry, "category", term=bulletin["kind"], label=translate.word("bulletin-kind", bulletin["kind"]))
    for topic in bulletin["topics"]:
        _add(entry, "category", term=topic)


def _add(parent: ElementTree.Element, name: str, text: str | None = None, **attributes: str) -> ElementTree.Element:
    element = ElementTree.SubElement(parent, name, attributes)
    element.text = text
    return element
