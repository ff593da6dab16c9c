"""Finds reusable files: those that a person has handed in before, for the documents that a draft or case asks for now.

A file fits a document that accepts its type from the same holder. What staff have rejected is not offered, and neither
is a file of a refused case, because nobody records which one was the reason.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from functools import cached_property
from typing import Final

from chassis.db.database import Session
from chassis.domain.responses.documents import StoredAttachment
from onehall.contracts import access as access_terms
from onehall.contracts.questions import Document
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Link, Links, ServiceContext
from services.cases.catalogue.links.proposals import Proposer
from services.cases.core import access_log
from services.cases.core.authorization_sql import Scope
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.forms import loader as form_loader
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, joint_documents, private_files, store
from services.cases.documents.attachments.access import UploadTarget
from services.cases.documents.attachments.views import to_check_view

MAX_AGE: Final = timedelta(days=365)
"""How old a file may be to be offered again. The content of an older one may be outdated, like an old photo."""


def list_reusable(tx: Transaction, upload_target: UploadTarget, subject: Subject) -> dict[str, list[StoredAttachment]]:
    """Map the documents of a draft or case to the files that were handed in for the same `subject` the last time.

    Somebody who acts for the person sees only files of the cases that their mandate covers. The access is logged.
    """
    asking = tx.item(upload_target.item, upload_target.item_version)
    description = joint_documents.described(tx.catalogue, asking)
    asked = map(Document.of, description.get("documents", ()))
    # whose a document with `own_in` is depends on answers, which are not loaded here. A signed print is of its
    # own case's answers
    wanted = [
        document
        for document in asked
        if document.source == "applicant" and not (document.for_each or document.own_in or document.is_filled_online)
    ]
    documents = domain.documents_of(description)
    found: dict[str, list[StoredAttachment]] = {}
    origins: dict[str, tuple[str | None, str]] = {}
    meaning = _Meanings(tx.session)
    scope = Scope(upload_target.applicant, tx.actor.mandate)
    earlier_files = store.list_filed(tx.session, tx.ciphers.files, scope, tx.now - MAX_AGE)
    # another case may have a copy of a rejected file
    rejected = {earlier.file.sha256 for earlier in earlier_files if earlier.file.is_rejected}
    for earlier in earlier_files:
        file = earlier.file
        if file.number == upload_target.number or earlier.was_refused:
            continue
        if not private_files.may_reuse(tx.actor, file):
            continue
        item = tx.item(earlier.item, earlier.item_version)
        filed = next((known for known in item.documents if known.code == file.document), None)
        if filed is None or filed.own_in or filed.is_filled_online:
            continue
        answers = form_loader.read_or_none(tx.ciphers.forms, earlier.form)
        if answers is None:
            continue
        for_whom = for_whom_store.decrypt(tx.ciphers.for_whom, earlier.number, earlier.for_whom)
        if not Subject.of_case(item, answers, earlier.differing or (), for_whom).shares(filed, subject):
            continue
        for document in wanted:
            is_same = is_same_document(filed, document) or _is_accepted(
                meaning.find(filed, item), meaning.find(document, asking)
            )
            # all pages come from one document of one case, the newest that has it
            if not is_same or origins.setdefault(document.code, (file.number, filed.code)) != (file.number, filed.code):
                continue
            if file.sha256 not in rejected:
                copy = to_check_view(replace(file, document=document.code, is_reused=True), documents[document.code])
                found.setdefault(document.code, []).append(copy)
    if not found:
        return {}
    access_log.log_personal_data_access(tx, upload_target.applicant, access_terms.DOCUMENT)
    return found


def is_same_document(filed: Document, wanted: Document) -> bool:
    has_same_name = filed.name["zh-Hans"] == wanted.name["zh-Hans"]
    if filed.holder is None and wanted.holder is not None and has_same_name:
        # the file is from before the link
        return wanted.holder == "applicant" or not filed.is_own_id
    if not set(filed.proofs) <= set(wanted.proofs) or (filed.holder or "applicant") != (wanted.holder or "applicant"):
        return False
    return wanted.holder != "other" or has_same_name


def _is_accepted(filed: Link | None, wanted: Link | None) -> bool:
    """A file for "A or B" may be either, so it fits only where both are accepted. Two others may be two people."""
    if filed is None or wanted is None or not filed.types:
        return False
    return filed.holder == wanted.holder != "other" and set(filed.types) <= set(wanted.types)


class _Meanings:
    """Says what documents are by their names today, so that files from before a link count. A sure proposal suffices,
    because people see a file before they use it."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._found: dict[tuple[str, int, str], Link | None] = {}

    def find(self, document: Document, item: ServiceItem) -> Link | None:
        key = (item.code, item.version, document.code)
        if key not in self._found:
            self._found[key] = self._read(document, item)
        return self._found[key]

    def _read(self, document: Document, item: ServiceItem) -> Link | None:
        if document.holder or document.part_of or not all(code.startswith("paper-") for code in document.proofs):
            return Link(document.proofs, document.holder or "applicant")
        name = document.name["zh-Hans"]
        service = ServiceContext.of(
            item.description | {"documents": dict(enumerate(item.description.get("documents", ())))}
        ).narrow_to(document.described)
        link = self._links.find(name, service)
        proposal = None if link else self._proposer.propose(name)
        if proposal and proposal.is_sure and not service.needs_own_link(name, proposal.link):
            link = proposal.link
        if link and link.holder == "applicant" and len(service.list_own_situations(name, link)) < len(service.parties):
            return None
        return link

    @cached_property
    def _links(self) -> Links:
        return link_store.load(self._session)

    @cached_property
    def _proposer(self) -> Proposer:
        return Proposer(self._links.types.values())
