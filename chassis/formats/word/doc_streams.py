"""Finds text, formatting, styles and lists in the streams of a `.doc` file. Structures are named as in [MS-DOC].

A position counts characters from the start of the text (CP). An offset counts bytes in a stream (FC).
"""

from __future__ import annotations

import struct
from bisect import bisect_right
from collections.abc import Iterator
from enum import IntEnum
from itertools import pairwise
from typing import IO, Final, NamedTuple

import olefile

from chassis.formats.word.doc_properties import Change, Sprm, iter_changes, read_counted, read_number
from chassis.formats.word.errors import BlankUnreadable
from chassis.formats.word.numbering import Level, Numbering

MAX_CHARACTERS: Final = 200_000
_MAX_CHAIN: Final = 12
"""Styles and properties point to further ones, and can do so in a circle."""
_WORD_97: Final = 0xC0
_SECOND_TABLE: Final = 0x0200
_STORY_LENGTHS, _PART_OFFSETS = 76, 154
_COMPRESSED: Final = 0x4000_0000
_PAGE: Final = 512
_LSTF: Final = struct.Struct("<I22xBx")
_LVLF: Final = struct.Struct("<iB19xBB2x")
_PARAGRAPH_STYLE, _CHARACTER_STYLE, _TABLE_STYLE = 1, 2, 3
_LEVEL_PLACEHOLDERS: Final = {depth: f"%{depth + 1}" for depth in range(9)}
_NUMBER_FORMATS: Final = {
    **dict(enumerate(("decimal", "upperRoman", "lowerRoman", "upperLetter", "lowerLetter"))),
    **dict.fromkeys((10, 11, 35, 37, 39), "chineseCounting"),
    **dict.fromkeys((18, 28), "decimalEnclosedCircle"),
    30: "ideographTraditional",
    255: "none",
}


class Part(IntEnum):
    """Indexes in FibRgFcLcb97."""

    STYLES = 1
    SECTIONS = 6
    CHARACTER_PAGES = 12
    PARAGRAPH_PAGES = 13
    FONTS = 15
    PIECES = 33
    SHAPES = 40
    TEXT_BOXES = 56
    LISTS = 73
    LIST_INSTANCES = 74


class Span(NamedTuple):
    start: int
    end: int
    data: bytes


class StoryLengths(NamedTuple):
    """The parts of the text, in their order."""

    body: int
    footnotes: int
    headers: int
    unused: int
    comments: int
    endnotes: int


class _Style(NamedTuple):
    base: int
    changes: list[Change]


