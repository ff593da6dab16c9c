"""Compares a backup's files with its list and its databases, and decides whether it may be restored."""

from __future__ import annotations

import shutil
from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from itertools import groupby
from operator import attrgetter
from pathlib import Path
from typing import Final

import click

from cli.commands.backups.completeness import Completeness
from cli.commands.backups.inventory import Fact, Kind
from cli.commands.backups.sources import is_object
from cli.common.i18n import translate

RESERVE: Final = 256 * 2**20
"""The bytes that stay free, because a running platform may share the disk."""
_BYTES_PER_ENTRY: Final = 8192
_MEGABYTE: Final = 10**6


@dataclass(slots=True)
class Verification:
    print_line: Callable[[str], None]
    has_list: bool
    """Backups of releases up to 0.8 have none."""
    is_store_elsewhere: bool
    """The files are in a bucket, or in a folder that backups do not copy."""
    is_damaged: bool = False
    cases: int = 0
    forms: int = 0
    texts: int = 0
    files: int = 0
    completeness: Completeness = field(default_factory=Completeness)
    size: int = 0
    bytes_to_write: int = 0
    _changed: set[str] = field(default_factory=set)
    _unverified_replacements: set[str] = field(default_factory=set)

    @property
    def rejected(self) -> set[str]:
        """The objects that are not restored. From a damaged backup, only verified objects replace the platform's."""
        if not self.is_damaged:
            return set()
        return self._changed | self._unverified_replacements

    def read(self, sorted_lines: Iterable[str]) -> None:
        """Read an inventory, and print what is wrong."""
        for id_, group in groupby(map(Fact.parse, sorted_lines), attrgetter("id")):
            facts: dict[Kind, list[Fact]] = defaultdict(list)
            for fact in group:
                facts[fact.kind].append(fact)
            self._check_general(facts)
            self._check_file(id_, facts)
        if self.is_store_elsewhere:
            self.print_line(describe_unchecked_store())
            return
        if not self.has_list:
            self.print_line(translate("This backup has no list of its files, so their digests are not checked."))
        if self.completeness.lacks_too_many:
            self.report_damage(self.completeness.describe())

    def report_damage(self, message: str) -> None:
        self.is_damaged = True
        self.print_line(message)

    def _check_general(self, facts: dict[Kind, list[Fact]]) -> None:
        self.cases += sum(fact.size for fact in facts[Kind.CASES])
        self.forms += sum(fact.size for fact in facts[Kind.FORMS])
        self.texts += sum(fact.size for fact in facts[Kind.TEXTS])
        if facts[Kind.BROKEN]:
            self.report_damage(translate("The archive or folder of files is missing, cut off or damaged."))
        if facts[Kind.INVALID]:
            self.report_damage(translate("The list of files is missing or damaged."))
        for form in facts[Kind.UNREADABLE_FORM]:
            self.report_damage(translate("cannot be decrypted: the form of case {number}").format(number=form.name))
        for texts in facts[Kind.UNREADABLE_TEXTS]:
            message = translate("cannot be decrypted: {count} of the texts in {column}")
            self.report_damage(message.format(count=texts.size, column=texts.name))

    def _check_file(self, file_id: str, facts: dict[Kind, list[Fact]]) -> None:
        # release 0.9 also listed what a file manager had left in the store
        listed = {fact.name: fact.value for fact in facts[Kind.LISTED] if is_object(f"{file_id}/{fact.name}")}
        stored = {fact.name: fact.value for fact in facts[Kind.STORED]}
        present = {fact.name for fact in facts[Kind.FOUND]}
        named = facts[Kind.NAMED]
        self.files += bool(present)
        self.completeness.needed += bool(named)
        self.completeness.missing += bool(named and not present)
        if stored:
            # the folder for its hard links in the previous data
            self.bytes_to_write += _BYTES_PER_ENTRY

        def report(message: str, part: str) -> None:
            self.report_damage(message.format(file=describe_file(f"{file_id}/{part}", named)))

        for part in sorted(listed.keys() - present):
            report(translate("missing or unreadable: {file}"), part)
        for found in facts[Kind.FOUND]:
            self.size += found.size
            if stored.get(found.name) != found.value:
                self.bytes_to_write += found.size + _BYTES_PER_ENTRY
            if found.name not in listed:
                if self.has_list:
                    report(translate("not on the backup's list: {file}"), found.name)
                if stored.get(found.name, found.value) != found.value:
                    self._unverified_replacements.add(f"{file_id}/{found.name}")
            elif listed[found.name] != found.value:
                report(translate("changed: {file}"), found.name)
                self._changed.add(f"{file_id}/{found.name}")
        for part in _list_undecryptable(present, facts[Kind.UNDECRYPTABLE]):
            report(translate("cannot be decrypted: {file}"), part)
        if named and not (listed or present or self.is_store_elsewhere):
            message = translate("named by the databases, but not in the backup: {file}")
            self.print_line(message.format(file=describe_file(file_id, named)))

    def require_restorable(self, store: Path, *, allows_damage: bool) -> None:
        if self.is_damaged and not allows_damage:
            raise click.ClickException(
                translate(
                    "the backup is damaged. Nothing was changed. Use another one, or restore what is whole with "
                    "--allow-damaged"
                )
            )
        require_space(store, self.bytes_to_write)

    def finish_drill(self, seconds: float) -> None:
        self.print_line(translate("Texts decrypted: {count}.").format(count=self.texts))
        summary = translate(
            "Cases: {cases}. Forms decrypted: {forms}. Files read: {files} ({megabytes} MB). Time: {seconds} s."
        )
        megabytes = round(self.size / _MEGABYTE, 1)
        self.print_line(
            summary.format(
                cases=self.cases, forms=self.forms, files=self.files, megabytes=megabytes, seconds=round(seconds)
            )
        )
        if self.is_damaged:
            raise click.ClickException(translate("the drill has failed: see the lines above"))
        self.print_line(translate("The backup can be restored. The platform was not touched."))


def _list_undecryptable(present: set[str], failures: list[Fact]) -> list[str]:
    """A part may exist under two keys after a rotation or a restore. One readable copy is enough."""
    failed = {fact.name for fact in failures}
    readable = {name.partition(".")[0] for name in present - failed}
    return [name for name in sorted(failed) if name.partition(".")[0] not in readable]


def describe_file(name: str, named: Iterable[Fact]) -> str:
    for fact in named:
        if fact.name:
            return translate("{file} of case {number}").format(file=name, number=fact.name)
    return name


def describe_unchecked_store() -> str:
    return translate("The files are not checked: ONEHALL_FILES_URL is a bucket, or a folder that you back up yourself.")


def require_space(folder: Path, size: int) -> None:
    while not folder.exists():
        folder = folder.parent
    free = shutil.disk_usage(folder).free
    if size + RESERVE > free:
        message = translate("{folder} needs {needed} MB of free space, and has {free} MB. Nothing was changed")
        raise click.ClickException(
            message.format(folder=folder, needed=(size + RESERVE) // _MEGABYTE, free=free // _MEGABYTE)
        )
