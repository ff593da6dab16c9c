"""Finds the files of each case in a folder (`--files`), and the document that each file is."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path
from typing import Final, NamedTuple

from chassis.formats.spreadsheets.cells import word
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.external_references.domain import search_key
from services.cases.documents.attachments.domain import Document, documents_of, printed_in

MAX_FILES: Final = 200_000

_OF_SYSTEMS: Final = re.compile(r"\..*|~\$.*|thumbs\.db|desktop\.ini|__macosx", re.IGNORECASE)
_SEPARATOR: Final = re.compile(r"[-_ +]")
_PHOTO: Final = re.compile("(?:[一二两12]寸|个人|本人|申请人|免冠|证件|近期|电子)*(?:照片?|相片|头像)|photo")
_COUNTER: Final = re.compile(r"[-0-9()]+$")
_SUFFIX: Final = re.compile(r"(?:[-0-9()]|正面|反面|背面|照片|扫描件|复印件|原件)+$")


class TooManyFiles(ValueError):
    """The folder has more than `MAX_FILES` files."""


class CaseFile(NamedTuple):
    """A file of a case. `label` is what its name says besides the number of the case."""

    path: Path
    label: str


class Folder(NamedTuple):
    """`files` has the files of each case by its legacy number. `others` belong to none of these cases."""

    files: Mapping[str, list[CaseFile]]
    others: list[Path]


def read_folder(folder: Path, numbers: Collection[str]) -> Folder:
    """Sort the files by case. They are named `NUMBER/DOCUMENT.pdf` or `NUMBER_DOCUMENT.pdf`, or `NUMBER.jpg` for the
    photo."""
    # a name of a file cannot have every character that a number has
    loose: dict[str, str | None] = {}
    for number in numbers:
        loose[search_key(number)] = None if search_key(number) in loose else number
    files: dict[str, list[CaseFile]] = {}
    others = []
    for path in sorted(_list_files(folder)):
        for written, label in _readings(path.relative_to(folder)):
            if case := written if written in numbers else loose.get(search_key(written)):
                files.setdefault(case, []).append(CaseFile(path, label))
                break
        else:
            others.append(path)
    return Folder(files, others)


def _list_files(folder: Path) -> Iterator[Path]:
    for count, path in enumerate(each for each in folder.rglob("*") if each.is_file() or each.is_symlink()):
        if count >= MAX_FILES:
            raise TooManyFiles
        if not any(map(_OF_SYSTEMS.fullmatch, path.relative_to(folder).parts)):
            yield path


def _readings(path: Path) -> Iterator[tuple[str, str]]:
    """Yield each way to split a path into a number and a label, the longest number first."""
    if len(path.parts) > 1:
        # NUMBER/DOCUMENT/1.jpg is named by its folder
        yield path.parts[0], path.parts[1] if len(path.parent.parts) > 1 else path.stem
        return
    yield path.stem, ""
    for found in reversed(list(_SEPARATOR.finditer(path.stem))):
        label = path.stem[found.end() :]
        # `A-1-2.jpg` may be the photo of the case A-1-2, which is not in the list
        if not label[:1].isdigit():
            yield path.stem[: found.start()], label


def find_document(item: ServiceItem, label: str, explained: Mapping[str, str]) -> Document | str:
    """Return the document that a file is, or why that is unclear. `explained` is `documents` of `--columns`."""
    documents = documents_of(item.description)
    names = {each["code"]: {each["code"], *map(word, each["name"].values())} for each in item.description["documents"]}
    written = word(label)
    plain, short = _COUNTER.sub("", written), _SUFFIX.sub("", written)
    meant = explained.get(written) or explained.get(plain)
    codes = [code for code in names if (meant == code if meant else {written, plain} & names[code])]
    if not codes and not meant:
        if not written or _PHOTO.fullmatch(plain):
            printed = printed_in(item.description)
            codes = [printed] if printed else [code for code in names if any(map(_PHOTO.fullmatch, names[code]))]
        elif len(short) > 1:
            codes = [code for code in names if any(short in name for name in names[code])]
    if len(codes) == 1:
        return documents[codes[0]]
    return (
        f"its name does not say which document of {item.code} it is: {', '.join(documents)}."
        " Rename it, or name it in `documents` of the file of --columns"
    )
