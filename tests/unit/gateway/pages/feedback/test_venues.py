"""The pages about clinics and care homes."""

import re

import pytest

from onehall.contracts.errors import InvalidInput, NotPermitted
from tests.journeys.browser import Page
from tests.support.checks import workbooks
from tests.support.gateway.sessions import signed_in

ENGLISH = {"Accept-Language": "en"}
KNOWN = {"regions": {"511602": {"zh-Hans": "示例市示例区", "en": "Example District"}}, "halls": {}}


def names(name):
    return dict.fromkeys(("zh-Hans", "zh-Hant", "en"), name)


def own_place(place, name=None):
    where = {"region": "511602", "township_name": "", "address": "", "location": names(f"Street of {place}")}
    return where | {"id": place, "name": names(name or place), "kind": "clinic", "is_published": False}


def officer(answers):
    return signed_in({"cases.list_places": KNOWN} | answers, roles=["officer"], department="civil-affairs")


def upload(content):
    rpc, gateway = officer({"rating.import_places": {"added": 1, "known": [1], "similar": []}})
    response = gateway.post("/department/place-import", files={"file": ("list.csv", content)}, headers=ENGLISH)
    return response, rpc.of("rating.import_places")


@pytest.mark.parametrize(("encoding", "separator"), [("utf-8-sig", ","), ("gb18030", ";"), ("utf-16", "\t")])
def test_import_accounts_for_every_line(encoding, separator):
    lines = "机构名单\n序号,机构名称,所在区县,类型\n1,东篱养老院,示例区,敬老院\n2,咨询台,511602,其他\n制表人：王芳\n"
    response, ((rows,),) = upload(lines.replace(",", separator).encode(encoding))
    assert [(row["name"]["zh-Hant"], row["region"], row["kind"]) for row in rows] == [
        ("東籬養老院", "511602", "care-home"),
        ("諮詢台", "511602", None),
    ]
    for shown in ("Places added: 1", "Row 1: 机构名单", "Row 4: 咨询台", "Row 5: 制表人：王芳"):
        assert shown in re.sub("<[^>]+>", "", response.text)


def test_import_names_each_wrong_row_and_adds_nothing():
    lines = "name,region,kind\nA,511602,other\nB,511602,other\nA,511602,other\n,511602,clinic\n"
    response, calls = upload(lines.encode())
    assert (response.status_code, calls) == (422, [])
    assert [line for line in range(2, 7) if f">Row {line}" in response.text] == [4, 5]


def test_import_asks_what_the_words_of_a_bureau_mean():
    rpc, gateway = officer({"rating.import_places": {"added": 2, "known": [], "similar": []}})

    def answer(response, *values):
        form = Page(response).form("/place-import")
        fields = [name for name in form.fields if name.startswith("choice.")]
        assert rpc.of("rating.import_places") == []
        return gateway.post(form.path, data=form.values | dict(zip(fields, values, strict=True)))

    lines = "序号,院名,机构类型\n1,东篱,福利院\n2,白鹭,福利院\n3,小苗,儿童福利院\n"
    asked = gateway.post("/department/place-import", files={"file": ("list.csv", lines.encode())})
    asked = answer(asked, "B")
    assert "“福利院”属于哪种类型" in asked.text
    asked = answer(asked, "510104", "care-home", "leave-out", "B")
    done = answer(asked, "511602", "care-home", "leave-out", "B")
    ((rows,),) = rpc.of("rating.import_places")
    assert [(row["name"]["en"], row["region"], row["kind"]) for row in rows] == [
        ("东篱", "511602", "care-home"),
        ("白鹭", "511602", "care-home"),
    ]
    assert "第 4 行：3 小苗" in Page(done).text


@pytest.mark.parametrize(
    "content",
    [
        b"",
        b"name,region\n" + b"".join(b"Home,Street %d\n" % n for n in range(101)),
        b"name,region\n" + b"".join(b"Home %d,511602\n" % n for n in range(501)),
    ],
    ids=["empty", "too many questions", "too long"],
)
def test_import_refuses_a_useless_file(content):
    response, calls = upload(content)
    assert (response.status_code, calls) == (422, [])


