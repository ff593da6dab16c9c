"""Finds the distinct files among a department's blanks, with the services that use them and what the actor may do."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final

from sqlalchemy import text

from chassis.domain.responses import LanguageText
from chassis.domain.responses.item_editing import Source
from chassis.domain.responses.paper_forms import FormAction, FormState
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, NotPermitted
from onehall.contracts.regions import is_competent
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.paper_forms import store as form_store
from services.cases.catalogue.paper_forms.store import Place
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.catalogue.source.paper_form_compiler import find_refusal
from services.cases.catalogue.source.translations import in_all_languages
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access
from services.cases.item_editing.paper_forms import store
from services.cases.item_editing.paper_forms.store import FormDraft, StoredProposal
from services.cases.rules.workflow.states import SUPERVISOR

# a document whose blank was replaced after publication has a row for each of the two files
_USES: Final = text(
    """
    SELECT file, item, document, coalesce(blank.name, link.file_name) AS file_name, blank.name IS NOT NULL AS has_blank,
        link.form, checked.questions, (item, document) IN (SELECT item, document FROM form_links) AS has_form
    FROM (
        SELECT sha256 AS file, item, document, name FROM blank_forms WHERE kind = 'blank' AND discard_at IS NULL
    ) AS blank
    FULL JOIN form_links AS link USING (file, item, document)
    LEFT JOIN checked_forms AS checked ON checked.id = link.form
    WHERE file = coalesce(:file, file) ORDER BY link.published_at DESC NULLS LAST, file, item, document
    """
)


@dataclass(frozen=True, slots=True)
class Use:
    """A document that has the file as its blank, or asks its questions."""

    item: ServiceItem
    document: str
    name: LanguageText
    file_name: str
    has_blank: bool
    has_other_form: bool
    form_id: str | None
    questions: int

    @property
    def place(self) -> Place:
        return Place(self.item.code, self.document)

    @property
    def district(self) -> str:
        return self.item.region[:6]

    @property
    def is_gone(self) -> bool:
        return all(document.code != self.document for document in self.item.documents)


@dataclass(slots=True)
class BlankFile:
    """`uses` are the actor's own, and `elsewhere` those of the department's other districts."""

    actor: Actor
    draft: FormDraft
    uses: list[Use] = field(default_factory=list)
    elsewhere: list[Use] = field(default_factory=list)
    lapsed: set[Place] = field(default_factory=set)
    """Where it was published, but a change of the service has made it an upload again."""

    @property
    def published(self) -> list[Use]:
        return [use for use in self.uses if use.form_id]

    @property
    def online(self) -> list[Use]:
        return [use for use in self.published if use.place not in self.lapsed]

    @property
    def correcting_districts(self) -> set[str]:
        """Districts share the draft. These would lose their corrections if another one closed it."""
        return {use.district for use in (*self.uses, *self.elsewhere)}.intersection(self.draft.districts)

    @property
    def last_published(self) -> Use | None:
        """A district that has not published the form begins with what another has checked."""
        return next((use for use in (*self.uses, *self.elsewhere) if use.form_id), None)

    @property
    def state(self) -> FormState:
        if self.draft.status != "unchanged":
            return self.draft.status
        if self.last_published:
            return "published" if self.online else "draft"
        return "unreadable" if self.draft.unreadable else "unread"

    def is_in_review(self, use: Use) -> bool:
        return use.document in self.draft.review.documents.get(use.item.code, ())

    @property
    def actions(self) -> list[FormAction]:
        """As for an item, whoever reviews is competent for all that would change, and is none of its authors."""
        is_author = self.actor.subject in self.draft.authors
        # like closing a service, it needs no review, and waits for none
        at_once: list[FormAction] = ["unpublish"] if self.published and self.actor.has_role(SUPERVISOR) else []
        if self.draft.status == "submitted":
            if any(map(self.is_in_review, self.elsewhere)):
                return at_once
            return ["take-back", *at_once] if is_author else ["approve", "return", *at_once]
        is_own = is_author or not (self.draft.authors and self.elsewhere)
        if districts := self.correcting_districts:
            is_own = is_own and any(use.district in districts for use in self.uses)
        possible: dict[FormAction, bool] = {
            "save": True,
            "undo": self.draft.can_undo,
            "discard": self.draft.status == "draft" and is_own,
            "submit": self.state in ("draft", "published"),
            "unpublish": bool(at_once),
        }
        return [action for action, is_possible in possible.items() if is_possible and access.is_editor(self.actor)]


def list_drafts(tx: Transaction, file: str | None = None, status: str | None = None) -> dict[str, FormDraft]:
    """Return the drafts of the actor's department, and of those that were merged into it as a whole."""
    successors = tx.actor.successors
    own = str(tx.actor.department)
    merged = [code for code in successors.with_predecessors([own]) if own in successors.list_competent(code, None)]
    return store.list_drafts(tx.session, merged, file, status)


