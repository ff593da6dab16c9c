"""Turns cards into the controls of a form, and writes back those that the editor has changed.

The form carries a checksum of each control as it was shown. So a page that is sent back unchanged changes nothing, and
two editors conflict only where both have changed the same control.
"""

from __future__ import annotations

import re
import unicodedata
import zlib
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Any, Final

from starlette.datastructures import FormData

from gateway.i18n import DEFAULT, LANGUAGES
from gateway.pages.item_editor.fields import AT_PATH, Card, Editing, Field, Refused, chinese, reworded
from gateway.web.page import text_in

_TRANSLATED: Final = ("text", "long")
_TICKED: Final = ("flag", "checks")
_NUMBER: Final = re.compile(r"-?[0-9]{1,15}(\.[0-9]{0,6})?")


@dataclass
class Control:
    """A field as the browser knows it. `part` is where its card shows it: `main`, `rare` or `languages`."""

    name: str
    field: Field
    shown: list[str]
    part: str
    write: Callable[[Any], object]

    @property
    def options(self) -> dict[str, str]:
        """The options, and any value of the source that is not among them, so that it is not lost."""
        known = {str(value): label for value, label in self.field.options.items()}
        return {each: each for each in self.shown if each not in known} | known


@dataclass
class Outcome:
    """Which controls a post has `written`, and the input that was not saved, which the page shows again."""

    written: list[str] = field(default_factory=list)
    typed: dict[str, list[str]] = field(default_factory=dict)
    errors: dict[str, str] = field(default_factory=dict)
    conflicts: list[tuple[str, str]] = field(default_factory=list)
    """The label and the input of each control that a colleague has changed or removed in the meantime."""
    notice: str = ""


class BoundForm:
    def __init__(self, editing: Editing, cards: Sequence[Card]) -> None:
        self.editing = editing
        self.cards = cards
        self.by_id = {each.id: each for card in cards for each in card.walk()}
        folded = (each for each in self.by_id.values() if each.is_folded)
        self._folded_parents = {each.id: card.id for card in folded for each in card.walk() if each is not card}
        self.controls = {card.id: list(self._controls_of(card)) for card in self._unfolded(cards)}

    def __iter__(self) -> Iterator[Control]:
        return (each for controls in self.controls.values() for each in controls)

    @property
    def checksums(self) -> str:
        controls = (f"{_checksum([each.name])}:{_checksum(each.shown)}" for each in self)
        return " ".join((*controls, *(f"{_checksum([card])}:{self._identity(card)}" for card in self.controls)))

    def _identity(self, card: str) -> str:
        """An id may be a position, which a colleague can give to another entry."""
        path, title = self.by_id[card].path, self.by_id[card].title
        return _checksum([str(path), title if any(isinstance(key, int) for key in path) else ""])

    def write(self, posted: FormData) -> Outcome:
        outcome = Outcome()
        read = dict(each.partition(":")[::2] for each in text_in(posted, "_read").split())
        replaced = [card for card in self.controls if read.get(_checksum([card])) != self._identity(card)]
        moved = {each.name for card in replaced for each in self.controls[card]}
        # backwards, because a card's first field may rename the path of the others
        for control in reversed(list(self)):
            was = read.pop(_checksum([control.name]), None)
            is_ticked = control.field.kind in _TICKED
            typed = (
                [str(each) for each in posted.getlist(control.name)] if is_ticked else [text_in(posted, control.name)]
            )
            now = _checksum(control.shown)
            if not was or not (is_ticked or control.name in posted) or _checksum(typed) in (was, now):
                continue
            if was != now or control.name in moved:
                words = "、".join(control.options.get(each, each) for each in typed)
                outcome.conflicts.append(
                    (control.field.label, "✓" * len(typed) if control.field.kind == "flag" else words)
                )
                continue
            try:
                control.write(self._parsed(control, typed))
                outcome.written.append(control.name)
            except Refused as error:
                outcome.typed[control.name], outcome.errors[control.name] = typed, str(error)
        for name in posted:
            typed = [str(each) for each in posted.getlist(name)]
            if read.get(_checksum([name])) not in (None, _checksum(typed)):
                outcome.conflicts.append((self.editing.t("editor.removed-field"), "、".join(typed)))
        return outcome

    def act(self, pressed: str, text: str) -> str | None:
        """Run a button's action, and return the cards to open. `None` leaves them as they are."""
        name, _, verb = pressed.partition(":")
        if (card := self.by_id.get(name)) is None:
            raise Refused(self.editing.t("editor.press-again"))
        if action := next((each for each in card.actions if each.name == verb), None):
            return action.run(text)
        if card.group and verb == "remove":
            (card.remove or partial(self.editing.put, card.path, None))()
        elif card.group:
            peers = {each.id: each for each in self.by_id.values() if each.group == card.group}
            order = [None, *peers.values(), None]
            index = list(peers).index(card.id) + 1
            if target := {"up": order[index - 1], "down": order[index + 1], **peers}.get(verb):
                is_to_previous_section = verb == "up" and target.path[:-1] != card.path[:-1]
                self.editing.move(card.path, (*target.path[:-1], "") if is_to_previous_section else target.path)
        # the id of an entry may be its position, so it now names another one
        return self.folded_parent(card)

    def folded_parent(self, card: Card) -> str:
        return self._folded_parents.get(card.id, "")

    def problems(self) -> dict[str, list[Any]]:
        """Return the draft's problems by the control or card that is nearest to each. The others are under ``."""
        placed = defaultdict(list)
        for problem in self.editing.draft["problems"]:
            placed[self.nearest_to(problem["keys"])].append(problem)
        return dict(placed)

    def nearest_to(self, keys: Sequence[str | int]) -> str:
        """Return the visible control or card that is nearest to a path of the source."""
        path = tuple(map(str, keys))
        return next((self._places[path[:n]] for n in range(len(path), 0, -1) if path[:n] in self._places), "")

    @cached_property
    def _places(self) -> dict[tuple[str, ...], str]:
        visible = [*self.cards, *(each for card in self.controls for each in self.by_id[card].cards)]
        places = {each.path: each.id for each in visible}
        places |= {each.field.path: each.name for each in reversed(list(self))}
        # a path from a URL has no numbers
        return {tuple(map(str, path)): name for path, name in places.items()}

    def _unfolded(self, cards: Sequence[Card]) -> Iterator[Card]:
        for card in cards:
            if not card.is_folded or any(self.editing.is_open(each.id) for each in card.walk()):
                yield card
                yield from self._unfolded(card.cards)

    def _controls_of(self, card: Card) -> Iterator[Control]:
        for index, each in enumerate((*card.fields, *card.translated)):
            own = each.path[len(card.path) :] if each.path[: len(card.path)] == card.path else each.path
            name = f"{card.id}.{each.name or '.'.join(map(str, own))}"
            value = self.editing.get(each.path, each.default) if each.value is AT_PATH else each.value
            part = "languages" if index >= len(card.fields) else "rare" if each.is_rare else "main"
            write = each.write or partial(self._put, each)
            if each.kind not in _TRANSLATED:
                yield Control(name, each, _shown(each, value), part, write)
                continue
            text = _Text(value, write)
            if part != "languages":
                yield Control(name, each, [chinese(value)], part, text.reword)
            for tag in ("zh-Hant", "en") if value else ():
                given = value.get(tag, "") if isinstance(value, dict) else ""
                other = replace(each, label=f"{each.label} · {LANGUAGES[tag]}", hint="")
                # English does not follow the Chinese, so whoever rewords a text must see it
                is_beside = tag == "en" and given not in ("", chinese(value))
                yield Control(
                    f"{name}.{tag}", other, [given], part if is_beside else "languages", partial(text.translate, tag)
                )

    def _put(self, target: Field, value: Any) -> None:
        is_unset = value in ("", [], target.default) or (value is False and target.default is None)
        self.editing.put(target.path, None if is_unset else value)

    def _parsed(self, control: Control, typed: list[str]) -> Any:
        match control.field.kind:
            case "flag":
                return bool(typed)
            case "lines":
                return [each.strip() for each in typed[0].splitlines() if each.strip()]
            case "select" | "radios" | "checks":
                if not set(typed) <= control.options.keys():
                    raise Refused(self.editing.t("editor.press-again"))
                values = {str(each): each for each in control.field.options}
                chosen = [values.get(each, each) for each in typed]
                return chosen if control.field.kind == "checks" else chosen[0]
            case "number":
                digits = unicodedata.normalize("NFKC", typed[0]).replace(",", "").replace("。", ".")
                if digits and not _NUMBER.fullmatch(digits):
                    raise Refused(self.editing.t("editor.no-number"))
                return None if not digits else int(float(digits)) if float(digits).is_integer() else float(digits)
        return typed[0]


