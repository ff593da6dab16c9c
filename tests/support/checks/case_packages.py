"""Opens downloaded case files as an archive does: with the Library of Congress's `bagit`, and a JSON Schema
validator."""

from __future__ import annotations

import io
import json
import unicodedata
from functools import cached_property
from pathlib import Path
from tempfile import TemporaryDirectory
from zipfile import ZipFile

import bagit
import httpx2
import pypdfium2
from jsonschema import Draft202012Validator

from cli.demo.stories import SECRET
from tests.support.fakes.case_systems import token_of
from tests.support.servers.command_line import run_command


class Package:
    """A bag that has passed both. `files` has its payload by path."""

    def __init__(self, folder: Path) -> None:
        bagit.Bag(str(folder)).validate()
        data = folder / "data"
        self.files = {str(path.relative_to(data)): path.read_bytes() for path in data.rglob("*") if path.is_file()}
        self.record = json.loads(self.files["case.json"])
        self.internal = json.loads(self.files.get("internal/internal.json", "null"))
        listed = {"case.json", "case.pdf", "service.json"}
        if self.internal:
            listed |= {"internal/internal.json", "internal/internal.pdf"}
        for name, content in (("case", self.record), ("internal", self.internal)):
            if content:
                Draft202012Validator(json.loads((folder / f"schemas/{name}.schema.json").read_text())).validate(content)
                listed |= {file["path"] for file in content["files"] if file["is_included"]}
        assert self.files.keys() == listed
        self.gaps = [(gap["kind"], gap["about"]) for gap in self.record["gaps"]]

    def read(self, path: str) -> str:
        """Return the text of a PDF without white space and footers."""
        with pypdfium2.PdfDocument(self.files[path]) as document:
            text = "".join(page.get_textpage().get_text_bounded(bottom=48) for page in document)
        return "".join(unicodedata.normalize("NFC", text).split())

    @cached_property
    def text(self) -> str:
        return self.read("case.pdf")


def open_batch(response: httpx2.Response) -> dict[str, Package]:
    assert response.status_code == 200, response.text
    with TemporaryDirectory() as folder:
        ZipFile(io.BytesIO(response.content)).extractall(folder)
        return {path.name: Package(path) for path in Path(folder).iterdir() if path.is_dir()}


def open_package(response: httpx2.Response) -> Package:
    (package,) = open_batch(response).values()
    return package


def add_archive_client(platform, department: str) -> dict[str, str]:
    """Register an archive's system as an operator does, and return the headers of its requests."""
    name = f"archive-{department}"
    options = ("--department", department, "--name", "档案系统", "--secret", SECRET, "--grant", "client_credentials")
    run_command(platform.environment, "client", "add", name, *options, "--scope", "cases:archive")
    return {"Authorization": f"Bearer {token_of(platform.environment['ONEHALL_BASE_URL'], name)}"}
