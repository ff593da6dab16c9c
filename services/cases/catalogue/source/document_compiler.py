"""Compiles the documents of a source. What the source says wins over a link, and a link over a guess from the name."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from chassis.domain import document_name_detection
from onehall.contracts.questions.form import ID_CARD
from services.cases.catalogue.links.model import Link, Links, ServiceContext
from services.cases.catalogue.source.question_compiler import compile_condition
from services.cases.catalogue.source.record_compiler import add_records
from services.cases.catalogue.source.translations import in_all_languages

_OWN_ID: Final = Link((ID_CARD,), "applicant")
_PART_OF: Final = {"zh-Hans": "属于“{}”。", "zh-Hant": "屬於「{}」。", "en": "Part of “{}”. "}


@dataclass(frozen=True, slots=True)
class Meaning:
    """What the name of a material means in its service."""

    link: Link | None = None
    is_own_id: bool = False
    own_in: tuple[str, ...] = ()
    """The situations in which it is the applicant's, if it is somebody else's in the others."""
    is_representative_id: bool = False
    parts: tuple[PartMeaning, ...] = ()


@dataclass(frozen=True, slots=True)
class PartMeaning:
    name: str
    meaning: Meaning


def compile_documents(
    source: Mapping[str, Any], links: Links, of_forms: Mapping[str, Any]
) -> tuple[list[dict[str, Any]], dict[str, Any]]:
    """Return the documents of one region's source, and the kinds of documents that they need in `papers`.

    What paper forms add (`of_forms`) does not change whose documents the other materials are.
    """
    service = ServiceContext.of(source)
    documents = []
    for code, written in (source["documents"] | of_forms).items():
        documents += _compile_material(code, in_long_form(written), service.narrow_to(written), links)
    papers = {}
    for document in documents:
        if "proofs" not in document:
            name = in_all_languages(document["name"])
            # people are offered their earlier files of the same kind, but one service's 申请表 is of no use for another
            owner = (source.get("service") or source["code"]) if document.get("is_form") else ""
            kind = f"paper-{short_hash(*name.values(), owner)}"
            document["proofs"] = [kind]
            papers[kind] = {"name": name}
        for kind in document["proofs"]:
            if kind in links.own_types:
                papers[kind] = {"name": links.own_types[kind].name}
    return add_records(documents, links), papers


def in_long_form(written: str | Mapping[str, Any]) -> dict[str, Any]:
    return {"name": written} if isinstance(written, str) else dict(written)


def find_meaning(name: str, service: ServiceContext, links: Links) -> Meaning:
    """`service` is narrowed to the material. Without a link, only the applicant's ID card is recognised."""
    link = links.find(name, service)
    if link and link.parts:
        return _split(link, service, links)
    return _read_link(name, link, service, links)


def _split(link: Link, service: ServiceContext, links: Links) -> Meaning:
    """Several uploads in place of one are worth it only if some part can be spared."""
    parts = []
    is_worth_it = False
    for part, own in service.list_part_links(link):
        meaning = _read_link(part.name, own, service, links)
        parts.append(PartMeaning(in_all_languages(part.name)["zh-Hans"], meaning))
        if meaning.link and (meaning.link.holder in ("applicant", "agent") or meaning.is_representative_id):
            is_worth_it = True
    return Meaning(parts=tuple(parts)) if is_worth_it and not service.is_form else Meaning()


def _read_link(name: str, link: Link | None, service: ServiceContext, links: Links) -> Meaning:
    if link is None:
        is_own_id = document_name_detection.is_own_id(name) and not service.needs_own_link(name, _OWN_ID)
        meaning = _read_applicants_link(name, _OWN_ID, service, links) if is_own_id else Meaning()
        return replace(meaning, link=None)
    if not link.types:
        return Meaning()
    if link.holder == "applicant":
        return _read_applicants_link(name, link, service, links)
    plain = replace(link, own_in=())
    if not link.is_representative_id or not links.may_limit_to_situations:
        return Meaning(plain)
    situations = service.list_own_situations(name, link)
    own_in = tuple(situations) if len(situations) < len(service.parties) else ()
    return Meaning(plain, own_in=own_in, is_representative_id=bool(situations))


