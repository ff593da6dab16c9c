"""The process that `cases` starts for an uploaded list. It imports as the command does, and reports to the database."""

from __future__ import annotations

import base64
import io
import json
import os
import sys
import threading
import zlib
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import redirect_stdout, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

from chassis.util.spreadsheets.table_reader import Table
from cli.commands.catalogue.import_report import ImportPrinter, translate
from cli.commands.catalogue.import_run import check_list
from cli.common.settings_and_databases import cases_database
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.responses.guide_import import ImportOptions, ImportReport, Status
from services.cases.catalogue import cache
from services.cases.catalogue.data_import.columns import read_mapping
from services.cases.catalogue.data_import.report import BrokenList, Report
from services.cases.catalogue.data_import.sheet_reader import Content
from services.cases.item_editing.importing import store

_MAX_LINES: Final = 2_000


class UploadedImport:
    def __init__(self, upload: str) -> None:
        self._upload = upload
        self._database = cases_database()
        self._report = Report(translate)
        self._printer = ImportPrinter(self._report, is_dry=True)
        self._progress = (0, 0)
        self._has_ended = threading.Event()

    def run(self) -> None:
        threading.Thread(target=self._send_heartbeats).start()
        try:
            self._import()
        except BrokenList as broken:
            errors = list(self._printer.grouped(broken.errors))[:_MAX_LINES]
            report = ImportReport(errors=errors, readings=_capture(self._printer.print_readings))
            with self._database.transaction() as session:
                store.finish(session, self._upload, "refused", report)
        finally:
            self._has_ended.set()

    def _import(self) -> None:
        with self._database.transaction() as session:
            job = store.load_job(session, self._upload)
            catalogue = cache.load(session)
        options: ImportOptions = job.options
        os.environ["LC_ALL"] = options["language"]
        columns = Path("--columns") if options["columns"] else None
        mapping = read_mapping(columns, options["always"], self._report, options["columns"].encode())
        files = zip(options["files"], _unpack(job.content), strict=True)
        checked = check_list(self._database, catalogue, files, mapping, self._report, self._note_progress)
        report = ImportReport(
            notes=_capture(lambda: self._printer.print_notes(checked)),
            readings=_capture(self._printer.print_readings),
            counts=Counter(difference.kind for difference in checked.differences),
            unchanged=len(checked.plan.unchanged),
            digest=checked.digest,
        )
        status: Status = "checked"
        if job.status == "saving":
            status = "saved" if job.report["digest"] == report["digest"] else "outdated"
        with self._database.transaction() as session:
            if status == "saved":
                report["withdrawn"] = checked.save(
                    session, options["files"][0], job.created_by, datetime.now(UTC), withdraws=options["withdraws"]
                )
            store.finish(session, self._upload, status, report, checked.worded)

    def _note_progress(self, done: int, total: int) -> None:
        self._progress = (done, total)

    def _send_heartbeats(self) -> None:
        # its own connection, because saving holds the other one
        database = cases_database()
        while not self._has_ended.wait(1):
            with suppress(ServiceUnavailable), database.transaction() as session:
                store.save_progress(session, self._upload, *self._progress)


def _unpack(content: bytes) -> Iterator[Content]:
    for file in map(json.loads, zlib.decompress(content).splitlines()):
        if isinstance(file, str):
            yield base64.b64decode(file)
        else:
            yield [Table(iter(rows), is_text=False, name=name) for name, rows in file]


def _capture(print_lines: Callable[[], None]) -> list[str]:
    with redirect_stdout(io.StringIO()) as printed:
        print_lines()
    lines = printed.getvalue().splitlines()
    return lines if len(lines) <= _MAX_LINES else [*lines[:_MAX_LINES], "…"]


if __name__ == "__main__":
    UploadedImport(sys.argv[1]).run()
