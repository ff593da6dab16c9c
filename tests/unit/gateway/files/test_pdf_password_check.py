"""The password check of PDFs runs in the sandbox, and only for encrypted files. `test_uploads.py` tries each cipher."""

from __future__ import annotations

import asyncio
import io
import re
from pathlib import Path
from unittest.mock import Mock

import pytest

from chassis.formats import sandbox_runner
from chassis.formats.errors import FileRefused
from chassis.formats.pdf.validation import require_readable
from gateway.files.store import FileStore
from gateway.files.upload_checks import Checker
from gateway.files.upload_streaming import part_name
from gateway.files.virus_scanner import NoScanner
from tests.support.factories import sample_files
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.gateway.fakes import FakeRpc
from tests.support.gateway.pdf_samples import ID

OWNER_ONLY = sample_files.pdf_with_password("", "AES-128")


def test_a_plain_pdf_starts_no_subprocess(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sandbox_runner, "call_blocking", call := Mock())
    require_readable(io.BytesIO(sample_files.PDF))
    call.assert_not_called()


def test_a_pdf_without_its_encryption_dictionary_is_refused() -> None:
    with pytest.raises(FileRefused, match="encrypted"):
        require_readable(io.BytesIO(re.sub(rb"/Encrypt \d+", b"/Encrypt 99", OWNER_ONLY)))


def test_an_encrypted_pdf_is_refused_if_the_subprocess_hits_a_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sandbox_runner, "call_blocking", Mock(side_effect=FileRefused("image-size")))
    with pytest.raises(FileRefused, match="encrypted"):
        require_readable(io.BytesIO(OWNER_ONLY))


def test_the_check_of_an_upload_does_not_block_the_event_loop(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    def call_blocking(*_: object) -> None:
        with pytest.raises(RuntimeError, match="no running event loop"):
            asyncio.get_running_loop()
        raise FileRefused("encrypted")

    monkeypatch.setattr(sandbox_runner, "call_blocking", call_blocking)
    store, part = FileStore(tmp_path.as_uri(), keys=FILE_KEYS), part_name(0)
    store.write(ID, part, OWNER_ONLY)
    file = {"id": ID, "parts": [[part, len(OWNER_ONLY)]], "extension": "pdf", "types": ["pdf"]}
    assert asyncio.run(Checker(FakeRpc(), store, NoScanner()).check(file)) == {"fault": "encrypted"}
