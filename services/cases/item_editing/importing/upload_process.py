"""The process that `cases` starts for an uploaded list. It checks or saves it, and reports to the database."""

from __future__ import annotations

import base64
import json
import sys
import threading
import zlib
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from sqlalchemy import Row

from chassis.config import settings
from chassis.db.database import Database
from chassis.domain.responses.guide_import import Status, UploadOptions, UploadReport
from chassis.formats.spreadsheets.table_reader import Table
from chassis.formats.spreadsheets.transfer import load_table
from chassis.util import clock
from chassis.util.startup_tuning import tune_for_command
from onehall.contracts.errors import ServiceUnavailable
from services.cases.catalogue import cache
from services.cases.catalogue.data_import.columns import read_mapping
from services.cases.catalogue.data_import.report import BrokenList, Report
from services.cases.catalogue.data_import.sheet_reader import Content
from services.cases.item_editing.importing import store
from services.cases.item_editing.importing.checked_list import check_list
from services.cases.item_editing.importing.findings import describe_findings
from services.cases.item_editing.importing.warnings import add_warnings


class UploadProcess:
    def __init__(self, upload: str, database_url: str) -> None:
        self._upload = upload
        self._database = Database(database_url, pool_size=1)
        self._progress = (0, 0)
        self._has_ended = threading.Event()

    def run(self) -> None:
        with self._database.transaction() as session:
            job = store.load_job(session, self._upload)
        report = Report(job.options["language"], is_uploaded=True)
        threading.Thread(target=self._send_heartbeats).start()
        try:
            self._import(job, report)
        except BrokenList as broken:
            with self._database.transaction() as session:
                findings = describe_findings(report, broken.errors)
                store.finish(session, self._upload, "refused", UploadReport(findings=findings))
        finally:
            self._has_ended.set()

    def _import(self, job: Row[Any], report: Report) -> None:
        with self._database.transaction() as session:
            catalogue = cache.load(session)
        options: UploadOptions = job.options
        columns = Path(report.name_mapping()) if options["columns"] else None
        mapping = read_mapping(columns, options["always"], report, options["columns"].encode())
        mapping = replace(mapping, choices=options.get("choices"))
        files = zip(options["files"], _unpack(job.content), strict=True)
        checked = check_list(
            self._database, catalogue, files, mapping, report, self._note_progress, options.get("list_name", "")
        )
        checked.require_offices(self._database)
        add_warnings(self._database, checked, is_preview=True)
        stored = UploadReport(findings=describe_findings(report))
        stored["counts"] = Counter(difference.kind for difference in checked.differences)
        stored["unchanged"] = len(checked.plan.unchanged)
        stored["digest"] = checked.digest
        services = checked.list_services()
        status: Status = "checked"
        if job.status == "saving":
            status = "saved" if job.report["digest"] == checked.digest else "outdated"
        with self._database.transaction() as session:
            if status == "saved":
                stored["withdrawn"] = checked.save(
                    session, options["files"][0], job.created_by, clock.now(), withdraws=options["withdraws"]
                )
            store.finish(session, self._upload, status, stored, services)

    def _note_progress(self, done: int, total: int) -> None:
        self._progress = (done, total)

    def _send_heartbeats(self) -> None:
        # its own connection, because saving holds the other one
        database = Database(self._database.url, pool_size=1)
        while not self._has_ended.wait(1):
            with suppress(ServiceUnavailable), database.transaction() as session:
                store.save_progress(session, self._upload, *self._progress)


def _unpack(content: bytes) -> Iterator[Content]:
    for file in map(json.loads, zlib.decompress(content).splitlines()):
        if isinstance(file, str):
            yield base64.b64decode(file)
        else:
            yield [_unpack_sheet(name, rows) for name, rows in file]


def _unpack_sheet(name: str, rows: list[Any]) -> Table:
    if not rows or rows[0][0]:
        # without a first row of marks, they are unknown
        return Table(iter(rows), is_text=False, name=name, knows_marks=False)
    table = load_table(rows[0][2])
    marked = dict(table.rows)
    return replace(table, rows=((line, marked.get(line, cells)) for line, cells in rows[1:]))


if __name__ == "__main__":
    tune_for_command()
    UploadProcess(sys.argv[1], settings.database_url("cases")).run()
