"""A cell such as #N/A leaves its whole service as it is, and the import goes on."""

import pytest

from services.cases.catalogue.data_import.importer import ListReader

HEADINGS = "实施编码,事项名称,实施主体,行政区划代码,事项类型,法定办结时限,材料名称"
DOG = "A1,养犬登记,公安局,511602,行政许可,20个工作日,"
CARD = "B1,优待证办理,民政局,511602,公共服务,5个工作日,照片"


def read(*files):
    sources = ListReader().read([("list", f"{HEADINGS}\n{DOG}\n{CARD}".encode())]).sources
    published = [source | {"name": {"zh-Hans": source["name"]}, "service": source["code"]} for source in sources]
    return ListReader().read([(str(at), "\n".join(rows).encode()) for at, rows in enumerate(files)], published)


@pytest.mark.parametrize("other_row", ["", DOG + "户口簿", ",,,,,,户口簿"])
@pytest.mark.parametrize("column", range(7))
def test_an_error_in_any_column_leaves_the_whole_service_unchanged(column, other_row):
    cells = (DOG + "免疫证").split(",")
    cells[column] = "#N/A"
    found = read([HEADINGS, CARD, ",".join(cells), other_row])
    assert (list(found.lines), found.unchanged) == (["B1"], {"A1"})
    assert any(f"cell {'ABCDEFG'[column]}3 " in warning for warning in found.report.warnings)


def test_a_picture_in_a_cell_is_not_published_as_text():
    found = read([HEADINGS, CARD, DOG + '"=DISPIMG(""ID_A"",1)"'])
    assert (list(found.lines), found.unchanged) == (["B1"], {"A1"})


def test_a_row_of_errors_may_be_any_service():
    found = read([HEADINGS, CARD, ",".join(["#REF!"] * 7)])
    assert (list(found.lines), found.unchanged) == (["B1"], {"A1", "B1"})


@pytest.mark.parametrize(("row", "imported"), [("A1,#N/A", ["B1"]), ("#N/A,免疫证", [])])
def test_a_service_loses_no_material_of_a_joined_table(row, imported):
    found = read([HEADINGS, DOG, CARD], ["实施编码,材料名称", "B1,户口簿", row])
    assert list(found.lines) == imported
    assert "A1" in found.unchanged
