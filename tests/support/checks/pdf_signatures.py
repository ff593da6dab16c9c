"""Checks the signature of a PDF as its readers do."""

from __future__ import annotations

import subprocess
from pathlib import Path

from cli.local.fakes import certificate_authority
from tests.support.servers.debian_servers import require_command


def checked(document: bytes, authority: Path, folder: Path) -> str:
    """Return what `pdfsig` says of a document to somebody who trusts the authority."""
    for binary, package in (("pdfsig", "poppler-utils"), ("certutil", "libnss3-tools")):
        require_command(package, binary)
    trusted, file = f"sql:{folder}", folder / "document.pdf"
    file.write_bytes(document)
    if not (folder / "cert9.db").exists():
        root = ["-A", "-n", "root", "-t", "C,C,C", "-i", str(authority / f"{certificate_authority.ROOT}.pem")]
        for arguments in (["-N", "--empty-password"], root):
            subprocess.run(["certutil", "-d", trusted, *arguments], check=True, capture_output=True)
    result = subprocess.run(["pdfsig", "-nssdir", trusted, str(file)], check=False, capture_output=True, text=True)
    return result.stdout
