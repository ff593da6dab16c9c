"""The commands `onehall catalogue lists` and `import-list`, for the shared lists from which forms choose."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

import click

from chassis.domain import shared_option_lists
from chassis.formats.spreadsheets import csv_writer, layouts, table_reader
from chassis.formats.spreadsheets.cells import ROUNDED, folded, is_error, plain_code, word
from chassis.formats.spreadsheets.footers import is_labelled, is_total
from chassis.formats.spreadsheets.review import Reason
from chassis.formats.spreadsheets.sheet_reader import TooManyRows, open_sheet
from chassis.formats.spreadsheets.table_reader import BrokenTable
from cli.common.catalogue_messages import refuse
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import cases_database
from cli.common.sheet_review import print_review, read_file, skip_hidden
from cli.common.suggestions import Choice
from cli.common.tables import (
    Column,
    print_list,
    wants_table,
    with_json_lines,
)
from onehall.contracts import typed
from onehall.contracts.city import ListEntry
from services.cases.catalogue import option_list_store
from services.cases.catalogue.in_memory import LANGUAGES
from services.cases.catalogue.source.translations import in_all_languages

MAX_ENTRIES: Final = 5_000
MAX_LENGTH: Final = 100
_SHEET_COLUMNS: Final = (
    layouts.Column("zh-Hans", "名称", ("名称", "name"), usual=".*名称", is_required=True),
    layouts.Column("zh-Hant", "繁体名称", ("繁体名称", "traditional")),
    layouts.Column("en", "英文名称", ("英文名称", "english")),
    layouts.Column("code", "代码", ("代码", "编码", "code"), kind="code"),
)
_LIST_COLUMNS: Final = (Column("CODE", "code"), Column("ENTRIES", "entries"))
_ENTRY_COLUMNS: Final = (
    Column("CODE", "code"),
    Column("NAME", lambda entry: entry["name"]["zh-Hans"]),
    Column("IN ENGLISH", lambda entry: entry["name"].get("en"), wraps=True),
)


@click.command("lists")
@click.argument("code", required=False)
@with_json_lines
def show_lists(code: str | None, as_json: bool) -> None:
    """List the shared lists, or the entries of one.

    A file gets the entries as CSV, to edit and import: lists banks > banks.csv
    """
    with cases_database().transaction() as session:
        shared_option_lists.use(option_list_store.load(session))
    if code is None:
        lists = [{"code": name, "entries": len(shared_option_lists.get(name))} for name in shared_option_lists.codes()]
        print_list(lists, _LIST_COLUMNS, as_json=as_json, empty="There are no shared lists.")
        return
    Choice(shared_option_lists.codes()).convert(code, None, None)
    if as_json or wants_table(as_json):
        entries = [
            {"code": entry.get("code"), "name": entry["name"]} for entry in shared_option_lists.get(code).entries
        ]
        print_list(entries, _ENTRY_COLUMNS, as_json=as_json, empty="This list has no entries.")
        return
    rows = ([*map(each["name"].get, LANGUAGES), each.get("code")] for each in shared_option_lists.get(code).entries)
    header = [column.title for column in _SHEET_COLUMNS]
    click.echo(csv_writer.write_file([header, *map(_without_derived, rows)]), nl=False)


def _without_derived(row: list[Any]) -> list[Any]:
    """Leave out the languages that follow from the name, so that they follow when somebody changes it."""
    return [row[0], *("" if each in in_all_languages(row[0]).values() else each for each in row[1:])]


@click.command("import-list")
@click.argument("code")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--dry-run", "is_dry", is_flag=True, help="Say what would change, and change nothing.")
@skip_hidden
def import_shared_list(code: str, file: Path, is_dry: bool, skips_marked: bool) -> None:
    """Make or replace a shared list, which questions name with `list: CODE`.

    The file is a workbook or CSV with the column 名称, and perhaps 代码, 英文名称 and 繁体名称. It may have 5,000 rows.
    Forms offer them within seconds. Entries that the file lacks are no longer offered, and cases keep their answers.
    """
    if not re.fullmatch("[a-z0-9][a-z0-9-]{1,62}[a-z0-9]", code):
        raise click.BadParameter(_translate("use 3 to 64 small letters, digits and hyphens"), param_hint="CODE")
    try:
        entries, errors = _entries_of(_read(file, skips_marked=skips_marked))
    except BrokenTable as broken:
        entries, errors = [], [(broken.args[0] or 1, broken.args[1])]
    if errors:
        refuse((f"{file}:{line}: {reason}" for line, reason in errors), "imported")
    try:
        with cases_database().transaction() as session:
            change = option_list_store.replace(session, code, entries, is_dry=is_dry)
            if change.is_saved:
                note_change(
                    session, "list", code, f"imported: {len(change.added):,} new, {len(change.closed):,} closed"
                )
    except option_list_store.ListsTooLarge:
        refuse(
            [
                _translate(
                    "all lists together may have {limit:,} bytes; shorten this one", limit=option_list_store.MAX_BYTES
                )
            ]
        )
    counts = {"count": len(entries), "new": len(change.added), "closed": len(change.closed)}
    summary = _translate("{count:,} entries, {new:,} new, {closed:,} no longer offered", **counts)
    click.echo("\n  ".join([f"{code}: {summary}", *change.closed]))
    if not change.is_saved:
        click.echo(_translate("the list was not changed"))


class _ListLayout(layouts.Layout):
    # no two entries are alike, and one may be called 同上
    reads_ditto = False

    def match(self, headings: Sequence[str]) -> Iterator[layouts.Match]:
        found = list(super().match(headings))
        # 名称（英文） and 代码（上级） are other columns, unless nothing else names the entries
        matches = [match for match in found if word(headings[match.at])[-1] not in ")]】"]
        if all(match.key != "zh-Hans" for match in matches):
            matches += [match for match in found if match.key == "zh-Hans"]
        # offices write 学校名称. Alone in its row, that may be the sheet's title, and beside 乡镇名称 it is ambiguous
        is_clear = sum(match.rank == layouts.USUAL for match in matches) == 1 and len(set(filter(None, headings))) > 1
        return (layouts.prefer_last(match) for match in matches if is_clear or match.rank < layouts.USUAL)

    def reason_to_skip(self, values: Mapping[str, str], cells: Sequence[str]) -> Reason | None:
        name = values.get("zh-Hans", "")
        if not name:
            return super().reason_to_skip(values, cells)
        # an entry may be called 负责人, 汇总, 本年合计 or Total
        if any(is_total([text]) and re.match("[合总小]计|共", word(text)) for text in (name, cells[0])):
            return "total"
        return "footer" if re.search("[:：]", name) and is_labelled([name]) else None


def _read(file: Path, *, skips_marked: bool) -> dict[int, dict[str, str]]:
    """Print the review, and return the cells of each row by its line. Raise `BrokenTable`."""
    sheet = open_sheet(table_reader.tables(read_file(file)), _ListLayout(_SHEET_COLUMNS), None)
    is_ambiguous = any(doubt["kind"] == "sheet" for doubt in sheet.review["doubts"])
    try:
        rows = list(sheet.rows(skips_marked=skips_marked, max_rows=MAX_ENTRIES))
    except TooManyRows:
        rows = []
    if not rows or is_ambiguous or sheet.review["missing"]:
        raise BrokenTable(
            0, _translate("one sheet must have the heading 名称, and 1 to {limit:,} rows", limit=MAX_ENTRIES)
        )
    found = {}
    for row in rows:
        if sheet.is_misaligned(row, ()):
            raise BrokenTable(
                row.line, _translate("more cells than headings; put a name with a comma in quotation marks")
            )
        texts = {key: typed.text(folded(cell)) for key, cell in row.values.items()}
        found[row.line] = {key: csv_writer.unescape_formula(text) for key, text in texts.items() if text}
    print_review(str(file), sheet.review)
    return found


def _entries_of(rows: dict[int, dict[str, str]]) -> tuple[list[ListEntry], list[tuple[int, str]]]:
    entries: list[ListEntry] = []
    errors, lines = [], dict[str, int]()
    for line, row in rows.items():
        if "zh-Hans" not in row or any(is_error(each) or not each.isprintable() for each in row.values()):
            errors.append((line, _translate("the name is missing, or a cell has an error; correct or remove the row")))
            continue
        if max(map(len, row.values())) > MAX_LENGTH:
            errors.append((line, _translate("a cell has more than {limit} characters; shorten it", limit=MAX_LENGTH)))
        code = plain_code(row.pop("code", ""))
        if ROUNDED.search(code):
            errors.append((line, _translate("the code is rounded; format its column as text, and type it again")))
        for each in filter(None, (row["zh-Hans"], code)):
            first = lines.setdefault(shared_option_lists.search_key(each), line)
            if first != line:
                errors.append((line, _translate("line {line} has {text} too; make them differ", line=first, text=each)))
        name = in_all_languages(row)
        entries.append({"name": name, "code": code} if code else {"name": name})
    return entries, errors


def _translate(english: str, **values: object) -> str:
    # imported here, because it loads the import of guides, which `lists` does not need
    from cli.commands.catalogue.import_report import translate

    return translate(english).format(**values)
