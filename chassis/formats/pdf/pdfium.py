"""Opens untrusted PDFs with PDFium, and gives it the fonts of our own documents.

Only the sandboxed subprocess (`chassis.formats.sandbox_runner`) may import this module, since it loads the library.
"""

from __future__ import annotations

import ctypes
import logging
from functools import cache
from typing import IO, Any, Final

import pypdfium2
from pypdfium2 import raw

from chassis.formats.errors import FileRefused

_SYSTEM_FONTS: Final = ("/usr/share/fonts", "/usr/local/share/fonts")
_CHINESE: Final = b"Noto Sans SC"
_FONT_OF: Final = {
    raw.FXFONT_GB2312_CHARSET: _CHINESE,
    # this font has nearly all traditional and Japanese characters, and the font for Taiwan lacks the simplified ones
    raw.FXFONT_CHINESEBIG5_CHARSET: _CHINESE,
    raw.FXFONT_SHIFTJIS_CHARSET: _CHINESE,
    raw.FXFONT_HANGEUL_CHARSET: b"Noto Sans KR",
}

# it would advise operators to install another build, which could also draw XFA forms
logging.getLogger("pypdfium2").setLevel(logging.ERROR)


def open_pdf(file: IO[bytes]) -> Any:
    """Return the file as a `PdfDocument`. Raise `FileRefused`."""
    try:
        return pypdfium2.PdfDocument(file.read())
    except pypdfium2.PdfiumError as error:
        is_locked = getattr(error, "err_code", None) == raw.FPDF_ERR_PASSWORD
        raise FileRefused("encrypted" if is_locked else "broken") from error


@cache
def use_fonts(own_folder: str) -> tuple[Any, ...]:
    """Let PDFium draw text with the fonts in a folder if the file only names its font. Call it before `open_pdf`.

    Invoices often name a Chinese font that every Windows computer has. A server has none, and would leave the text out.
    Return everything that PDFium continues to use, since it would otherwise be removed from memory.
    """
    text = ctypes.POINTER(ctypes.c_char)
    names = [ctypes.create_string_buffer(folder.encode()) for folder in (own_folder, *_SYSTEM_FONTS)]
    paths = (text * (len(names) + 1))(*(ctypes.cast(name, text) for name in names))
    # the import has already started the library, but only a start takes the folders
    raw.FPDF_DestroyLibrary()
    raw.FPDF_InitLibraryWithConfig(raw.FPDF_LIBRARY_CONFIG(version=2, m_pUserFontPaths=paths))
    fonts = raw.FPDF_GetDefaultSystemFontInfo()
    kind = type(fonts.contents.MapFont)
    # copy the address, since the field is replaced
    find = kind(ctypes.cast(fonts.contents.MapFont, ctypes.c_void_p).value)

    def choose(info: Any, weight: int, is_italic: int, charset: int, pitch: int, face: Any, is_exact: Any) -> Any:
        own = _FONT_OF.get(charset)
        # PDFium itself would take any font with some Chinese characters, such as a Korean one
        font = own and fonts.contents.GetFont(info, own)
        return font or find(info, weight, is_italic, charset, pitch, face, is_exact)

    fonts.contents.MapFont = chosen = kind(choose)
    raw.FPDF_SetSystemFontInfo(fonts)
    return names, paths, fonts, chosen
