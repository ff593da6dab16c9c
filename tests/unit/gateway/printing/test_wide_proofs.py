"""A proof can be read with as many columns, rows and characters as a record may have."""

from contextlib import closing

import pypdfium2
import pytest

from gateway.i18n import CATALOGUES
from gateway.official_seals.seal_position import position_of
from gateway.printing import pdf, templates
from gateway.printing.proofs.template_context import template_data
from onehall.contracts.records.protocol import MAX_ROWS

pytestmark = pytest.mark.slow

EMPLOYER = "广安市示例建筑工程有限公司"
MONTH = ("month", "缴费年月", "2026-11")
NAME = ("text", "单位名称", EMPLOYER)
AMOUNT = ("amount", "养老保险缴费基数", "12000.00")
TABLES = {
    "usual": [MONTH, NAME, AMOUNT],
    "six amounts": [MONTH, NAME, *[AMOUNT] * 6],
    "English headings": [MONTH, NAME, *[("amount", "Unemployment insurance contribution", "12000.00")] * 6],
    "largest amounts": [NAME, *[("amount", "金额", "-999999999999.99")] * 7],
    "long choices": [NAME, *[("choice", "缴费状态", "已足额缴纳并划入个人账户，等待经办机构复核")] * 7],
    "longest texts": [("text", "单位名称", (EMPLOYER * 16)[:200])] * 8,
    "long words": [NAME, *[("text", "编号", "W" * 11)] * 7],
}


def texts(words):
    return dict.fromkeys(("zh-Hans", "zh-Hant", "en"), words)


def describe_proof(table, row_count, fields=()):
    columns = [
        {"name": f"column_{at}", "title": texts(title), "format": kind, "labels": {}}
        for at, (kind, title, _) in enumerate(table)
    ]
    record = {
        "holder": "陈大山",
        "document_number": "110101199001010015",
        "as_of": "2026-12-01T00:00:00+00:00",
        "area": "广安市",
        "period": {"first": "2026-01", "last": "2026-12"},
        "fields": fields,
        "rows_title": texts("缴费明细"),
        "columns": columns,
        "rows": [[value for _, _, value in table]] * row_count,
    }
    proof = {
        "record": record,
        "name": texts("参保证明"),
        "number": "P202612010001",
        "code": "ABCD-EFGH-JKLM-NPQR",
        "issuer": {"name": texts("广安市社会保险中心")},
        "issued_on": "2026-12-01",
        "valid_until": "2027-03-01",
        "is_invented": False,
    }
    return template_data(proof, CATALOGUES["zh-Hans"], "https://hall.example")


def read_pages(document):
    with closing(pypdfium2.PdfDocument(document)) as opened:
        return [page.get_textpage().get_text_range() for page in opened]


@pytest.mark.parametrize("name", TABLES)
def test_texts_have_a_column_and_amounts_one_line(name):
    data = describe_proof(TABLES[name], 2)
    document = pdf.render(data, templates.RESULT)
    _, *annex = read_pages(document)
    assert len(annex) <= 2
    assert EMPLOYER[:6] in annex[0]
    (table,) = data["annex"]
    for cell, kind in zip(table["rows"][0], table["formats"], strict=True):
        assert kind != "amount" or cell in annex[0]
    assert position_of(document, data["issued"]).page == 1


def test_the_most_rows_and_values_are_all_printed():
    field = {"title": texts("备注"), "format": "text", "labels": {}, "value": "很长" * 100}
    fields = [field | {"name": f"field_{at}"} for at in range(30)]
    pages = read_pages(pdf.render(describe_proof(TABLES["six amounts"], MAX_ROWS, fields), templates.RESULT))
    printed = "".join("".join(pages).split())
    assert printed.count("12,000.00") == 6 * MAX_ROWS
    assert printed.count("很") == 30 * 100
    assert len(pages) < 45