def list_files(tx: Transaction, file: str | None = None) -> list[BlankFile]:
    if not access.is_officer(tx.actor) or tx.actor.is_case_system:
        raise NotPermitted("edit_items")
    department = str(tx.actor.department)
    drafts = list_drafts(tx, file)
    files: dict[str, BlankFile] = {}
    for row in sliced(tx.session.execute(_USES, {"file": file}).all()):
        if row.item not in tx.catalogue:
            continue
        item = tx.catalogue.get(row.item)
        if item.is_withdrawn or not tx.actor.works_for(item.department, item.region, item.code):
            continue
        name = next((form.name for form in item.documents if form.code == row.document and form.is_form), None)
        if name is None and row.form is None:
            continue
        use = Use(
            item=item,
            document=row.document,
            name=in_all_languages(name or row.file_name),
            file_name=row.file_name,
            has_blank=row.has_blank and name is not None,
            has_other_form=row.has_form and row.form is None,
            form_id=row.form,
            questions=row.questions or 0,
        )
        blank = files.setdefault(row.file, BlankFile(tx.actor, drafts.get(row.file, FormDraft(department, row.file))))
        is_own = is_competent(tx.actor, item.department, item.region, item.code)
        (blank.uses if is_own else blank.elsewhere).append(use)
    found = [blank for blank in files.values() if blank.uses]
    _mark_lapsed(tx, found)
    return found


def _mark_lapsed(tx: Transaction, files: list[BlankFile]) -> None:
    """The source decides, because the catalogue also lacks the forms of closed guides, and those just published."""
    missing = [
        (blank, use.place)
        for blank in files
        for use in blank.published
        if not any(form.code == use.document and form.layout for form in use.item.online_forms)
    ]
    sources = catalogue_store.load_sources(tx.session, {place.item for _, place in missing}) if missing else {}
    for blank, place in sliced(missing):
        if find_unfitness(sources, place):
            blank.lapsed.add(place)


def find_unfitness(sources: Mapping[str, Source], place: Place) -> str | None:
    """Return the key of the message that says why a document can take no form."""
    if place.item not in sources:
        return "form-long-form"
    return find_refusal(split_by_region(sources[place.item])[place.item], place.document)


def require_file(tx: Transaction, file: str) -> BlankFile:
    found = list_files(tx, file if re.fullmatch("[0-9a-f]{64}", file) else "")
    if not found:
        raise NotFound("file", file[:64])
    return found[0]


def load_proposal(tx: Transaction, blank: BlankFile) -> StoredProposal | None:
    if blank.draft.status == "unchanged":
        return load_published(tx, blank)
    return store.load_proposal(tx.session, blank.draft)


def load_published(tx: Transaction, blank: BlankFile) -> StoredProposal | None:
    use = blank.last_published
    return form_store.load_proposal(tx.session, use.form_id) if use and use.form_id else None
