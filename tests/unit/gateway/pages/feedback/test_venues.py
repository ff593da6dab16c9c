"""The pages about clinics and care homes."""

import re

import pytest

from tests.support.gateway.sessions import signed_in

ENGLISH = {"Accept-Language": "en"}
KNOWN = {"regions": {"511602": {"zh-Hans": "示例市示例区", "en": "Example District"}}, "halls": {}}


def names(name):
    return dict.fromkeys(("zh-Hans", "zh-Hant", "en"), name)


def officer(answers):
    return signed_in({"cases.list_places": KNOWN} | answers, roles=["officer"], department="civil-affairs")


def upload(content):
    rpc, gateway = officer({"rating.import_places": {"added": 1, "known": [1]}})
    response = gateway.post("/department/place-import", files={"file": ("list.csv", content)}, headers=ENGLISH)
    return response, rpc.of("rating.import_places")


@pytest.mark.parametrize(("encoding", "separator"), [("utf-8-sig", ","), ("gb18030", ";"), ("utf-16", "\t")])
def test_import_accounts_for_every_line(encoding, separator):
    lines = "机构名单\n序号,机构名称,所在区县,类型\n1,东篱养老院,示例区,敬老院\n2,咨询台,511602,\n制表人：王芳\n"
    response, ((rows,),) = upload(lines.replace(",", separator).encode(encoding))
    assert [(row["name"]["zh-Hant"], row["region"], row["kind"]) for row in rows] == [
        ("東籬養老院", "511602", "care-home"),
        ("諮詢台", "511602", None),
    ]
    for shown in ("Places added: 1", "Row 1: 机构名单", "Row 4: 咨询台", "Row 5: 制表人：王芳"):
        assert shown in re.sub("<[^>]+>", "", response.text)


def test_import_names_each_wrong_row_and_adds_nothing():
    lines = "name,region,kind\nA,511602,\nB,Elsewhere,\nC,511602,hotel\nA,511602,\n,511602,clinic\n"
    response, calls = upload(lines.encode())
    assert (response.status_code, calls) == (422, [])
    assert [line for line in range(2, 7) if f">Row {line}" in response.text] == [3, 4, 5, 6]


@pytest.mark.parametrize(
    "content",
    [b"", b"a,b\n1,2\n", b"name,region\n" + b"".join(b"Home %d,511602\n" % n for n in range(501))],
    ids=["empty", "other headings", "too long"],
)
def test_import_refuses_a_useless_file(content):
    response, calls = upload(content)
    assert (response.status_code, calls) == (422, [])


def test_department_sees_figures_and_prints_all_posters():
    figures = {"kind": "clinic", "is_published": False, "rated": 3, "good": 2, "praise": []}
    figures |= {"complaints": [["not-clean", 1]], "rectifications": [{"id": "r", "status": "open", "is_overdue": True}]}
    items = [figures | {"id": name, "name": names(name)} for name in ("east", "west")]
    found = {"month": None, "months": ["2026-03"], "items": items, "has_more": False}
    _, gateway = officer({"rating.list_place_figures": found})
    page = gateway.get("/department/place-ratings", headers=ENGLISH).text
    for shown in ("67&nbsp;%", 'href="/work/rectifications/r"', "Overdue", "Do not pass on the comment"):
        assert shown in page
    posters = gateway.get("/department/place-posters").text
    assert posters.count('class="oh-poster"') == 2
    assert "/rate/places/west" in posters


def test_officer_switches_publication_on():
    rpc, gateway = officer({"rating.get_place": {"id": "p-1", "name": names("East")}, "rating.change_place": None})
    assert "East" in gateway.get("/department/places/p-1/publication").text
    gateway.post("/department/places/p-1/publication", data={"place_kind": "clinic", "is_published": "1"})
    assert rpc.of("rating.change_place") == [("p-1", "clinic", True)]


def test_public_page_lists_by_name_with_each_period():
    batch = {"first_month": "2026-01", "last_month": "2026-02", "rated": 30, "good_rate": 0.9, "bounds": {}}
    items = [{"name": names("东篱"), "batch": batch}, {"name": names("白鹭"), "batch": None}]
    found = {"districts": KNOWN["regions"], "district": "511602", "kind": "clinic", "batch_size": 30}
    _, gateway = signed_in({"rating.list_published_places": found | {"items": items, "has_more": False}})
    page = gateway.get("/figures/places", headers=ENGLISH).text
    assert page.index("白鹭") < page.index("Too few ratings") < page.index("东篱")
    for shown in ("January 2026 – February 2026", "about 30 ratings", "Visits are not verified"):
        assert shown in page
