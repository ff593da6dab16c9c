"""A catalogue, actors and a test driver for attachments."""

from __future__ import annotations

import asyncio
import base64
import uuid
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any

import pytest

from cli.local.fakes.virus_scanner import EICAR
from gateway.files.upload_checks import Checker
from gateway.files.virus_scanner import ScannerUnavailable
from gateway.rpc.calls import Call
from onehall.contracts.actors import Actor
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import begin_upload, commands, queries, reusable_files
from services.cases.documents.requirements import queries as documents
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from tests.support.cases.transactions import opened
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client

ITEM = "elderly-card"


def with_documents(**changes: Any) -> Catalogue:
    """Return the shipped catalogue with one item changed. The limits for its documents are the defaults, except for
    these `changes`."""
    described = shipped().get(ITEM).description
    own = ("accept", "files", "megabytes")
    documents = [
        {name: value for name, value in each.items() if name not in own} | changes for each in described["documents"]
    ]
    others = [ServiceItem(item.description) for item in shipped().all() if item.code != ITEM]
    return Catalogue([*others, ServiceItem(described | {"documents": documents})])


CATALOGUE = with_documents()
EXAMPLE = CATALOGUE.get(ITEM).description["example"]
TUS = {"Tus-Resumable": "1.0.0"}
BYTES = {"Content-Type": "application/offset+octet-stream"}
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
OTHER_OFFICER = replace(OFFICER, subject="eve", department="market-regulation")

ENTRYPOINTS: dict[str, Any] = {
    "begin_attachment": begin_upload.begin_attachment,
    "save_checked": commands.save_checked,
    "delete_attachment": commands.delete_attachment,
    "get_upload": queries.get_upload,
    "get_attachment": queries.get_attachment,
    "list_documents": documents.list_documents,
    "list_earlier_files": reusable_files.list_earlier_files,
    "take_unchecked": commands.take_unchecked,
    "take_unwanted": commands.take_unwanted,
    "forget_attachments": commands.forget_attachments,
    "save_draft": drafts.save_draft,
    "delete_draft": drafts.delete_draft,
    "submit_draft": submission.submit_draft,
}


class Scanner:
    """A virus scanner that only finds the test virus of EICAR. It can be set to be down."""

    is_down = False

    async def scan(self, chunks: Any) -> str | None:
        content = b"".join([chunk async for chunk in chunks])
        if self.is_down:
            raise ScannerUnavailable
        return "Eicar-Test-Signature" if EICAR in content else None


@dataclass
class Hall:
    """A gateway that calls the functions of `cases` directly. `now` is the time for all calls. There is a browser for
    each person with a token."""

    database: Any
    now: datetime = field(default_factory=lambda: datetime(2026, 3, 2, 9, 30, tzinfo=UTC))
    calls: list[str] = field(default_factory=list)
    catalogue: Catalogue = CATALOGUE

    def __post_init__(self) -> None:
        self.rpc = FakeRpc()
        self.rpc.send = self.answer  # type: ignore[method-assign]
        self.client = make_gateway_client(self.rpc)
        self.files = self.client.app.state.files
        self.scanner = Scanner()
        self.files.checker = Checker(self.rpc, self.files.store, self.scanner)  # type: ignore[arg-type]
        self.sub = str(uuid.uuid4())
        self.actor = Actor(subject=self.sub, client="web")

    async def answer(self, call: Call) -> Any:
        if call.service == "identity":
            result = self.rpc.answers[call.name]
            return result(*call.args) if callable(result) else result
        self.calls.append(call.name)
        if call.name in ("notify.take_unused_files", "rating.take_unused_pictures"):
            # there are no bulletins and no ratings in these tests
            return []
        return self.do(call.method, call.actor or self.actor, *call.args, **call.kwargs)

    def do(self, method: str, actor: Actor, *args: Any, **named: Any) -> Any:
        """Call the entrypoint `method` in a transaction of its own."""
        with opened(self.database, actor=actor, now=self.now, catalogue=CATALOGUE) as tx:
            return getattr(self, f"_{method}", ENTRYPOINTS.get(method))(tx, *args, **named)

    def _receive_part(self, tx: Transaction, *args: Any) -> Any:
        more = dict(zip(("is_last", "outcome"), args[4:], strict=False))
        return commands.receive_part(tx, *args[:4], **more)

    def _submit_case(
        self, tx: Transaction, item: str, form: Any, key: str | None = None, account: Any = None, **named: Any
    ) -> Any:
        filing = application_checks.prepare_filing(self.catalogue, tx.actor, Application(item, form, key, **named))
        return submission.submit_case(
            replace(tx, read_catalogue=lambda: self.catalogue), filing, is_whole=named.get("documents") is not None
        )

    def begin(self, **form: Any) -> str:
        return str(self.do("save_draft", self.actor, str(uuid.uuid4()), ITEM, form, 0)["id"])

    def file(self, key: str | None = None) -> str:
        return str(self.do("submit_case", self.actor, ITEM, EXAMPLE, key)["number"])

    def send(self, content: bytes, path: str, name: str = "scan.pdf", document: str = "identity") -> Any:
        return self.client.post(
            f"/api/v1/{path}/documents",
            data={"document": document},
            files={"file": (name, content, "text/html")},
            headers=bearer(sub=self.sub),
        )

    def listed(self, target: dict[str, str], actor: Actor | None = None) -> Any:
        return self.do("list_documents", actor or self.actor, target)

    def get(self, file: str, **claims: Any) -> Any:
        return self.client.get(f"/api/v1/documents/{file}", headers=bearer(**{"sub": self.sub, **claims}))

    def tus(self, method: str, url: str, content: bytes = b"", **headers: str) -> Any:
        named = {name.replace("_", "-"): value for name, value in headers.items()}
        return self.client.request(method, url, content=content, headers=bearer(sub=self.sub) | TUS | named)

    def create(self, length: int, **metadata: str) -> Any:
        encoded = ",".join(f"{name} {base64.b64encode(value.encode()).decode()}" for name, value in metadata.items())
        return self.tus("POST", "/api/v1/uploads", Upload_Length=str(length), Upload_Metadata=encoded)

    def patch(self, url: str, offset: int, content: bytes, **headers: str) -> Any:
        return self.tus("PATCH", url, content, **BYTES, Upload_Offset=str(offset), **headers)

    def work(self) -> None:
        asyncio.run(self.files.checker.work())

    @property
    def objects(self) -> set[str]:
        """Return the ids of the files that are in the store."""
        system, root = self.files.store._system, self.files.store._root
        return {path.removeprefix(root).split("/")[1] for path in system.find(root)} if system.exists(root) else set()


@pytest.fixture
def hall(cases_database):
    return Hall(cases_database)