def _read_applicants_link(name: str, link: Link, service: ServiceContext, links: Links) -> Meaning:
    meaning = Meaning(replace(link, own_in=()), is_own_id=ID_CARD in link.types)
    situations = service.list_own_situations(name, link)
    if len(situations) == len(service.parties):
        return meaning
    return replace(meaning, own_in=tuple(situations)) if links.may_limit_to_situations else Meaning()


def _read_written(name: str, own: Mapping[str, Any], service: ServiceContext, links: Links) -> Meaning:
    """Return the meaning of a document that takes no link."""
    if "holder" in own and ("proofs" in own or own["holder"] != "applicant"):
        return Meaning(is_own_id=own["holder"] == "applicant" and ID_CARD in own.get("proofs", ()))
    if (
        own.keys() & {"for_each", "is_own_id", "is_representative_id", "is_split"}
        or own.get("source", "applicant") != "applicant"
    ):
        return Meaning()
    return find_meaning(name, service, Links(may_limit_to_situations=links.may_limit_to_situations))


def _compile_material(code: str, own: dict[str, Any], service: ServiceContext, links: Links) -> list[dict[str, Any]]:
    """Return the material's document. A compound one becomes optional, and its parts follow it."""
    name = in_all_languages(own["name"])["zh-Hans"]
    if document_name_detection.is_linkable(own):
        meaning = find_meaning(name, service, links)
    else:
        meaning = _read_written(name, own, service, links)
    if not meaning.parts:
        return [_compile_document(code, own, meaning)]
    documents = [_compile_document(code, own | {"optional": True, "is_split": True}, Meaning())]
    for part in meaning.parts:
        part_code = f"{code[:40].rstrip('-')}-{short_hash(code, part.name)[:8]}"
        written = own | {"name": part.name, "part_of": code, "hint": _describe_part(own)}
        documents.append(_compile_document(part_code, written, part.meaning))
    return documents


def _describe_part(whole: Mapping[str, Any]) -> dict[str, str]:
    """Wherever a part is shown, people can find it in the guide's list by this hint."""
    names = in_all_languages(whole["name"])
    hints = in_all_languages(whole["hint"]) if "hint" in whole else {}
    return {tag: (text.format(names[tag]) + hints.get(tag, "")).strip() for tag, text in _PART_OF.items()}


def _compile_document(code: str, own: dict[str, Any], meaning: Meaning) -> dict[str, Any]:
    name = in_all_languages(own["name"])["zh-Hans"]
    if link := meaning.link:
        # most people have no agent
        own = {"optional": link.holder == "agent", **own, "proofs": list(link.types), "holder": link.holder}
    if meaning.is_representative_id:
        own["is_representative_id"] = True
    if meaning.own_in:
        own.setdefault("own_in", list(meaning.own_in))
    document = {"code": code, "required": not own.pop("optional", False), "source": "applicant", "electronic": True}
    document |= compile_condition(own.pop("if", {}), "only_if", "only_within") | own
    if document.keys() & {"only_if", "only_within", "only_any", "for_each"}:
        document = {"required_then": document["required"]} | document | {"required": False}
    if document["source"] == "applicant":
        if document.get("filled_online") or document_name_detection.is_form(name):
            document.setdefault("is_form", True)
        # the 身份证 of a row is somebody else's
        if "for_each" not in document and meaning.is_own_id:
            document.setdefault("is_own_id", True)
    if document.get("is_own_id") or document.get("is_representative_id"):
        document.setdefault("proofs", [ID_CARD])
    return document


def short_hash(*texts: str) -> str:
    return hashlib.sha256("\0".join(texts).encode()).hexdigest()[:12]
