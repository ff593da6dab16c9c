"""Opens Excel workbooks as their readers do."""

from __future__ import annotations

import io
import subprocess
from pathlib import Path

from openpyxl import load_workbook
from openpyxl.worksheet.worksheet import Worksheet

from tests.support.servers.debian_servers import require_command


def opened(file: bytes | Path) -> Worksheet:
    sheet = load_workbook(io.BytesIO(file) if isinstance(file, bytes) else file).active
    assert isinstance(sheet, Worksheet)
    return sheet


def by_libreoffice(file: bytes, folder: Path) -> Worksheet:
    """Let LibreOffice open a workbook and save it again."""
    binary = require_command("libreoffice-calc-nogui", "soffice")
    (folder / "made.xlsx").write_bytes(file)
    profile = f"-env:UserInstallation={(folder / 'profile').as_uri()}"
    command = [binary, profile, "--headless", "--convert-to", "xlsx", "--outdir", str(folder / "saved")]
    subprocess.run([*command, str(folder / "made.xlsx")], check=True, capture_output=True, timeout=120)
    return opened(folder / "saved" / "made.xlsx")