def figures_of(*places, **values):
    figures = {"rated": 3, "good": 2, "praise": [], "complaints": [["not-clean", 1]], "rectifications": []}
    return [own_place(name) | figures | values for name in places]


def officer_with(items):
    found = {"month": None, "months": ["2026-03"], "items": items}
    return officer({"rating.list_place_figures": found, "rating.list_all_places": items, "rating.publish_places": None})


def test_department_sees_figures_and_prints_all_posters():
    late = figures_of("west", rectifications=[{"id": "r", "status": "open", "due_state": "overdue"}])
    _, gateway = officer_with(late + figures_of("east", complaints=[]))
    page = gateway.get("/department/place-ratings?shown=overdue", headers=ENGLISH).text
    for shown in ("67%", 'href="/work/rectifications/r"', "Do not pass on the comment"):
        assert shown in page
    assert "/places/east/" not in page
    _, without_complaints = officer_with(figures_of("east", complaints=[], rated=0))
    assert "/places/east/" in without_complaints.get("/department/place-ratings").text
    _, first, second = workbooks.opened(gateway.get("/department/place-ratings.xlsx").content).values
    assert (first[0], first[2], first[4], first[6], second[0]) == ("west", 3, "环境不整洁 1", 1, "east")
    posters = gateway.get("/department/place-posters").text
    assert posters.count('class="oh-poster"') == 2
    assert "/rate/places/west" in posters
    assert "Street of west" in page
    assert "Street of west" in posters
    assert first[-1] == "Street of west"


def test_further_pages_have_the_other_posters():
    _, gateway = officer_with(figures_of(*(f"p{n:04}" for n in range(1202))))
    first = Page(gateway.get("/department/place-posters", headers=ENGLISH))
    assert "posters 1 to 100 of 1202" in first.text.replace(",", "")
    assert first.links[-1].endswith("/department/place-posters?cursor=100")
    last = gateway.get("/department/place-posters?cursor=1200").text
    assert (last.count("oh-qr__svg"), "/rate/places/p1201" in last) == (2, True)
    assert "p1201" in gateway.get("/department/place-ratings?cursor=1200").text


@pytest.mark.parametrize("nothing", ["无", "暂无", "（無）", "/", "——"])
def test_import_names_a_row_without_a_place_as_left_out(nothing):
    lines = (
        f"名称,区县,乡镇,地址,类型\n无锡诊所,示例区,东镇,/,诊所\n无锡诊所,示例区,西镇,1号,诊所\n{nothing},示例区,,,\n"
    )
    response, ((rows,),) = upload(lines.encode())
    assert [(row["township_name"], row["address"]) for row in rows] == [("东镇", ""), ("西镇", "1号")]
    assert "Row 4: " in Page(response).text


def test_import_asks_about_a_similar_place_and_keeps_earlier_answers():
    similar = [{"index": 0, "places": [own_place("p-1", "城东敬老院")]}]
    rpc, gateway = officer({"rating.import_places": {"added": 0, "known": [], "similar": similar}})
    asked = gateway.post(
        "/department/place-import", files={"file": ("list.csv", "名称,类型\n城东养老院,养老院\n".encode())}
    )
    form = Page(asked).form("/place-import")
    (region,) = (name for name in form.fields if name.startswith("choice."))
    asked = Page(gateway.post(form.path, data=form.values | {region: "511602"}))
    assert "城东敬老院 (Street of p-1)" in asked.text
    gateway.post(form.path, data=asked.form("/place-import").values | {"choice.same-2": "p-1"})
    assert [(row["region"], row["same_as"]) for row in rpc.of("rating.import_places")[-1][0]] == [("511602", "p-1")]


def test_a_similar_place_is_added_only_after_a_question():
    proposed = {"id": None, "similar": [own_place("p-1", "城东敬老院")]}
    listed = {"items": [own_place("p-1")], "next": None}
    answers = {"rating.propose_place": proposed, "rating.add_place": {"id": "p-2"}, "rating.list_places": listed}
    rpc, gateway = officer(answers)
    asked = Page(gateway.post("/department/places", data=names("城东养老院") | {"region": "511602"}))
    assert "城东敬老院" in asked.text
    values = asked.form("/department/places").values
    assert 'value="城东养老院"' in gateway.post("/department/places", data=values | {"sure": "no"}).text
    assert rpc.of("rating.add_place") == []
    gateway.post("/department/places", data=values | {"sure": "yes"})
    assert len(rpc.of("rating.add_place")) == 1