def apply_post(
    editing: Editing, cards: Callable[[], Sequence[Card]], posted: FormData
) -> tuple[Outcome, str, str | None]:
    """Write a post's input, and run its button. Also return the button if it counts, and the cards to open."""
    outcome = BoundForm(editing, cards()).write(posted)
    outcome.typed |= {name: [text] for name in posted if ":" in name and (text := text_in(posted, name))}
    pressed = "" if outcome.errors or outcome.conflicts else text_in(posted, "do")
    if text_in(posted, "revision") != str(editing.draft["revision"]) and (pressed or not editing.draft["saved_by_me"]):
        # the button may now stand for another entry, or undo what a colleague has written
        outcome.notice = editing.t("editor.press-again" if pressed else "editor.merged")
        pressed = ""
    opened = text_in(posted, "show") if "show" in posted and not outcome.errors else None
    if ":" in pressed:
        try:
            opened = BoundForm(editing, cards()).act(pressed, text_in(posted, pressed))
        except Refused as error:
            outcome.notice, pressed = str(error), ""
    return outcome, pressed, opened


@dataclass
class _Text:
    """A text whose languages may be changed by the same post."""

    value: Any
    write: Callable[[Any], object]
    corrections: dict[str, str] = field(default_factory=dict)

    def translate(self, tag: str, wording: str) -> None:
        self.corrections[tag] = wording
        self.reword(chinese(self.value))

    def reword(self, wording: str) -> None:
        text = reworded(self.value, wording)
        languages = (text if isinstance(text, dict) else {DEFAULT: text}) | self.corrections
        given = {tag: each for tag, each in languages.items() if each}
        self.write(given if wording and len(given) > 1 else wording)


def _shown(target: Field, value: Any) -> list[str]:
    match target.kind:
        case "flag":
            return ["on"] if value else []
        case "checks":
            return [str(each) for each in value or ()]
        case "lines":
            return ["\n".join(map(chinese, value or ()))]
    return ["" if value is None else str(value)]


def _checksum(values: Sequence[str]) -> str:
    """Browsers change line breaks, and post ticks in the order of the page."""
    texts = sorted(re.sub("\r\n?", "\n", each).strip() for each in values)
    return f"{zlib.crc32(ascii(texts).encode()):x}"
