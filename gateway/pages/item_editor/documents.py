"""The editor's page "documents": what applicants hand in, when, and which document of whom it is."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from chassis.domain import document_name_detection
from chassis.domain.responses.item_editing import ConfirmedLink
from gateway.pages.item_editor import conditions, paste_parser, router_factory
from gateway.pages.item_editor.conditions import Questions
from gateway.pages.item_editor.fields import Action, Card, Editing, Field, Path, Refused, chinese
from onehall.contracts.questions.form import HOLDERS

_TYPES: Final = {"pdf": "PDF", "jpeg": "JPEG", "png": "PNG", "docx": "Word", "ofd": "OFD"}


def cards(e: Editing) -> list[Card]:
    t, documents = e.t, e.get(("documents",)) or {}
    card = Card("documents", t("editor.tab-documents"), ("documents",))
    if isinstance(documents, list):
        card.kept = {"documents": documents}
        return [card]
    questions = conditions.all_questions(e)
    card.cards = [_document(e, code, questions) for code in documents]
    card.actions = [
        Action(
            "paste",
            t("editor.add"),
            partial(_paste, e),
            t("editor.paste-documents"),
            t("editor.paste-documents-example"),
        )
    ]
    links = [] if e.draft["is_new"] else [(f"/department/items/{e.draft['code']}/forms", t("editor.blanks-link"))]
    return [*_often_absent(e), card, Card("blanks", t("editor.blanks"), hint=t("editor.blanks-hint"), links=links)]


def _often_absent(e: Editing) -> Iterator[Card]:
    for found in e.draft.get("often_absent", ()):
        code = found["document"]
        path = ("documents", code)
        if e.get(path) is None or e.get((*path, "optional")):
            continue
        yield Card(
            f"absent-{code}",
            e.t("absence.often", name=chinese(e.get((*path, "name")))),
            hint=e.t("absence.often-about", absent=found["absent"], needed=found["needed"]),
            actions=_ways_to_drop(e, code),
        )


def _ways_to_drop(e: Editing, code: str) -> list[Action]:
    return [
        Action("drop", e.t("absence.drop"), lambda _: _remove(e, code)),
        Action("optional", e.t("absence.make-optional"), lambda _: e.put(("documents", code, "optional"), True)),
    ]


def _document(e: Editing, code: str, questions: Questions) -> Card:
    t, path = e.t, ("documents", code)
    rows = questions.get(e.get((*path, "for_each")), {})
    questions = questions | {name: each for name, each in rows.get("rows", {}).items() if isinstance(each, dict)}
    holder = e.get((*path, "source"), "applicant")
    tags = [
        t("item-key.filled_online") if e.get((*path, "filled_online")) else "",
        t("editor.document-optional") if e.get((*path, "optional")) else "",
        t.word("editor.label-holder", holder) if holder != "applicant" else "",
        t("editor.for-each", rows=chinese(rows.get("title"))) if rows else "",
        conditions.in_words(e, path, questions),
    ]
    card = e.entry(
        f"document-{code}", chinese(e.get((*path, "name"))), path, tags=tags, remove=partial(_remove, e, code)
    )
    if e.is_open(card.id):
        card.fields = list(_fields(e, path, questions))
        card.kept = e.rest(path, {str(each.path[2]) for each in card.fields})
    return card


def _remove(e: Editing, code: str) -> None:
    e.put(("documents", code), None)
    # no field could correct these
    for question in conditions.all_questions(e).values():
        if question.get("shown_by") == code:
            del question["shown_by"]


def _fields(e: Editing, path: Path, questions: Questions) -> Iterator[Field]:
    t, name = e.t, chinese(e.get((*path, "name")))
    yield Field((*path, "name"), t("editor.document-name"))
    link = _find_link(e, path)
    yield from _proofs(e, (*path, "proofs"), link)
    yield _holder(e, path, link)
    yield from conditions.fields(e, path, questions, t("editor.needed-when"))
    is_agents = link is not None and link["holder"] == "agent"
    yield Field((*path, "optional"), t("editor.document-optional"), "flag", default=is_agents)
    # only a file can say how a document is fetched, so the editor offers just the way back
    if (provider := e.get((*path, "source"), "applicant")) != "applicant":
        providers = {code: t.word("editor.label-holder", code) for code in ("applicant", str(provider))}
        yield Field((*path, "source"), t("editor.holder"), "select", options=providers, default="applicant")
    groups = {
        code: t("editor.for-each", rows=chinese(each.get("title")))
        for code, each in questions.items()
        if "rows" in each
    }
    yield Field(
        (*path, "for_each"), t("editor.copies"), "select", options={"": t("editor.once")} | groups, is_rare=not groups
    )
    yield Field((*path, "hint"), t("editor.hint"))
    yield from _online_form(e, path, name)
    rare = partial(Field, is_rare=True)
    yield rare((*path, "may_follow"), t("editor.may-follow"), "flag")
    yield rare((*path, "may_be_absent"), t("item-key.may_be_absent"), "flag")
    yield rare((*path, "may_be_declared"), t("editor.may-be-declared"), "flag")
    yield rare((*path, "is_form"), t("editor.is-form"), "flag", default=document_name_detection.is_form(name))
    moments = {"filing": t("editor.at-filing"), "acceptance": t("editor.at-acceptance")}
    yield rare((*path, "needed"), t("editor.needed-by"), "select", options=moments, default="filing")
    yield rare((*path, "electronic"), t("editor.electronic"), "flag", default=True)
    yield rare((*path, "accept"), t("editor.accept"), "checks", options=_TYPES, default=["pdf", "jpeg", "png"])
    yield rare((*path, "files"), t("editor.files"), "number")
    yield rare((*path, "megabytes"), t("editor.megabytes"), "number")


def _online_form(e: Editing, path: Path, name: str) -> Iterator[Field]:
    t = e.t
    is_marked = e.get((*path, "filled_online"))
    is_form = is_marked or e.get((*path, "is_form"), document_name_detection.is_form(name))
    yield Field(
        (*path, "filled_online"), t("item-key.filled_online"), "flag", t("online-form.mark-hint"), is_rare=not is_form
    )
    if not is_marked:
        return
    yield Field((*path, "statement"), t("item-key.statement"), hint=t("online-form.statement-hint"))
    yield Field((*path, "signed_on_paper"), t("item-key.signed_on_paper"), "flag", t("online-form.paper-hint"))
    titles = {code: chinese(question.get("title")) for code, question in conditions.all_questions(e).items()}
    own = {code: titles[code] for section in e.rest(("asks",), ()).values() for code in section or () if code in titles}
    if own:
        label = t("item-key.form_questions")
        yield Field((*path, "questions"), label, "checks", t("online-form.questions-hint"), own, is_rare=True)


def _find_link(e: Editing, path: Path) -> ConfirmedLink | None:
    if not document_name_detection.is_linkable(e.rest(path, ())):
        return None
    return e.draft.get("links", {}).get(chinese(e.get((*path, "name"))))


def _holder(e: Editing, path: Path, link: ConfirmedLink | None) -> Field:
    def write(holder: str) -> None:
        e.put((*path, "holder"), holder or None)
        e.put((*path, "is_own_id"), None)
        if link and holder:
            # the link no longer applies, and its types must not get lost
            e.put((*path, "proofs"), link["types"])

    options = {"": e.t("editor.proof-itself")}
    options |= {holder: e.t.word("document-holder", holder) for holder in HOLDERS}
    if link:
        options[""] = e.t("editor.as-linked", answer=options[link["holder"]])
    return Field((*path, "holder"), e.t("editor.whose"), "select", e.t("editor.whose-hint"), options, write=write)


def _proofs(e: Editing, path: Path, link: ConfirmedLink | None) -> Iterator[Field]:
    own = {code: each["name"] for code, each in e.get(("papers",), {}).items()}
    names = {code: chinese(name) for code, name in (e.draft.get("papers", {}) | own).items()}
    chosen = {code: names.get(code, code) for code in e.get(path, ())}
    if chosen:
        yield Field(path, e.t("editor.proofs"), "checks", options=chosen)
    others = {"": "" if chosen else e.t("editor.proof-itself")}
    if link:
        others[""] = e.t("editor.as-linked", answer=" / ".join(names.get(code, code) for code in link["types"]))
    # nobody may be asked to upload only what this platform has issued
    left_out = chosen or e.draft.get("certificates", ())
    others |= {code: name for code, name in names.items() if code not in left_out}
    label = e.t("editor.proof-also" if chosen else "editor.proofs")
    yield Field(
        path, label, "select", options=others, value="", write=lambda code: e.put(path, [*chosen, code]), name="proof"
    )


def _paste(e: Editing, text: str) -> str:
    lines = paste_parser.lines_of(text)
    if not lines:
        raise Refused(e.t("editor.paste-nothing"))
    documents = e.get(("documents",)) or {}
    for line in lines:
        rest, is_optional = paste_parser.without_note(
            paste_parser.without_note(line, "必要")[0], "选交|可不交|非必要|选填"
        )
        name, _, hint = rest.partition("\t")
        code = e.new_code("m-")
        given = {"name": name, "hint": " ".join(hint.split()), "optional": is_optional}
        documents[code] = {key: value for key, value in given.items() if value}
    e.put(("documents",), documents)
    return f"document-{code}" if len(lines) == 1 else ""


router = router_factory.router_of("documents", cards)
