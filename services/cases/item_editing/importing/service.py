"""The entrypoints with which an operator imports an uploaded list.

The work runs in a process of its own (`upload_process`). It takes up to minutes of CPU time, for which no filing may
wait.
"""

from __future__ import annotations

import base64
import os
import subprocess
import sys
import threading
import uuid
from pathlib import Path
from typing import Final

from chassis.db.database import Session
from chassis.domain.responses.guide_import import RecentImport, Status, UploadedImport, UploadOptions, UploadReport
from chassis.runtime.rpc import rpc
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.core.base import CasesBase
from services.cases.item_editing.importing import store
from services.cases.item_editing.importing.named_list import require_list_name
from services.cases.rules.validation import field_error

_ROOT: Final = Path(__file__).parents[4]
_MAX_LIMIT: Final = 500
_RECENT: Final = 10
_CHANGEABLE: Final = ("refused", "checked", "outdated")


class ImportingEntrypoints(CasesBase):
    @rpc
    def begin_guide_import(self, options: UploadOptions, content: str, list_name: str = "") -> str:
        """Begin the dry run, and return the import's id. `content` is as `gateway.pages.item_editor.list_upload` packs
        it."""
        author = _require_operator(self.actor)
        upload = str(uuid.uuid4())
        with self.database.transaction() as session:
            store.lock(session)
            _require_idle(session)
            options["list_name"] = require_list_name(list_name)
            store.insert(session, upload, author, options, base64.b64decode(content))
        _start_process(upload, self.database.url)
        return upload

    @rpc
    def list_guide_imports(self) -> list[RecentImport]:
        """Return the newest imports of all operators, because one that runs keeps the others from starting."""
        _require_operator(self.actor)
        with self.database.transaction() as session:
            rows = store.list_recent(session, _RECENT)
        return [
            RecentImport(id=row.id, status=row.status, files=row.files, created_at=time_view(row.created_at))
            for row in rows
        ]

    @rpc
    def get_guide_import(self, upload: str, offset: int, limit: int) -> UploadedImport:
        with self.database.transaction() as session:
            return _load(session, self.actor, upload, offset, min(limit, _MAX_LIMIT))

    @rpc
    def continue_guide_import(self, upload: str, digest: str, withdraws: bool) -> None:
        """Save an import whose preview had this `digest`, or check an interrupted one again. Else do nothing."""
        with self.database.transaction() as session:
            store.lock(session)
            found = _load(session, self.actor, upload, 0, 0)
            is_confirmed = found["status"] in ("checked", "outdated") and found["report"]["digest"] == digest
            if not is_confirmed and found["status"] != "interrupted":
                return
            _require_idle(session)
            status: Status = "saving" if is_confirmed else "checking"
            store.restart(session, upload, status, self.actor.subject, {"withdraws": withdraws})
        _start_process(upload, self.database.url)

    @rpc
    def decide_guide_import(self, upload: str, choices: dict[str, str]) -> None:
        """Check an import again with these answers to its doubts. Do nothing while it runs, or once it is saved."""
        with self.database.transaction() as session:
            store.lock(session)
            found = _load(session, self.actor, upload, 0, 0)
            if found["status"] not in _CHANGEABLE or "findings" not in found["report"]:
                return
            _require_idle(session)
            offered = {
                doubt["id"]: option["value"]
                for review in found["report"]["findings"]["reviews"]
                for doubt in review["doubts"]
                for option in doubt["options"]
                if choices.get(doubt["id"]) == option["value"]
            }
            store.restart(session, upload, "checking", self.actor.subject, {"choices": offered})
        _start_process(upload, self.database.url)

    @rpc
    def supply_guide_import(self, upload: str, always: dict[str, str], columns: str) -> None:
        """Check an import again with other defaults and explanations. Do nothing while it runs, or once it is saved."""
        with self.database.transaction() as session:
            store.lock(session)
            if _load(session, self.actor, upload, 0, 0)["status"] not in _CHANGEABLE:
                return
            _require_idle(session)
            store.restart(session, upload, "checking", self.actor.subject, {"always": always, "columns": columns})
        _start_process(upload, self.database.url)


def _require_operator(actor: Actor) -> str:
    if not actor.is_operator:
        raise NotPermitted("import_guides")
    return actor.subject


def _require_idle(session: Session) -> None:
    """Only one import runs at a time, because each has the whole catalogue in memory."""
    if store.is_busy(session):
        raise InvalidInput([field_error("/files", "importRunning", True)])


def _load(session: Session, actor: Actor, upload: str, offset: int, limit: int) -> UploadedImport:
    _require_operator(actor)
    row = store.load(session, upload, offset, limit)
    if row is None:
        raise NotFound("import", upload)
    return {
        "status": row.status,
        "files": row.options["files"],
        "list_name": row.options.get("list_name", ""),
        "always": row.options["always"],
        "columns": row.options["columns"],
        "done": row.done,
        "total": row.total,
        "report": row.report or UploadReport(),
        "differences": row.differences or [],
    }


def _start_process(upload: str, database_url: str) -> None:
    command = [sys.executable, "-m", f"{__package__}.upload_process", upload]
    environment = os.environ | {"ONEHALL_CASES_DATABASE_URL": database_url}
    process = subprocess.Popen(command, cwd=_ROOT, env=environment, stdin=subprocess.DEVNULL)
    threading.Thread(target=process.wait, daemon=True).start()
