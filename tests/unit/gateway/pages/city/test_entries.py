"""Operators edit single entries of the directory. `cases` is its real rules over a directory in memory."""

from __future__ import annotations

import re
from copy import deepcopy
from html import unescape
from typing import Any

import httpx2
import pytest

from onehall.contracts.city import KINDS, empty_directory
from onehall.contracts.errors import NotPermitted, TextChanged
from services.cases.city import directory_diff, directory_validation
from tests.support.gateway.fakes import BASE
from tests.support.gateway.sessions import signed_in

HALL = {
    "code": "east",
    "region": "330102",
    "name": {"zh-Hans": "城东大厅", "en": "East hall"},
    "address": {"zh-Hans": "后街1号"},
    "opening": {"periods": [{"days": "working", "times": [["09:00", "17:00"]]}]},
}


class Operator:
    def __init__(self) -> None:
        self.directory: Any = empty_directory() | {
            "regions": [{"code": "330102", "name": {"zh-Hans": "上城区"}}],
            "departments": [{"code": "civil-affairs", "name": {"zh-Hans": "民政局"}}],
            "halls": [deepcopy(HALL)],
        }
        self.revision, self.source = 1, "database"
        answers = {
            "cases.get_city_source": self._source,
            "cases.change_directory": self._change,
            "identity.get_in_use": {"departments": ["civil-affairs"], "halls": []},
        }
        self.rpc, self.client = signed_in(answers, roles=["operator"])

    def _source(self) -> dict[str, Any]:
        return {"revision": self.revision, "source": self.source, "directory": deepcopy(self.directory), "site": {}}

    def _change(self, change: Any, revision: int, in_use: Any, dry_run: bool) -> dict[str, Any]:
        if revision != self.revision:
            raise TextChanged("city", "directory", self.revision)
        put, errors = directory_validation.cleaned(change["put"], self.directory)
        after = directory_diff.applied(self.directory, put, change["delete"])
        errors += directory_validation.errors_between(
            self.directory, after, directory_diff.differences(self.directory, after)
        )
        for kind, codes in change["delete"].items():
            errors += [
                directory_validation.error(kind, c, "code", "used-by-staff") for c in codes if c in in_use.get(kind, ())
            ]
        if not (errors or dry_run):
            self.directory, self.revision = after, self.revision + 1
        return {"revision": self.revision, "differences": [], "errors": errors}

    def get(self, path: str) -> str:
        response = self.client.get(path if path.startswith("/") else f"/operator/city/{path}")
        assert response.status_code == 200
        return response.text

    def post(self, path: str, fields: dict[str, Any] | None = None) -> httpx2.Response:
        return self.client.post(f"/operator/city/{path}", data=fields, headers={"Origin": BASE})

    def save(self, path: str, typed: dict[str, Any]) -> httpx2.Response:
        return self.post(path, fields_in(self.get(path)) | typed)

    def last(self, kind: str) -> Any:
        return self.directory[kind][-1]


def fields_in(html: str) -> dict[str, Any]:
    """Return what a browser would post from the entry's form."""
    form = html.partition(" novalidate>")[2].partition("</form>")[0]
    fields = dict(re.findall('<textarea[^>]* name="(.+?)"[^>]*>([^<]*)<', form))
    for tag in re.findall("<input [^>]*>", form):
        attributes = dict(re.findall(r'(\w+)="(.*?)"', tag))
        if not tag.endswith(" disabled>") and (attributes["type"] != "checkbox" or " checked" in tag):
            fields[attributes["name"]] = attributes["value"]
    for name, options in re.findall('(?s)<select[^>]* name="(.+?)"(.*?)</select>', form):
        fields[name] = (re.findall('value="([^"]*)" selected', options) or re.findall('value="([^"]*)"', options))[0]
    return {name: unescape(value) for name, value in fields.items()}


@pytest.fixture
def operator() -> Operator:
    return Operator()


@pytest.mark.slow
def test_each_kind_is_added_with_a_derived_code_and_listed(operator: Operator) -> None:
    for kind, typed, code in (
        ("regions", {"code": "３３０１０５", "name": "拱墅区"}, "330105"),
        ("departments", {"name": "区公安局", "aliases": "公安、分局"}, "public-security"),
        (
            "offices",
            {"department": "public-security", "region": "330105", "only_issues": "1"},
            "public-security.330105",
        ),
        ("halls", {"name": "城西<厅>", "region": "330105", "departments": ["civil-affairs"]}, "cheng-xi-ting"),
        ("referrals", {"name": "游泳池", "words": "游泳, swimming pool"}, "you-yong-chi"),
    ):
        saved = operator.save(f"{kind}/_new", typed)
        assert (saved.status_code, operator.last(kind)["code"]) == (303, code)
        assert f'href="/operator/city/{kind}/{code}"' in operator.get(saved.headers["location"])
        before = deepcopy(operator.directory)
        assert operator.save(f"{kind}/{code}", {}).status_code == 303
        again = operator.save(f"{kind}/_new", typed)
        assert (again.status_code, "已经有" in again.text, operator.directory) == (422, True, before)
    assert operator.last("referrals")["words"] == ["游泳", "swimming pool"]
    found = operator.get("halls?q=拱墅")
    assert ("城西&lt;厅&gt;" in found, "城东大厅" in found) == (True, False)


