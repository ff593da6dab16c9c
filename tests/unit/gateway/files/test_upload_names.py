"""The gateway keeps the name of a file as it was chosen, however the browser or client has encoded it."""

import pytest

from gateway.files.download import headers_of
from gateway.files.upload_names import name_of, read_disposition
from onehall.contracts.files import MEDIA_TYPES
from services.cases.documents.attachments.domain import MAX_NAME, require_name

NAME = "户口簿（张𬍛）.pdf"


@pytest.mark.parametrize(
    ("written", "name"),
    [
        (f'filename="{NAME}"'.encode(), NAME),
        (f'filename="{NAME}"'.encode("gb18030"), NAME),
        # the second byte of this character is a backslash
        ('filename="乗车.jpg"'.encode("gb18030"), "乗车.jpg"),
        (b"filename=scan.pdf", "scan.pdf"),
        (b"filename*=UTF-8''%E6%88%B7%E5%8F%A3%E7%B0%BF.pdf", "户口簿.pdf"),
        (b"filename=\"___.pdf\"; filename*=utf-8'zh-CN'%e6%88%b7%e5%8f%a3%e7%b0%bf.pdf", "户口簿.pdf"),
        (b"filename*=GBK''%BB%A7%BF%DA.pdf; filename=\"x.pdf\"", "户口.pdf"),
        (b"filename*=unheard-of''%BB; filename=\"x.pdf\"", "x.pdf"),
        (b"filename*0*=UTF-8''%E6%88%B7; filename*1*=%E5%8F%A3; filename*2=.pdf", "户口.pdf"),
        (b'filename="=?UTF-8?B?5oi35Y+j57C/LnBkZg==?="', "户口簿.pdf"),
        # the character in the middle is split between two encoded words
        (b'filename="=?UTF-8?B?5oi35Q==?= =?UTF-8?B?j6MucGRm?="', "户口.pdf"),
        (b'filename="=?gb2312?Q?=BB=A7=BF=DA_1.pdf?="', "户口 1.pdf"),
        (b'filename="%E6%88%B7%E5%8F%A3.pdf"', "户口.pdf"),
        (b'filename="a %22b%22; c=d.pdf"', 'a "b"; c=d.pdf'),
        (b'filename="a \\"b\\".pdf"', 'a "b".pdf'),
        (b'filename="100% of 25%.pdf"', "100% of 25%.pdf"),
        (b'filename="=?UTF-8?B?!?=.pdf"', "=?UTF-8?B?!?=.pdf"),
        (b'filename="C:\\Users\\new\\scan.pdf"', "scan.pdf"),
        ('filename="Bildschirmfoto um 7.30\u202fUhr.png"'.encode(), "Bildschirmfoto um 7.30 Uhr.png"),
        ('filename="证明\u3000张三.pdf"'.encode(), "证明 张三.pdf"),
        ('filename="\u202efdp.exe"'.encode(), "fdp.exe"),
        (b'filename="../../etc/passwd"', "passwd"),
        (b'filename=""', "identity"),
        (b'filename="\xff\xfe\xff.pdf"', "identity"),
        (b'filename="\x01\x02"', "identity"),
        (b'filename="' + b"x" * 300 + b'.jpeg"', "x" * (MAX_NAME - 5) + ".jpeg"),
    ],
)
def test_file_name_is_decoded_and_sanitized_and_never_rejected(written: bytes, name: str) -> None:
    field, file_name = read_disposition(b'form-data; name="file"; ' + written)
    assert (field, name_of(file_name, "identity")) == ("file", name)
    assert require_name(name) == name


def test_a_field_is_no_file() -> None:
    assert read_disposition(b'form-data; name="document"') == ("document", None)
    assert read_disposition(b"") == ("", None)


@pytest.mark.parametrize(
    ("name", "kind", "given"),
    [
        ("scan", "pdf", "scan.pdf"),
        ("a.JFIF", "jpeg", "a.JFIF"),
        ("a.jpg", "png", "a.jpg.png"),
        ("a.b", "ofd", "a.b.ofd"),
    ],
)
def test_download_name_has_an_extension_of_its_type(name: str, kind: str, given: str) -> None:
    file = {"name": name, "media_type": MEDIA_TYPES[kind], "length": 1, "sha256": "0"}
    assert f'filename="{given}"' in headers_of(file)["Content-Disposition"]
