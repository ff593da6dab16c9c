"""Imported services with a form, and a blank of our own making for it."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx2

from cli.local.platform import Platform
from tests.support.e2e.catalogue import wait_for_item
from tests.support.word_blanks import docx, gap, paragraph, table

FORMS = "/department/online-forms"
FORM_NAME = "蜂场设置申请表"


def make_blank(title: str = FORM_NAME) -> bytes:
    return docx(
        title,
        "一、蜂场情况",
        table(["蜂场名称", ""], ["蜂种", "□中蜂 □意蜂"], ["蜜源植物", ""], widths=[120, 300]),
        "二、蜂箱明细",
        table(["型号", "产地"], ["", ""], ["", ""], ["", ""], widths=[210, 210]),
        paragraph("申请人签名：", gap()),
    )


@contextmanager
def services_with_form(onehall: Callable[..., str], platform: Platform, *codes: str) -> Iterator[None]:
    """They are withdrawn afterwards, because other modules share the catalogue."""
    lines = ["实施编码,事项名称,实施主体,行政区划代码,服务对象,法定办结时限,承诺办结时限,办理地点,材料名称"]
    lines.extend(
        f"{code},蜂场登记{code},civil-affairs,511602,自然人,20个工作日,5个工作日,政务大厅,{FORM_NAME}" for code in codes
    )
    with TemporaryDirectory() as folder:
        file = Path(folder, "guides.csv")
        file.write_text("\n".join(lines), encoding="utf-8")
        onehall("catalogue", "import", str(file))
    onehall("catalogue", "open", *codes)
    for code in codes:
        wait_for_item(platform, code)
    yield
    for code in codes:
        onehall("catalogue", "withdraw", code)
        wait_for_item(platform, code, online=False)


def attach_blank(editor: httpx2.Client, item: str, content: bytes, name: str = "blank.docx") -> str:
    """Return the key of the file."""
    path = f"/department/items/{item}/forms"
    document = re.findall(r'name="document" value="([^"]+)"', editor.get(path).text)[0]
    response = editor.post(path, data={"document": document, "kind": "blank"}, files={"file": (name, content)})
    assert not response.is_error, response.status_code
    return hashlib.sha256(content).hexdigest()
