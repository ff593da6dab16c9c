"""The XML parts of a `.docx` file, and the styles and lists that they define (ECMA-376, part 1, chapter 17)."""

from __future__ import annotations

import posixpath
import zipfile
from typing import IO, Final, NoReturn
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from chassis.formats.word.errors import BlankUnreadable
from chassis.formats.word.numbering import Level, Numbering

MAX_PART_BYTES: Final = 20 * 2**20
_MAX_STYLE_DEPTH: Final = 12
_TWIPS_PER_UNIT: Final = {"pt": 20, "mm": 56.7, "cm": 567, "in": 1440}


class Properties:
    """Looks a property up in several elements, such as a paragraph and its styles. The first that has it wins."""

    def __init__(self, *layers: Element) -> None:
        self.layers = layers

    def find_all(self, path: str) -> list[Element]:
        return [element for layer in self.layers for element in layer.findall(path)]

    def text(self, path: str, attribute: str = "val") -> str:
        return next((found.attrib[attribute] for found in self.find_all(path) if attribute in found.attrib), "")

    def number(self, path: str, attribute: str = "val", default: int = 0) -> int:
        value = self.text(path, attribute)
        try:
            return round(float(value.rstrip("ptmcin")) * _TWIPS_PER_UNIT.get(value[-2:], 1))
        except ValueError, OverflowError:
            return default

    def is_on(self, path: str) -> bool:
        found = self.find_all(path)
        return bool(found) and found[0].get("val") not in ("0", "false", "off", "none", "nil")


class Package:
    def __init__(self, file: IO[bytes]) -> None:
        self._archive = zipfile.ZipFile(file)
        # some programs write `word\document.xml`
        self._parts = {entry.filename.replace("\\", "/").lstrip("/"): entry for entry in self._archive.infolist()}
        main = self._read_part("_rels/.rels")
        targets = [link.get("Target", "") for link in main if link.get("Type", "").endswith("/officeDocument")]
        self.document = self._read_part(posixpath.normpath(targets[0]).lstrip("/") if targets else "word/document.xml")
        styles = self._read_part("word/styles.xml")
        self._styles = {style.get("styleId"): style for style in styles.findall("style")}
        self._default_styles = {style.get("type"): style for style in styles if style.get("default") in ("1", "true")}
        self.defaults = styles.findall("docDefaults/*")

    def list_styles(self, kind: str, style_id: str) -> list[Element]:
        """Return a style and those that it is based on."""
        chain: list[Element] = []
        style = self._styles.get(style_id, self._default_styles.get(kind))
        while style is not None and len(chain) < _MAX_STYLE_DEPTH:
            chain.append(style)
            style = self._styles.get(Properties(style).text("basedOn"))
        return chain

    def read_numbering(self) -> Numbering:
        part = self._read_part("word/numbering.xml")
        definitions = {found.get("abstractNumId"): found.findall("lvl") for found in part.findall("abstractNum")}
        lists: dict[int, dict[int, Level]] = {}
        for instance in map(Properties, part.findall("num")):
            levels = lists.setdefault(instance.number(".", "numId"), {})
            inherited = definitions.get(instance.text("abstractNumId"), [])
            for level in map(Properties, inherited + instance.find_all("lvlOverride/lvl")):
                depth = level.number(".", "ilvl")
                start = instance.number(f"lvlOverride[@ilvl='{depth}']/startOverride", default=level.number("start"))
                font = level.text("rPr/rFonts", "ascii")
                levels[depth] = Level(level.text("lvlText"), level.text("numFmt"), start, font)
        return Numbering(lists)

    def _read_part(self, name: str) -> Element:
        if name not in self._parts:
            return Element("missing")
        if self._parts[name].file_size > MAX_PART_BYTES:
            raise BlankUnreadable("too-large")
        return _parse(self._archive.read(self._parts[name]))


def _parse(xml: bytes) -> Element:
    """Drop the namespaces, in which the strict and the transitional format differ."""
    builder = TreeBuilder()

    def start(tag: str, attributes: dict[str, str]) -> None:
        builder.start(_drop_prefix(tag), {_drop_prefix(name): value for name, value in attributes.items()})

    parser = expat.ParserCreate()
    parser.StartDoctypeDeclHandler = _refuse_dtd
    parser.StartElementHandler = start
    parser.EndElementHandler = lambda tag: builder.end(_drop_prefix(tag))
    parser.CharacterDataHandler = builder.data
    parser.Parse(xml, True)
    return builder.close()


def _drop_prefix(name: str) -> str:
    return name.rpartition(":")[2]


def _refuse_dtd(*_declaration: object) -> NoReturn:
    raise BlankUnreadable("unsafe")
