"""The cards beside a blank: its parts with their questions, who signs, the statement, and the pressed place."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from chassis.domain.paper_forms.layout import Span
from chassis.domain.paper_forms.proposal import Part
from chassis.formats.word.blank import BOX
from gateway.pages.item_editor import conditions, questions
from gateway.pages.item_editor.conditions import Questions, choices_of, questions_at
from gateway.pages.item_editor.fields import Action, Card, Field, Refused, chinese
from gateway.pages.online_forms import layout_edits
from gateway.pages.online_forms.form_editing import FormEditing
from gateway.pages.online_forms.places import Place, Places, name_signer_card
from gateway.pages.online_forms.signers import signers_card
from gateway.pages.online_forms.targets import Target, list_targets

_USES: Final = ("applicant", "office", "dropped")
_SIGNATURE: Final = "signature"


def list_cards(e: FormEditing) -> list[Card]:
    cards = [*list_part_cards(e), signers_card(e), _statement_card(e)]
    if place := find_open_place(e):
        cards.append(_place_card(e, place))
    return cards


def find_open_place(e: FormEditing) -> Place | None:
    place = Places(e.layout).find(next((card for card in e.opened if card.startswith("place-")), ""))
    if place is None or (e.map_uses().get(place.span.paragraph) != "applicant" and not place.signature):
        return None
    return place


def list_part_cards(e: FormEditing) -> Iterator[Card]:
    earlier: Questions = {}
    for part in e.parts.values():
        path = ("asks", part.code)
        card = Card(f"part-{part.code}", part.title or e.t("editor.unnamed"), path)
        card.actions = [
            Action(use, e.t(f"online-forms.make-{use}"), partial(_set_use, e, part, use))
            for use in _USES
            if use != part.use
        ]
        if part.use == "applicant":
            fields = [
                Field(
                    (),
                    e.t("editor.section-title"),
                    "plain",
                    value=part.title,
                    write=partial(_rename, e, part),
                    name="title",
                ),
                *conditions.fields(e, path, earlier, e.t("editor.asked-when")),
            ]
            adding = [questions.add_action(e, path)]
            own = Card(
                f"{card.id}-own", e.t("online-forms.part-own"), (*path, "if"), fields, actions=adding, is_folded=True
            )
            card.cards = [*_question_cards(e, part, earlier), own]
            card.tags = [conditions.in_words(e, path, earlier)]
            earlier = earlier | questions_at(e, path)
        else:
            card.tags = [e.t(f"online-forms.use-{part.use}")]
        yield card


def _rename(e: FormEditing, part: Part, title: str) -> None:
    if not title:
        raise Refused(e.t("editor.name-taken"))
    e.change_part(part.code, title=title)


def _set_use(e: FormEditing, part: Part, use: str, _: str) -> str:
    path = ("asks", part.code)
    questions.require_unused(e, path, set(questions_at(e, path)))
    e.change_part(part.code, use=use)
    for signature in e.layout.signatures:
        if use == "office" and signature.signer == "applicant" and signature.span.paragraph in part.paragraphs:
            e.layout = layout_edits.change_signature(e.layout, signature.span, signer=None)
    return ""


def _question_cards(e: FormEditing, part: Part, earlier: Questions) -> Iterator[Card]:
    """A folded card says all that is checked at a glance, so that only wrong questions need to be opened."""
    numbers = e.number_questions()
    placed = {Target.from_slot(slot) for slot in e.layout.slots}
    printed = {named.code for target, named in list_targets(e).items() if target in placed}
    for card in questions.question_cards(e, "question", ("asks", part.code), earlier):
        code = str(card.path[-1])
        question = e.get(card.path)
        entries = [*map(chinese, choices_of(question).values()), *(column.title for column in card.cards)]
        tags = [*card.tags, " / ".join(entries), chinese(question.get("unit"))]
        if (known := question.get("known", "somebody-else")) != "somebody-else":
            tags.append(e.t("online-forms.known", fact=e.t(f"editor.known-{known}")))
        if code not in printed:
            tags.append(e.t("online-forms.in-annex"))
        card.title = f"{numbers[code]}. {card.title}"
        card.tags = tags
        for entry in card.walk():
            _add_optional_toggle(e, entry)
            # "counts only once" is a rule of a service, and not of its form
            entry.fields = [field for field in entry.fields if field.path[-1] not in ("counts_once", "optional")]
            for field in entry.fields:
                field.is_rare = {"known": False, "identifies": True}.get(str(field.path[-1]), field.is_rare)
        yield card


def _add_optional_toggle(e: FormEditing, card: Card) -> None:
    """Blanks seldom say what is optional, so this is the commonest correction."""
    path = (*card.path, "optional")
    is_optional = bool(e.get(path))
    toggle = Action(
        "optional", e.t("editor.optional"), lambda _: e.put(path, None if is_optional else True), is_on=is_optional
    )
    card.actions = [*card.actions, toggle]
    card.tags = [tag for tag in card.tags if tag != toggle.label]


def _statement_card(e: FormEditing) -> Card:
    t = e.t

    def write(lines: list[str]) -> None:
        e.put(("statement",), "\n".join(lines))

    lines = e.get(("statement",), "").splitlines()
    fields = [
        Field(
            ("statement",),
            t("online-forms.statement"),
            "lines",
            t("online-forms.statement-hint"),
            value=lines,
            write=write,
        ),
        Field(("pasted_documents",), t("online-forms.pasted"), "lines", t("online-forms.pasted-hint")),
        Field(("signed_on_paper",), t("online-forms.demand-paper"), "flag"),
    ]
    return Card("filing", t("online-forms.at-filing"), fields=fields)


def _place_card(e: FormEditing, place: Place) -> Card:
    t = e.t
    places = Places(e.layout)
    numbers = e.number_questions()
    is_box = places.get_text(place.span) == BOX
    value: Target | str = ""
    if place.slot:
        value = Target.from_slot(place.slot)
    elif place.signature:
        value = name_signer_card(place.signature.span) if place.is_date else _SIGNATURE
    options: dict[Target | str, str] = {"": t("online-forms.nothing"), _SIGNATURE: t("online-forms.a-signature")}
    for span, name in e.name_signatures().items():
        if span != place.span and not is_box:
            options[name_signer_card(span)] = t("online-forms.date-of", name=name)
    if e.map_uses().get(place.span.paragraph) == "applicant":
        for target, named in list_targets(e).items():
            if is_box == (target.choice is not None) or target == value:
                options[target] = f"{numbers[named.code]}. {named.label}"
    write = partial(_set_content, e, place.span)
    field = Field((), t("online-forms.content"), "select", options=options, value=value, write=write, name="content")
    action = Action("clear", t("online-forms.clear"), lambda _: write(""))
    if place.is_free:
        action = Action("add", t("online-forms.add-question"), lambda _: f"question-{e.add_question(place.span)}")
    title = t("online-forms.place", label=places.find_label(place.span))
    return Card(place.id, title, fields=[field], actions=[action])


def _set_content(e: FormEditing, span: Span, content: Target | str) -> None:
    if isinstance(content, Target):
        e.layout = layout_edits.assign(e.layout, span, content)
    elif content == _SIGNATURE:
        e.layout = layout_edits.add_signature(e.layout, span)
    else:
        e.layout = layout_edits.clear(e.layout, span)
        for signature in e.layout.signatures:
            if name_signer_card(signature.span) == content:
                e.layout = layout_edits.change_signature(e.layout, signature.span, date=span)
