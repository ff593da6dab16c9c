"""Builds blank forms as `.docx` files. Wherever a string starts with `<`, it is XML, and otherwise text.

docx("养犬登记申请表", table(["姓名", "", "电话", ""], ["住址", cell(span=3)]), paragraph("签名：", gap()))
"""

import io
import zipfile
from collections.abc import Sequence
from xml.sax.saxutils import escape

_SCHEMAS = "http://schemas.openxmlformats.org"
_NAMESPACES = f'xmlns:w="{_SCHEMAS}/wordprocessingml/2006/main" xmlns:v="urn:schemas-microsoft-com:vml"'
_MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml"
_LINES = "".join(
    f'<w:{side} w:val="single" w:sz="4"/>' for side in ("top", "left", "bottom", "right", "insideH", "insideV")
)
BORDERS = f"<w:tblBorders>{_LINES}</w:tblBorders>"


def run(content: str, properties: str = "") -> str:
    if not content.startswith("<"):
        content = f'<w:t xml:space="preserve">{escape(content)}</w:t>'
    return f"<w:r><w:rPr>{properties}</w:rPr>{content}</w:r>"


def gap(width: int = 8) -> str:
    return run(" " * width, '<w:u w:val="single"/>')


def paragraph(*runs: str, properties: str = "") -> str:
    content = "".join(piece if piece.startswith("<") else run(piece) for piece in runs)
    return f"<w:p><w:pPr>{properties}</w:pPr>{content}</w:p>"


def cell(*blocks: str, span: int = 1, merge: str = "", properties: str = "") -> str:
    """`merge` is "restart" in the top cell of a vertical merge, and "continue" in those below it."""
    if merge:
        properties = f'<w:vMerge w:val="{merge}"/>{properties}'
    return f'<w:tc><w:tcPr><w:gridSpan w:val="{span}"/>{properties}</w:tcPr>{_join(blocks or [""])}</w:tc>'


def table(*rows: Sequence[str], widths: Sequence[int] = (), properties: str = BORDERS) -> str:
    content = "".join(f'<w:gridCol w:w="{width * 20}"/>' for width in widths)
    content = f"<w:tblPr>{properties}</w:tblPr><w:tblGrid>{content}</w:tblGrid>"
    for row in rows:
        cells = "".join(entry if entry.startswith("<w:tc>") else cell(entry) for entry in row)
        content += f'<w:tr><w:trPr><w:trHeight w:val="480"/></w:trPr>{cells}</w:tr>'
    return f"<w:tbl>{content}</w:tbl>"


def docx(*blocks: str, styles: str = "", numbering: str = "", prolog: str = "") -> bytes:
    parts = {
        "[Content_Types].xml": f'<Types xmlns="{_SCHEMAS}/package/2006/content-types">'
        '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        f'<Override PartName="/word/document.xml" ContentType="{_MEDIA_TYPE}.document.main+xml"/>'
        f'<Override PartName="/word/styles.xml" ContentType="{_MEDIA_TYPE}.styles+xml"/>'
        f'<Override PartName="/word/numbering.xml" ContentType="{_MEDIA_TYPE}.numbering+xml"/></Types>',
        "_rels/.rels": _link(officeDocument="word/document.xml"),
        "word/_rels/document.xml.rels": _link(styles="styles.xml", numbering="numbering.xml"),
        "word/document.xml": f"{prolog}<w:document {_NAMESPACES}><w:body>{_join(blocks)}</w:body></w:document>",
        "word/styles.xml": f"<w:styles {_NAMESPACES}>{styles}</w:styles>",
        "word/numbering.xml": f"<w:numbering {_NAMESPACES}>{numbering}</w:numbering>",
    }
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name, content in parts.items():
            # a ZipInfo has a fixed date, so equal blanks have equal hashes
            archive.writestr(zipfile.ZipInfo(name), content)
    return file.getvalue()


def _join(blocks: Sequence[str]) -> str:
    return "".join(block if block.startswith("<") else paragraph(block) for block in blocks)


def _link(**targets: str) -> str:
    links = "".join(
        f'<Relationship Id="{kind}" Type="{_SCHEMAS}/officeDocument/2006/relationships/{kind}" Target="{target}"/>'
        for kind, target in targets.items()
    )
    return f'<Relationships xmlns="{_SCHEMAS}/package/2006/relationships">{links}</Relationships>'
