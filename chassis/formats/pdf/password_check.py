"""Finds out whether an encrypted PDF opens without a password, which means that its user password is empty (ISO
32000-2, 7.6.4). An owner password only protects a file against changes.

The file is untrusted, so this runs in a sandboxed subprocess.
"""

from __future__ import annotations

from typing import IO

from chassis.formats.errors import FileRefused


def require_no_password(file: IO[bytes]) -> None:
    """Raise `FileRefused` if an encrypted PDF needs a password or a certificate, or lacks its encryption dictionary."""
    # only the subprocess loads this library
    from pypdfium2 import PdfDocument, PdfiumError, raw

    try:
        document = PdfDocument(file.read())
    except PdfiumError as error:
        # after any other error, other readers may open what this one cannot
        if error.err_code in (raw.FPDF_ERR_PASSWORD, raw.FPDF_ERR_SECURITY):
            raise FileRefused("encrypted") from error
    else:
        if raw.FPDF_GetSecurityHandlerRevision(document) < 0:
            raise FileRefused("encrypted")