def test_empty_forms_name_what_is_missing(operator: Operator) -> None:
    for kind in KINDS:
        refused = operator.post(f"{kind}/_new")
        assert (refused.status_code, '-fault" class="govuk-error-message"' in refused.text) == (422, True), kind
    assert operator.revision == 1


def test_hours_are_shown_as_they_were_understood(operator: Operator) -> None:
    typed = {"opening": "周一至周五 上午8:30—12:00 下午2:00—5:30", "closed-days": "2099/3/5"}
    understood = "工作日 8:30–12:00、14:00–17:30；暂停办理：2099年3月5日"
    assert understood in operator.save("halls/east", typed | {"action": "check"}).text
    assert operator.last("halls") == HALL
    assert understood in operator.get(operator.save("halls/east", typed).headers["location"])
    assert operator.last("halls") | {"opening": HALL["opening"]} == HALL
    assert operator.rpc.of("cases.get_city"), "this process has not asked for the new directory"


def test_all_errors_are_at_their_fields_and_nothing_typed_is_lost(operator: Operator) -> None:
    typed = {"opening": "夏季 工作日 9:00-17:00", "phone": "问前台", "region": "330103", "name-en": "Eastern"}
    refused = operator.save("halls/east", typed)
    assert (refused.status_code, operator.revision) == (422, 1)
    assert set(re.findall('<p id="([a-z]+)-fault"', refused.text)) == {"opening", "phone", "region"}
    assert "您是不是要填“上城区 330102”" in refused.text
    assert fields_in(refused.text).items() >= typed.items()


def test_traditional_text_is_stored_only_if_corrected(operator: Operator) -> None:
    assert fields_in(operator.get("halls/east"))["address-zh-Hant"] == "後街1號"
    operator.save("halls/east", {"address": "后街2号", "name": "城东政务大厅"})
    assert operator.last("halls")["address"] == {"zh-Hans": "后街2号"}
    assert operator.last("halls")["name"] == {"zh-Hans": "城东政务大厅", "en": "East hall"}
    operator.save("halls/east", {"address-zh-Hant": "后街2號"})
    assert operator.last("halls")["address"] == {"zh-Hans": "后街2号", "zh-Hant": "后街2號"}
    operator.save("halls/east", {"address": ""})
    assert "address" not in operator.last("halls")


def test_edits_of_two_people_are_merged_or_shown(operator: Operator) -> None:
    opened = fields_in(operator.get("halls/east"))
    operator.save("halls/east", {"phone": "12345"})
    assert operator.post("halls/east", opened | {"hours": "请预约"}).status_code == 303
    assert (operator.last("halls")["phone"], operator.last("halls")["hours"]) == ("12345", {"zh-Hans": "请预约"})
    conflict = operator.post("halls/east", opened | {"phone": "12333"})
    assert (conflict.status_code, operator.last("halls")["phone"]) == (412, "12345")
    assert 'oh-words">12345<' in conflict.text
    operator.post("halls/east", fields_in(conflict.text))
    assert operator.last("halls")["phone"] == "12333"
    operator.post("halls/east/delete", {"sure": "yes"})
    assert "只办预约" in operator.post("halls/east", opened | {"hours": "只办预约"}).text


def test_deleting_asks_first_and_offers_to_close_what_is_in_use(operator: Operator) -> None:
    assert "要删除“城东大厅”吗" in operator.post("halls/east/delete").text
    refused = operator.post("departments/civil-affairs/delete", {"sure": "yes"}).text
    assert "仍有工作人员" in refused
    assert 'action="/operator/city/departments/civil-affairs/close"' in refused
    assert operator.revision == 1
    operator.post("departments/civil-affairs/close")
    assert operator.last("departments")["closed"] is True
    assert "民政局" not in operator.get("offices/_new")
    operator.post("departments/civil-affairs/reopen")
    assert "closed" not in operator.last("departments")
    assert "已删除" in operator.get(operator.post("halls/east/delete", {"sure": "yes"}).headers["location"])
    assert operator.directory["halls"] == []


def test_shipped_referral_stores_only_what_the_city_changes(operator: Operator) -> None:
    operator.save("referrals/tax", {"address": "解放路2号", "office": "市税务局"})
    own = {"code": "tax", "address": {"zh-Hans": "解放路2号"}, "office": {"zh-Hans": "市税务局"}}
    assert operator.directory["referrals"] == [own]
    assert "不能清空" in operator.save("referrals/tax", {"phone": ""}).text
    operator.post("referrals/tax/delete", {"sure": "yes"})
    assert operator.directory["referrals"] == []
    assert "12366" in operator.get("referrals")


def test_pages_are_read_only_while_a_places_file_wins(operator: Operator) -> None:
    operator.source = "file"
    for path in ("halls", "halls/east"):
        main = operator.get(path).partition("<main")[2]
        assert "onehall city import" in main
        assert "govuk-button" not in main