class Streams:
    def __init__(self, file: IO[bytes]) -> None:
        container = olefile.OleFileIO(file)
        self._main: bytes = container.openstream("WordDocument").read()
        version, flags = struct.unpack_from("<2xH6xH", self._main)
        if version < _WORD_97:
            raise BlankUnreadable("save-as")
        self._table: bytes = container.openstream("1Table" if flags & _SECOND_TABLE else "0Table").read()
        self._data: bytes = container.openstream("Data").read() if container.exists("Data") else b""
        self.lengths = StoryLengths(*struct.unpack_from("<6I", self._main, _STORY_LENGTHS))
        self.text = ""
        """One character for each position, so a surrogate pair is two."""
        self._offsets: list[int] = []
        self._later_changes: list[Span] = []
        self._read_pieces()
        self._characters = sorted(self._read_character_formats())
        self._paragraphs = sorted(self._read_paragraph_formats())
        self._styles = dict(self._read_styles())
        self.fonts = dict(enumerate(self._read_fonts()))

    def find_character_format(self, position: int) -> tuple[bytes, bytes]:
        """Return the changes that are stored with a character, and those that a fast save has added."""
        return _look_up(self._characters, self._offsets[position]), _look_up(self._later_changes, position)

    def find_paragraph_format(self, mark: int) -> list[Change]:
        stored = _look_up(self._paragraphs, self._offsets[mark])
        changes = self.resolve_style(read_number(stored, 0, 2))
        grpprl = stored[2:]
        for _ in range(_MAX_CHAIN):
            found = list(iter_changes(grpprl))
            changes += found
            pointers = [operand for code, operand in found if code in (Sprm.HUGE, Sprm.HUGE_80, Sprm.TABLE_PROPERTIES)]
            if not pointers:
                break
            grpprl = read_counted(self._data, read_number(pointers[0], 0, 4), 2)
        return [*changes, *iter_changes(_look_up(self._later_changes, mark))]

    def resolve_style(self, index: int) -> list[Change]:
        changes: list[Change] = []
        for _ in range(_MAX_CHAIN):
            if index not in self._styles:
                break
            changes = self._styles[index].changes + changes
            index = self._styles[index].base
        return changes

    def read_spans(self, part: Part, size: int) -> list[Span]:
        return _read_plc(self._read_part(part), size)

    def read_sections(self) -> list[Span]:
        return [
            section._replace(data=read_counted(self._main, read_number(section.data, 2, 4), 2))
            for section in self.read_spans(Part.SECTIONS, 12)
        ]

    def read_numbering(self) -> Numbering:
        count = read_number(self._read_part(Part.LISTS), 0, 2)
        start = self._locate(Part.LISTS).start + 2
        offset = start + count * _LSTF.size
        definitions: dict[int, dict[int, Level]] = {}
        for list_id, flags in _LSTF.iter_unpack(self._table[start:offset]):
            levels = definitions.setdefault(list_id, {})
            has_one_level = flags & 1
            for depth in range(1 if has_one_level else 9):
                levels[depth], offset = self._read_level(offset)
        instances = self._read_part(Part.LIST_INSTANCES)
        list_ids = struct.iter_unpack("<I12x", instances[4 : 4 + 16 * read_number(instances, 0, 4)])
        return Numbering({index: definitions.get(list_id, {}) for index, (list_id,) in enumerate(list_ids, 1)})

    def _read_level(self, offset: int) -> tuple[Level, int]:
        start, number_format, character_size, paragraph_size = _LVLF.unpack_from(self._table, offset)
        offset += _LVLF.size + paragraph_size
        changes = dict(iter_changes(self._table[offset : offset + character_size]))
        font = self.fonts.get(read_number(changes.get(Sprm.FONT, b""), 0, 2), "")
        offset += character_size
        end = offset + 2 + 2 * read_number(self._table, offset, 2)
        pattern = self._table[offset + 2 : end].decode("utf-16-le", "replace").translate(_LEVEL_PLACEHOLDERS)
        return Level(pattern, _NUMBER_FORMATS.get(number_format, "decimal"), start, font), end

    def _locate(self, part: Part) -> range:
        offset, length = struct.unpack_from("<II", self._main, _PART_OFFSETS + 8 * part)
        return range(offset, offset + length)

    def _read_part(self, part: Part) -> bytes:
        place = self._locate(part)
        return self._table[place.start : place.stop]

    def _read_pieces(self) -> None:
        clx = self._read_part(Part.PIECES)
        offset = 0
        grpprls = []
        while clx[offset] == 1:
            grpprls.append(read_counted(clx, offset + 1, 2))
            offset += 3 + len(grpprls[-1])
        for piece in _read_plc(read_counted(clx, offset + 1, 4), 8):
            if piece.start != len(self.text) or piece.end < piece.start:
                raise BlankUnreadable("damaged")
            if piece.end > MAX_CHARACTERS:
                raise BlankUnreadable("too-large")
            offset, prm = struct.unpack("<2xIH", piece.data)
            self._append_text(offset, piece.end - piece.start)
            if prm & 1:
                self._later_changes.append(piece._replace(data=grpprls[prm >> 1]))

    def _append_text(self, offset: int, count: int) -> None:
        if offset & _COMPRESSED:
            offset = (offset - _COMPRESSED) // 2
            self.text += self._main[offset : offset + count].decode("cp1252", "replace")
            self._offsets += range(offset, offset + count)
        else:
            self.text += "".join(map(chr, struct.unpack_from(f"<{count}H", self._main, offset)))
            self._offsets += range(offset, offset + 2 * count, 2)

    def _read_pages(self, part: Part, entry_size: int) -> Iterator[Span]:
        """Yield the formatted spans of each FKP, with the page's bytes from where their format starts."""
        for number in {read_number(entry.data, 0, 4) & 0x3F_FFFF for entry in self.read_spans(part, 4)}:
            page = self._main[number * _PAGE : (number + 1) * _PAGE]
            for span in _read_plc(page[: 4 + page[-1] * (4 + entry_size)], entry_size):
                if span.data[0]:
                    yield span._replace(data=page[2 * span.data[0] :])

    def _read_character_formats(self) -> Iterator[Span]:
        for span in self._read_pages(Part.CHARACTER_PAGES, 1):
            yield span._replace(data=read_counted(span.data, 0, 1))

    def _read_paragraph_formats(self) -> Iterator[Span]:
        for start, end, papx in self._read_pages(Part.PARAGRAPH_PAGES, 13):
            yield Span(start, end, papx[1 : 2 * papx[0]] if papx[0] else papx[2 : 2 + 2 * papx[1]])

    def _read_styles(self) -> Iterator[tuple[int, _Style]]:
        records = _iter_records(self._read_part(Part.STYLES))
        header_size = read_number(next(records, b""), 2, 2)
        for index, record in enumerate(records):
            base, kind = divmod(read_number(record, 2, 2), 16)
            name_size = 4 + 2 * read_number(record, header_size, 2)
            groups = _iter_records(record[header_size + name_size :])
            first = next(groups, b"")
            if kind == _PARAGRAPH_STYLE:
                yield index, _Style(base, [*iter_changes(first[2:]), *iter_changes(next(groups, b""))])
            elif kind in (_CHARACTER_STYLE, _TABLE_STYLE):
                yield index, _Style(base, list(iter_changes(first)))

    def _read_fonts(self) -> Iterator[str]:
        fonts = self._read_part(Part.FONTS)
        offset = 4
        for _ in range(read_number(fonts, 0, 2)):
            ffn = read_counted(fonts, offset, 1)
            yield ffn[39:].decode("utf-16-le", "replace").partition("\0")[0]
            offset += 1 + len(ffn)


def _read_plc(plc: bytes, size: int) -> list[Span]:
    """A PLC lists the boundaries of spans, and then `size` bytes for each span."""
    if not plc:
        return []
    count = (len(plc) - 4) // (4 + size)
    boundaries = pairwise(struct.unpack_from(f"<{count + 1}I", plc))
    data = plc[4 * (count + 1) :]
    return [Span(start, end, data[index * size : (index + 1) * size]) for index, (start, end) in enumerate(boundaries)]


def _iter_records(data: bytes) -> Iterator[bytes]:
    """Each record starts with its length, at an even offset."""
    offset = 0
    while offset < len(data):
        record = read_counted(data, offset, 2)
        yield record
        offset += 2 + len(record) + len(record) % 2


def _look_up(spans: list[Span], place: int) -> bytes:
    index = bisect_right(spans, place, key=lambda span: span.start) - 1
    return spans[index].data if index >= 0 and place < spans[index].end else b""
