"""What a page of the editor is made of: cards with fields and actions, each bound to a path in the source."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any, Final, Literal

import yaml

from chassis.domain.responses.item_editing import ItemDraft, new_code
from gateway.i18n import DEFAULT, Catalogue
from onehall.contracts.questions.conditions import ANY_OF

Path = tuple[str | int, ...]
Kind = Literal["text", "long", "plain", "number", "date", "flag", "select", "radios", "checks", "lines"]
AT_PATH: Final = object()


class Refused(Exception):
    """An input cannot be written to the source. The argument tells the editor what to do."""


@dataclass
class Field:
    """An input. It shows and replaces what is at `path`, unless it has a `value` and `write` of its own.

    `text` and `long` can be translated. An empty input, or the `default`, removes the key.
    """

    path: Path
    label: str
    kind: Kind = "text"
    hint: str = ""
    options: Mapping[Any, str] = field(default_factory=dict)
    default: Any = None
    is_rare: bool = False
    value: Any = AT_PATH
    write: Callable[[Any], object] | None = None
    name: str = ""
    """Needed if two fields of a card have the same path, or if the path changes with the value."""
    sections: Mapping[str, str] = field(default_factory=dict)
    """The heading under which each option of `checks` stands."""


@dataclass
class Action:
    """A button. `run` gets the text of the box that `asks` labels, and may return the ids of the cards to open."""

    name: str
    label: str
    run: Callable[[str], str | None]
    asks: str = ""
    example: str = ""
    is_on: bool | None = None
    """Makes it a toggle in its card's head, which works while the card is folded."""


@dataclass
class Card:
    """A group of fields. A folded one is a single line until it is opened, because a post has at most 200 fields."""

    id: str
    title: str
    path: Path = ()
    fields: Sequence[Field] = ()
    cards: Sequence[Card] = ()
    actions: Sequence[Action] = ()
    hint: str = ""
    tags: Sequence[str] = ()
    is_folded: bool = False
    links: Sequence[tuple[str, str]] = ()
    kept: Mapping[str, Any] = field(default_factory=dict)
    """What no field can express. It is shown, and stays."""
    translated: Sequence[Field] = ()
    """Texts whose Chinese is edited by another field, so that only their other languages are shown."""
    group: str = ""
    """Makes it an entry that can be moved and removed. It can be dropped on any entry of the same group."""
    remove: Callable[[], object] | None = None

    @property
    def kept_as_yaml(self) -> str:
        return yaml.safe_dump(dict(self.kept), allow_unicode=True, sort_keys=False)

    def walk(self) -> Iterator[Card]:
        yield self
        for each in self.cards:
            yield from each.walk()


class Editing:
    """A copy of a draft's source that one request reads and changes."""

    def __init__(self, draft: ItemDraft, t: Catalogue, opened: str = "") -> None:
        self.draft = draft
        self.source: dict[str, Any] = deepcopy(draft["source"])
        self.t = t
        self.opened = opened.split(",")

    def is_open(self, card: str) -> bool:
        return card in self.opened

    def name_section(self, key: str) -> str:
        return key

    new_code = staticmethod(new_code)

    def get(self, path: Path, default: Any = None) -> Any:
        found: Any = self.source
        try:
            for depth, key in enumerate(path):
                found = _long_form(found, path[:depth])[key]
        except LookupError, TypeError:
            return default
        return default if found is None else found

    def put(self, path: Path, value: Any) -> None:
        """Set a value, or remove it if it is `None`."""
        if value is None and self.get(path) is None:
            return
        parent: Any = self.source
        for depth, key in enumerate(path[:-1]):
            child = _long_form(parent[int(key)] if isinstance(parent, list) else parent.get(key), path[:depth])
            parent[key] = child if isinstance(child, dict | list) else {}
            parent = parent[key]
        if value is not None:
            parent[path[-1]] = value
            return
        del parent[path[-1]]
        # a source may not have these empty. An entry of a list stays, because somebody is still typing it
        if not parent and (
            len(path) == 2
            or path[-2:-1] in (("if",), ("asks",))
            or (path[-3:-2] == ("if",) and str(path[-2]).startswith(ANY_OF))
        ):
            self.put(path[:-1], None)

    def rename(self, path: Path, key: str) -> None:
        """Change the key of an entry, and keep its position."""
        entries = self.get(path[:-1])
        if key != path[-1] and (not key or key in entries):
            raise Refused(self.t("editor.name-taken"))
        self.put(path[:-1], {key if each == path[-1] else each: value for each, value in entries.items()})

    def key_as_text(self, path: Path) -> dict[str, Any]:
        """Return a text that is written as a key, with its other languages."""
        return {DEFAULT: path[-1], **self.get(("translations", path[-1]), {})}

    def reword_key(self, path: Path, text: Any) -> None:
        self.rename(path, chinese(text))
        self.put(("translations", path[-1]), None)
        if isinstance(text, dict):
            self.put(("translations", chinese(text)), {tag: each for tag, each in text.items() if tag != DEFAULT})

    def move(self, path: Path, target: Path) -> None:
        """Move an entry to the position of another one, which may be in another mapping."""
        origin, entries = self.get(path[:-1]), self.get(target[:-1])
        if isinstance(entries, list):
            entries.insert(int(target[-1]), origin.pop(path[-1]))
            return
        index = [*entries, target[-1]].index(target[-1])
        moved = path[-1], origin.pop(path[-1])
        pairs = list(entries.items())
        self.put(target[:-1], dict([*pairs[:index], moved, *pairs[index:]]))

    def entry(self, card: str, title: str, path: Path, **parts: Any) -> Card:
        """Return the card of an entry in a list or a mapping."""
        parts = {"is_folded": True, "group": "/".join(map(str, path[:-1])), **parts}
        return Card(card, title or self.t("editor.unnamed"), path, **parts)

    def rest(self, path: Path, known: Collection[str]) -> dict[str, Any]:
        found = self.get(path)
        return {key: value for key, value in found.items() if key not in known} if isinstance(found, dict) else {}


def chinese(text: Any) -> str:
    return str(text.get(DEFAULT) or next(iter(text.values()), "") if isinstance(text, dict) else text or "")


def reworded(text: Any, wording: str) -> Any:
    """Return a text with new Chinese. The compiler converts it to traditional characters again. English stays."""
    if wording == chinese(text):
        return text
    english = text.get("en") if isinstance(text, dict) else None
    return {DEFAULT: wording, "en": english} if wording and english and english != chinese(text) else wording


def _long_form(value: Any, path: Path) -> Any:
    return {"title" if "asks" in path else "name": value} if isinstance(value, str) else value
