"""Compiles the documents of a source. What the source says wins over a link, and a link over a guess from the name."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any

from chassis.domain import document_name_detection
from onehall.contracts.questions.form import ID_CARD
from services.cases.catalogue.links.model import Link, Links, ServiceContext
from services.cases.catalogue.source.question_compiler import compile_condition
from services.cases.catalogue.source.translations import in_all_languages


def compile_documents(source: Mapping[str, Any], links: Links) -> tuple[list[dict[str, Any]], dict[str, Any]]:
    """Return the documents of one region's source, and the kinds of documents that they need in `papers`."""
    service = ServiceContext.of(source)
    documents = []
    papers = {}
    for code, written in source["documents"].items():
        document = _compile_document(code, in_long_form(written), service, links)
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
        documents.append(document)
    return documents, papers


def in_long_form(written: str | Mapping[str, Any]) -> dict[str, Any]:
    return {"name": written} if isinstance(written, str) else dict(written)


def is_own_id(name: str, link: Link | None, service: ServiceContext) -> bool:
    if link:
        return link.holder == "applicant" and ID_CARD in link.types
    if service.is_about_others and not document_name_detection.names_applicant(name):
        return False
    return document_name_detection.is_own_id(name)


def _compile_document(code: str, own: dict[str, Any], service: ServiceContext, links: Links) -> dict[str, Any]:
    name = in_all_languages(own["name"])["zh-Hans"]
    link = None
    if document_name_detection.is_linkable(own):
        link = links.find(name, service)
        if link and link.types:
            # most people have no agent
            own = {"optional": link.holder == "agent", **own, "proofs": list(link.types), "holder": link.holder}
    elif "holder" in own and ("proofs" in own or own["holder"] != "applicant"):
        link = Link(tuple(own.get("proofs", ())), own["holder"])
    document = {"code": code, "required": not own.pop("optional", False), "source": "applicant", "electronic": True}
    document |= compile_condition(own.pop("if", {}), "only_if", "only_within") | own
    if document.keys() & {"only_if", "only_within", "only_any", "for_each"}:
        document = {"required_then": document["required"]} | document | {"required": False}
    if document["source"] == "applicant":
        if document_name_detection.is_form(name):
            document.setdefault("is_form", True)
        # the 身份证 of a row is somebody else's
        if "for_each" not in document and is_own_id(name, link, service):
            document.setdefault("is_own_id", True)
    if document.get("is_own_id"):
        document.setdefault("proofs", [ID_CARD])
    return document


def short_hash(*texts: str) -> str:
    return hashlib.sha256("\0".join(texts).encode()).hexdigest()[:12]
