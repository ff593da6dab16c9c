"""The editor's page "service": what it is called, who may apply, its districts, and frequent questions."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any, Final

from chassis.domain.for_whom import ITEM_RELATIONS
from gateway import city
from gateway.i18n import DEFAULT
from gateway.pages.item_editor import router_factory
from gateway.pages.item_editor.fields import Action, Card, Editing, Field, Refused, chinese
from gateway.pages.item_editor.item_fields import answers, fee_fields, field, options

_KINDS: Final = "public-service licence benefit confirmation award ruling other"
_CHANNELS: Final = "hall web app kiosk"
_CONTACTS: Final = ("place", "hours", "phone", "complaints")
_INTERNAL: Final = "code online generated service department department_name region level translations lifted proposed"
_CONDITIONS: Final = ("age", "months_ago", "holds", "lacks")


def cards(e: Editing) -> list[Card]:
    t = e.t
    if e.draft["own_regions"] is not None:
        return [_districts(e)]
    conditions = [_condition(e, index, each) for index, each in enumerate(e.get(("conditions",), ()))]
    adding = [Action(rule, f"+ {t(f'item-option.{rule}')}", partial(_add_condition, e, rule)) for rule in _CONDITIONS]
    shown = [
        Card("about", t("item-card.about"), fields=list(_about(e))),
        Card("who", t("item-card.who"), fields=list(_who(e))),
        Card(
            "conditions",
            t("item-card.conditions"),
            ("conditions",),
            cards=conditions,
            actions=adding,
            hint=t("item-card.conditions-hint"),
        ),
        Card("where", t("item-card.where"), fields=list(_where(e)), hint=t("item-card.where-hint")),
        *_other_site(e),
        _districts(e),
        _frequent_questions(e),
    ]
    known = {str(path[0]) for card in shown for path in (card.path, *(each.path for each in card.fields)) if path}
    shown[0].kept = e.rest((), known.union(*map(str.split, (_INTERNAL, *router_factory.KEYS_OF_TABS.values()))))
    return shown


def _about(e: Editing) -> Iterator[Field]:
    written = e.get(("keywords",), [])
    words = dict(written) if isinstance(written, dict) else {DEFAULT: written}

    def write_words(tag: str, lines: list[str]) -> None:
        words[tag] = lines
        if tag == DEFAULT:
            words.pop("zh-Hant", None)
        given = {tag: each for tag, each in words.items() if each}
        e.put(("keywords",), given if given.keys() - {DEFAULT} else given.get(DEFAULT))

    themes = " ".join(sorted(key.removeprefix("theme.") for key in e.t.keys if key.startswith("theme.")))
    yield field(e, "name")
    yield field(e, "summary", "long")
    yield field(e, "keywords", "lines", value=words.get(DEFAULT), write=partial(write_words, DEFAULT))
    yield field(e, "kind", "select", options=options(e, "kind.", _KINDS), default="public-service")
    yield field(e, "legal_basis", "long")
    yield field(e, "themes", "checks", options=options(e, "theme.", themes), is_rare=True)
    yield field(e, "keywords.en", "lines", value=words.get("en"), write=partial(write_words, "en"), is_rare=True)
    yield field(e, "official_code", "plain", is_rare=True)
    if "parts" not in e.source:
        periods = {period: e.t.word("retention", period or "unset") for period in ("", 10, 30, "permanent")}
        yield field(e, "retention", "select", options=periods, is_rare=True)
        yield field(e, "review_first", "flag", is_rare=True)


def _who(e: Editing) -> Iterator[Field]:
    audiences = options(e, "audience.", "individual organisation any")
    if "parts" in e.source:
        audiences = {"": e.t("item-option.audience-of-parts")} | audiences
    elif "audience" not in e.source:
        audiences = {"": e.t("item-option.audience-unchosen")} | audiences
    yield field(e, "audience", "select", options=audiences)
    if "generated" in e.source:
        yield field(e, "guide.audience")
    yield field(
        e, "agents", "select", options={True: e.t("agents.allowed"), False: e.t("agents.excluded")}, default=True
    )
    relations = {relation: e.t.word("item-relation", relation) for relation in ITEM_RELATIONS}
    yield field(e, "relations", "checks", options=relations)
    demands = {"": e.t("verified-identity.city")} | options(e, "verified-identity.", "required optional")
    yield field(e, "verified_identity", "select", options=demands)
    yield field(e, "assurance", "select", options={n: e.t.word("assurance", n) for n in (1, 2, 3)}, default=1)
    yield field(e, "guide.conditions", "long")


def _where(e: Editing) -> Iterator[Field]:
    def write_scope(scope: str) -> None:
        # its words and its list of regions were about the previous scope
        text = e.get(("cross_region", "text"))
        is_new_text = text and text != e.draft["source"].get("cross_region", {}).get("text")
        e.put(("cross_region",), {"scope": scope} | ({"text": text} if is_new_text else {}))

    if "parts" not in e.source:
        kinds = {"": e.t("handling.unknown")} | options(e, "handling.", "online visit counter")
        yield field(e, "handling", "select", options=kinds)
    # no tick must be an error, and not the default of all channels
    write = partial(e.put, ("channels",))
    yield field(
        e, "channels", "checks", options=options(e, "channel.", _CHANNELS), default=_CHANNELS.split(), write=write
    )
    scopes = options(e, "item-option.scope-", "none city province nation")
    scopes |= (
        {"regions": "、".join(e.t.word("region", each) for each in named)}
        if (named := e.get(("cross_region", "regions")))
        else {}
    )
    yield field(e, "cross_region.scope", "select", options=scopes, default="city", write=write_scope)
    if "cross_region" in e.source:
        yield field(e, "cross_region.text", is_rare=True)
    yield from (field(e, f"guide.{key}") for key in _CONTACTS)


def _other_site(e: Editing) -> Iterator[Card]:
    if "parts" in e.source:
        return
    fields = [field(e, "external.name"), field(e, "external.url", "plain"), field(e, "external.client", "plain")]
    yield Card("external", e.t("item-card.external"), ("external",), fields, hint=e.t("item-card.external-hint"))


def _condition(e: Editing, index: int, written: dict[str, Any]) -> Card:
    at = ("conditions", index)
    rule = next((each for each in _CONDITIONS if each in written), "months_ago")
    if rule in ("holds", "lacks"):
        names = {each: e.t.pick(e.draft["papers"][each]) for each in e.draft.get("certificates", ())}
        names[e.get(("result", "code"), f"{e.draft['code']}-result")] = e.t("item-option.own-result")
        fields = [field(e, rule, "select", at, options=names)]
    else:
        keys = ("age.from", "age.to") if rule == "age" else (rule,)
        fields = [
            field(e, "field", "select", at, options=answers(e, "date")),
            *(field(e, key, "number", at) for key in keys),
        ]
    fields.append(field(e, "otherwise", "long", at))
    kind = e.t(f"item-option.{rule}")
    return e.entry(f"condition-{index}", chinese(written.get("otherwise")) or kind, at, fields=fields)


def _add_condition(e: Editing, rule: str, _text: str) -> str:
    new: dict[str, Any] = {rule: ""}
    if rule in ("age", "months_ago"):
        if rule == "age" and "birth_date" not in answers(e) and (facts := e.get(("applicant",), [])) is not False:
            e.put(("applicant",), [*facts, "birth_date"])
        if not (dates := list(answers(e, "date"))):
            raise Refused(e.t("item-card.no-date"))
        new = {"field": dates[0], "age": {"from": 18}} if rule == "age" else {"field": dates[-1], rule: 6}
    e.put(("conditions",), [*e.get(("conditions",), ()), new])
    return f"condition-{len(e.source['conditions']) - 1}"


def _districts(e: Editing) -> Card:
    own, first = e.draft["own_regions"], str(e.get(("region",), ""))
    codes = own or [each for each in dict.fromkeys([first, *e.get(("regions",), ())]) if each]
    card = Card(
        "districts",
        e.t("item-card.districts"),
        ("regions",),
        hint=e.t("item-card.districts-own" if own else "item-card.districts-hint"),
    )
    if "regions" in e.source:
        card.cards = [_district(e, each, may_go=not own and each != first) for each in codes]
    else:
        card.tags = [e.t.word("region", first[:6])]
    others = {each["code"]: e.t.pick(each["name"]) for each in city.current().open_regions if each["code"] not in codes}
    if others and not own:
        card.fields = [
            field(
                e,
                "regions",
                "select",
                options={"": "–"} | others,
                value="",
                name="add",
                write=lambda code: e.put(("regions", code), {}),
            )
        ]
    return card


def _district(e: Editing, code: str, *, may_go: bool) -> Card:
    at = ("regions", code)

    def write_contact(key: str, text: Any) -> None:
        e.put((*at, "guide", key), text or None)
        e.put((*at, "guide"), e.get((*at, "guide")) or None)

    def remove(_text: str) -> None:
        e.put(("regions",), e.rest(("regions",), [code]) or None)

    fields = [
        *(field(e, key, "number", at, hint="") for key in ("promised_days", "statutory_days")),
        *fee_fields(e, at),
        *(field(e, f"guide.{key}", "text", at, write=partial(write_contact, key)) for key in _CONTACTS),
        field(e, "official_code", "plain", at, is_rare=True),
    ]
    kept = e.rest(at, [str(each.path[2]) for each in fields]) | e.rest((*at, "guide"), _CONTACTS)
    actions = [Action("remove", e.t("editor.remove"), remove)] if may_go else []
    differing = [each.label for each in fields if e.get(each.path) is not None]
    return Card(
        f"district-{code}",
        e.t.word("region", code),
        at,
        fields,
        actions=actions,
        tags=differing,
        is_folded=True,
        kept=kept,
        hint=e.t("item-card.district-hint"),
    )


def _frequent_questions(e: Editing) -> Card:
    written = e.get(("questions",), {})

    def add(text: str) -> str:
        rows = [line.strip().partition("\t")[::2] for line in text.splitlines() if line.strip()]
        if not rows:
            raise Refused(e.t("item-card.nothing-typed"))
        if isinstance(written, list):
            e.put(("questions",), [*written, *({"question": asked, "answer": answer} for asked, answer in rows)])
        elif len(written | dict(rows)) < len(written) + len(rows):
            raise Refused(e.t("editor.name-taken"))
        else:
            e.put(("questions",), written | dict(rows))
        return f"faq-{len(written)}"

    def entry(index: int, key: Any) -> Card:
        if isinstance(written, list):
            fields = [
                field(e, "question", "text", ("questions", index)),
                field(e, "answer", "long", ("questions", index)),
            ]
            return e.entry(f"faq-{index}", chinese(key.get("question")), ("questions", index), fields=fields)
        at = ("questions", key)
        answer = Field(at, e.t("item-field.answer"), "long", write=partial(e.put, at), name="answer")
        question = field(e, "question", "text", at, value=e.key_as_text(at), write=partial(e.reword_key, at))
        return e.entry(f"faq-{index}", key, at, fields=[question, answer])

    adding = Action("add", e.t("item-card.faq-add"), add, e.t("item-card.faq-paste"))
    return Card(
        "faq",
        e.t("item-card.faq"),
        ("questions",),
        cards=[entry(*each) for each in enumerate(written)],
        actions=[adding],
    )


router = router_factory.router_of("service", cards)