def test_a_corrected_name_changes_the_names_that_were_derived_from_it():
    rpc, gateway = officer({"rating.get_own_place": own_place("p-1", "辛福院"), "rating.correct_place": None})
    form = Page(gateway.get("/department/places/p-1/publication")).form("/publication/name")
    gateway.post(form.path, data=form.values | {"zh-Hans": "幸福院", "address": "1号"})
    assert rpc.of("rating.correct_place") == [("p-1", names("幸福院"), {"township_name": "", "address": "1号"})]
    rpc.answers["rating.correct_place"] = InvalidInput([{"pointer": "/address", "rule": "samePlace", "value": None}])
    refused = gateway.post(form.path, data=form.values | {"zh-Hans": "幸福院"}, headers=ENGLISH).text
    assert 'value="幸福院"' in refused
    assert "exists already" in refused


def test_two_entries_are_merged_after_a_confirmation():
    own = [own_place("p-1", "城东敬老院"), own_place("p-2", "白鹭诊所"), own_place("p-3", "城东养老院")]
    rpc, gateway = officer({"rating.list_all_places": own, "rating.get_own_place": own[0], "rating.merge_places": None})
    offered = Page(gateway.get("/department/places/p-1/merge")).text
    assert offered.index("城东养老院") < offered.index("白鹭诊所")
    form = Page(gateway.post("/department/places/p-1/merge", data={"into": "p-3"})).form("/merge")
    assert rpc.of("rating.merge_places") == []
    gateway.post(form.path, data=form.values | {"sure": "yes"})
    assert rpc.of("rating.merge_places") == [("p-1", "p-3")]


def test_one_press_saves_only_the_changed_publications_of_a_long_list():
    rpc, gateway = officer_with(figures_of("a") + figures_of(*(f"p{n:03}" for n in range(250)), is_published=True))
    page = Page(gateway.get("/department/place-ratings"))
    form = page.form("/place-ratings")
    gateway.post(form.path, data=form.values | {"published": ["a", *form.values["published"][1:]]})
    assert rpc.of("rating.publish_places") == [({"a": True, "p000": False},)]
    following = Page(gateway.get(next(link for link in page.links if "cursor=" in link)))
    assert following.form("/place-ratings").values["published"][0] == "p099"


def test_only_its_officers_open_the_forms_of_a_place():
    rpc, gateway = officer({"rating.get_own_place": own_place("p-1", "East"), "rating.change_place": None})
    assert "East" in gateway.get("/department/places/p-1/publication").text
    gateway.post("/department/places/p-1/publication", data={"place_kind": "clinic", "is_published": "1"})
    assert rpc.of("rating.change_place") == [("p-1", "clinic", True)]
    rpc.answers["rating.get_own_place"] = NotPermitted("get_own_place")
    for form in ("publication", "remove"):
        assert gateway.get(f"/department/places/p-1/{form}").status_code == 403


def test_public_page_lists_by_name_with_each_period():
    batch = {"first_month": "2026-01", "last_month": "2026-02", "rated": 30, "good_rate": 0.64}
    batch |= {"bounds": {"good_rate": "at_least"}, "upper_bounds": {"good_rate": 0.85}}
    items = [{"name": names("东篱"), "batch": batch}, {"name": names("白鹭"), "batch": None}]
    items = [item | {"address": "", "merged_batches": []} for item in items]
    items.append(
        {"name": names("西山"), "address": "西街2号", "batch": None, "merged_batches": [batch | {"rated": 45}]}
    )
    found = {"districts": KNOWN["regions"], "district": "511602", "kind": "clinic", "batch_size": 30}
    _, gateway = signed_in({"rating.list_published_places": found | {"items": items}})
    page = Page(gateway.get("/figures/places", headers=ENGLISH)).text
    assert page.index("白鹭") < page.index("Too few ratings") < page.index("东篱")
    for shown in (
        "January 2026 – February 2026",
        "64–85% good",
        "about 30 ratings",
        "西街2号",
        "about 45",
        "Previously listed separately",
        "Visits are not verified",
    ):
        assert shown in page
