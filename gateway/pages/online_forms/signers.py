"""The card in which an editor says who signs, and which questions about that person are then known."""

from __future__ import annotations

from functools import partial
from typing import get_args

from chassis.domain.paper_forms.layout import Signature, Signer
from gateway.pages.item_editor.fields import Card, Field, chinese
from gateway.pages.online_forms import layout_edits
from gateway.pages.online_forms.form_editing import FormEditing
from gateway.pages.online_forms.places import name_signer_card
from gateway.pages.online_forms.proposals.signer_facts import Marks, SignerFacts, find_signer_facts


def signers_card(e: FormEditing) -> Card:
    names = e.name_signatures()
    uses = e.map_uses()
    applicants = _find_applicants(e)
    cards = []
    for signature in e.list_signatures():
        options = {signer: e.t(f"online-forms.signer-{signer}") for signer in get_args(Signer)}
        if uses.get(signature.span.paragraph) == "office":
            del options["applicant"]
        label = f"{names[signature.span]} · {signature.label}"
        write = partial(_set_signer, e, signature)
        fields = [Field((), label, "radios", options=options, value=signature.signer, write=write, name="signer")]
        if signature in applicants:
            fields.append(_known_field(e, applicants[signature]))
        cards.append(Card(name_signer_card(signature.span), label, fields=fields))
    hint = e.t("online-forms.signers-hint" if cards else "online-forms.no-signatures")
    return Card("signers", e.t("online-forms.who-signs"), ("signatures",), cards=cards, hint=hint)


def _find_applicants(e: FormEditing) -> dict[Signature, SignerFacts]:
    """Return each person who signs as the applicant, by their first signature."""
    questions = e.list_asked()
    found: dict[Signature, SignerFacts] = {}
    for signature in e.list_signatures():
        if signature.signer != "applicant":
            continue
        person = find_signer_facts(signature.label, questions)
        if person and person not in found.values():
            found[signature] = person
    return found


def _known_field(e: FormEditing, person: SignerFacts) -> Field:
    numbers = e.number_questions()
    return Field(
        (),
        e.t("online-forms.signer-known"),
        "checks",
        e.t("online-forms.signer-known-hint", role=person.role),
        {own.code: f"{numbers[own.code]}. {chinese(own.source['title'])}" for own in person.own_questions},
        value=person.list_known(),
        write=lambda chosen: _write_marks(e, person.mark(chosen)),
        name="known",
    )


def _set_signer(e: FormEditing, signature: Signature, signer: str) -> None:
    before = _find_applicants(e).values()
    e.layout = layout_edits.change_signature(e.layout, signature.span, signer=signer or None)
    person = find_signer_facts(signature.label, e.list_asked())
    if person is None:
        return
    if person not in _find_applicants(e).values():
        _write_marks(e, person.mark(()))
    elif person not in before and (marks := person.propose(e.list_signatures())):
        _write_marks(e, marks)
        e.has_unseen_marks = True


def _write_marks(e: FormEditing, marks: Marks) -> None:
    for question in e.list_asked():
        if question.code in marks:
            e.put(("asks", question.part, question.code, "known"), marks[question.code])