def test_others_are_refused(operator: Operator) -> None:
    assert operator.client.get("/operator/city/rooms").status_code == 404
    operator.rpc.answers["cases.get_city_source"] = NotPermitted("edit_city")
    assert operator.client.get("/operator/city/halls").status_code == 403
    assert operator.post("halls/east/close").status_code == 403


def test_a_line_is_checked_added_kept_by_the_halls_form_and_deleted() -> None:
    operator, path = Operator(), "halls/east/lines"
    typed = {
        "revision": "1",
        "edited": "",
        "letter": "a",
        "zh-Hans": "民政",
        "minutes": "１０",
        "places": "3",
        "bookable": "2",
    }
    for wrong in ({"bookable": "3"}, {"minutes": "x"}, {"letter": "甲"}, {"opening": "看情况"}, {"departments": "no"}):
        refused = operator.post(path, typed | wrong)
        assert (refused.status_code, 'value="民政"' in refused.text) == (422, True)
    assert operator.post(path, typed).status_code == 303
    assert operator.post(path, typed | {"revision": "2"}).status_code == 422
    assert operator.save("halls/east", {"phone": "0571-1234567"}).status_code == 303
    assert "A 民政：每人 10 分钟" in operator.get(path)
    # unsent text is restored by the letter, because the positions of the forms change
    assert f'data-typed="/operator/city/{path}/A"' in operator.get(path)
    operator.post(path, {"revision": "3", "edited": "A", "action": "delete"})
    assert "lines" not in operator.last("halls")


def test_the_services_of_a_line_are_chosen_by_name_and_stay_when_the_line_is_saved() -> None:
    operator, path = Operator(), "halls/east/lines"
    dogs = {"code": "dog-licence", "name": {"zh-Hans": "养犬登记"}, "region": "330102"}
    operator.rpc.answers["cases.list_items"] = {"items": [dogs]}
    operator.rpc.answers["cases.get_names"] = {"items": {"dog-licence": dogs["name"]}}
    typed = {
        "revision": "1",
        "edited": "",
        "letter": "a",
        "zh-Hans": "民政",
        "minutes": "10",
        "places": "3",
        "bookable": "2",
    }
    assert operator.post(path, typed | {"action": "services"}).headers["location"] == f"/operator/city/{path}/A"
    assert re.search(r'type="checkbox" value="dog-licence">\s*<label[^>]*>养犬登记', operator.get(f"{path}/A"))
    assert operator.post(f"{path}/A", {"revision": "1", "items": "dog-licence"}).status_code == 412
    assert operator.post(f"{path}/A", {"revision": "2", "items": "dog-licence"}).status_code == 303
    assert operator.last("halls")["lines"][0]["items"] == ["dog-licence"]
    assert '<input type="hidden" name="items" value="dog-licence">' in operator.get(path)
    assert operator.post(f"{path}/B", {"revision": "3"}).status_code == 404

    # the page has one call for names: for the chosen services, or for those that a search finds
    operator.rpc.answers["cases.list_items"] = {"items": []}
    named = len(operator.rpc.of("cases.get_names"))
    assert re.search(r'value="dog-licence" checked>\s*<label[^>]*>养犬登记', operator.get(f"{path}/A"))
    assert '<input type="hidden" name="items" value="dog-licence">' in operator.get(f"{path}/A?find=cats")
    assert len(operator.rpc.of("cases.get_names")) == named + 1


def test_closing_shows_what_depends_on_the_entry_and_saves_only_when_confirmed(operator: Operator) -> None:
    operator.directory["departments"].append({"code": "ageing", "name": {"zh-Hans": "老龄局"}})
    usage = {
        "kind": "departments",
        "code": "ageing",
        "name": {"zh-Hans": "老龄局"},
        "successor_name": {"zh-Hans": "民政局"},
        "services": 2,
        "cases": 1200,
        "staff": 3,
        "clients": None,
        "bookings": 0,
    }
    operator.rpc.answers["cases.change_directory"] = lambda *sent: operator._change(*sent) | {"usage": [usage]}
    asked = operator.post("departments/ageing/close", {"successor": "civil-affairs"}).text
    assert "已开通事项 2、在办件 1,200、工作人员 3。" in asked
    assert 'name="successor" value="civil-affairs"' in asked
    assert operator.revision == 1
    operator.post("departments/ageing/close", {"successor": "civil-affairs", "sure": "yes", "revision": "1"})
    assert "由民政局承接" in operator.get("departments")
    assert "/operator/clients?search=ageing" in operator.get("departments/ageing")
    operator.rpc.answers["cases.change_directory"] = lambda *sent: operator._change(*sent) | {"returning": [usage]}
    question = operator.post("departments/ageing/reopen").text
    assert "全部事项和在办件将从民政局划回，其中已开通的事项 2 个、在办件 1,200 件" in question
    assert operator.last("departments")["closed"]
    operator.post("departments/ageing/reopen", {"sure": "yes", "revision": "2"})
    assert "successor" not in operator.last("departments")
