"""Rows on the pages of every channel, without scripts."""

from __future__ import annotations

import html
import io
import re
from typing import Any

import pytest
import xlsxwriter

from chassis.util import clock
from gateway.i18n import CATALOGUES
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.filing.drafts import domain
from services.cases.filing.drafts.changes import split
from services.cases.rules import validation
from tests.support.cases.company_item import HOLDER_NUMBERS, company_answers, company_item, field
from tests.support.factories.marked_sheets import MarkedSheet, as_xlsx
from tests.support.gateway import counter, kiosk
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, Filled
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.fakes import CASE, FILE, GatewayClient
from tests.support.gateway.sessions import signed_in

translate = CATALOGUES["en"]
ITEM = company_item(documents=[])
DRAFT, CORRECT = f"/drafts/{KEY}", f"/cases/{kiosk.NUMBER}/correct"
HOLDERS = company_answers()["holders"]
THIRD = {"name": "赵敏", "type": "person", "number": "110101199003070011", "capital": "60"}


class MergedDraft(FakeDraft):
    """A draft that merges changes by the rules of `cases`."""

    reports_changes = False

    def __init__(self, item: dict[str, Any] = ITEM, **changes: Any) -> None:
        super().__init__(item)
        self.stored = domain.begun(KEY, "sub-1", "company", 1, channel="web", at=clock.now())
        self.change(company_answers(**changes))

    def change(self, changes: dict[str, Any]) -> None:
        self.save(KEY, "company", changes, self.stored.revision)

    def save(self, _: str, __: str, changes: dict[str, Any], *more: Any) -> dict[str, Any]:
        values = split(changes, validation.validator(self.item["form"]), self.stored, more[0], None)
        merge = domain.merge(self.stored, values, more[0], channel="web", at=clock.now())
        self.stored, self.form, self.draft["revision"] = merge.draft, merge.draft.form, merge.draft.revision
        conflicts = [
            {"field": c.field, "stands": c.stands, "refused": c.refused, "channel": c.channel} for c in merge.conflicts
        ]
        changed = {key: entry.value for key, entry in self.stored.entries.items() if entry.revision > more[0]}
        changed = {key: value for key, value in changed.items() if self.reports_changes and not domain.is_order(key)}
        return self.draft | {"form": self.form, "conflicts": conflicts, "changed": changed}


class Tab:
    """The open page of a browser without scripts."""

    def __init__(self, client: GatewayClient, url: str) -> None:
        self.client, self.page = client, client.get(url, headers=EN, follow_redirects=True)

    def find(self, pattern: str) -> Any:
        return re.findall(pattern, html.unescape(self.page.text))[0]

    def send(self, typed: dict[str, Any] | None = None, to: str = "", *, follow: bool = True) -> None:
        form, action = self.find('<form[^>]* id="(application|correction|question)"[^>]* action="([^"]+)"')
        data = Filled(self.page.text, form).fields | (typed or {})
        self.page = self.client.post(to or action, data=data, headers=EN, follow_redirects=follow)

    def add(self, to: str = "") -> str:
        row: str = self.find('name="_add_row" value="([^"]+)"')
        self.send({"_add_row": row}, to)
        return row

    def add_third(self) -> dict[str, str]:
        row = self.add()
        self.send({f"{row}-{name}": THIRD[name] for name in ("name", "type", "capital")})
        assert translate("form.more-questions") in self.page.text
        self.send({f"{row}-number": THIRD["number"]})
        return THIRD | {"id": row.partition("-")[2]}

    def add_third_at_kiosk(self, to: str = "") -> dict[str, str]:
        row = self.add(to)
        for name, value in THIRD.items():
            assert f'name="{row}-{name}"' in self.page.text
            self.send({f"{row}-{name}": value})
        return THIRD | {"id": row.partition("-")[2]}


@pytest.mark.parametrize("url", [f"{DRAFT}/questions/2", f"{DRAFT}/check", f"/app{DRAFT}/questions/all", counter.FORM])
def test_rows_are_added_changed_and_removed_from_each_list(url: str) -> None:
    draft = MergedDraft()
    _, client = counter.serving(**draft.answers) if url == counter.FORM else signed_in(draft.answers)
    if url.startswith("/app"):
        _, client = at(
            "onehall_app", draft.answers | {"identity.get_web_session": session_of("app") | {"client": "app-pages"}}
        )
    tab = Tab(client, url)
    third = tab.add_third()
    assert tab.page.url.path == url
    tab.send({"_open_row": "holders-p1"})
    tab.send({"holders-p1-capital": "1,000.50"})
    tab.send({"_remove_row": "holders-k3"})
    assert tab.page.url.path == url
    assert draft.form == company_answers(holders=[HOLDERS[1] | {"capital": "1000.5"}, third])


def test_double_press_adds_one_row_and_going_back_leaves_no_empty_one() -> None:
    draft = MergedDraft()
    tab = Tab(signed_in(draft.answers)[1], f"{DRAFT}/questions/2")
    listed = tab.page
    tab.add()
    tab.page = listed
    tab.add()
    assert len(draft.form["holders"]) == 3
    tab.send({"back": "1"})
    assert draft.form["holders"] == HOLDERS


def test_a_row_left_empty_by_the_back_button_is_used_again_and_shown_afterwards() -> None:
    client = signed_in(MergedDraft().answers)[1]
    row = Tab(client, f"{DRAFT}/questions/2").add()
    tab = Tab(client, f"{DRAFT}/questions/2")
    assert f"holders-{tab.add_third()['id']}" == row == tab.page.url.fragment


def test_error_on_the_review_page_leads_to_its_row() -> None:
    _, client = signed_in(MergedDraft(holders=[HOLDERS[0], HOLDERS[1] | {"capital": "0"}]).answers)
    row = Tab(client, Tab(client, f"{DRAFT}/check").find('<a href="([^"]+)">Shareholder 2: Capital'))
    assert 'id="holders-p1-capital-fault"' in row.page.text


def test_stale_page_says_that_its_row_is_gone_and_shows_what_was_typed() -> None:
    draft = MergedDraft()
    tab = Tab(signed_in(draft.answers)[1], f"{DRAFT}/questions/holders-k3")
    draft.change({"holders-k3": None})
    typed = {"holders-k3-name": "赵敏"}
    autosave = Filled(tab.page.text).fields | typed | {"changed": list(typed)}
    refused = tab.client.post(DRAFT, data=autosave, headers=EN | {"Accept": "application/json"})
    assert refused.json()["said"] == translate("rows.gone")
    tab.send(typed)
    assert (tab.page.status_code, "赵敏" in tab.page.text, draft.form["holders"]) == (409, True, HOLDERS[1:])


@pytest.mark.parametrize("path", ["questions/2", "check"])
def test_row_that_was_changed_elsewhere_is_shown_before_it_is_removed(path: str) -> None:
    draft = MergedDraft()
    tab = Tab(signed_in(draft.answers)[1], f"{DRAFT}/{path}")
    draft.change({"holders-k3-name": "赵敏"})
    tab.send({"_remove_row": "holders-k3"})
    assert translate("rows.changed") in tab.page.text
    assert "赵敏" in tab.page.text
    tab.send({"_remove_row": "holders-k3"})
    assert draft.form["holders"] == HOLDERS[1:]


@pytest.mark.slow
def test_full_list_states_its_limit_and_can_be_posted() -> None:
    draft = MergedDraft(holders=[THIRD | {"id": f"r{n}", "name": "同上"} for n in range(50)])
    tab = Tab(signed_in(draft.answers)[1], f"{DRAFT}/questions/2")
    assert translate("rows.full", number=50) in tab.page.text
    assert "_add_row" not in tab.page.text
    tab.send()
    assert tab.page.url.path == f"{DRAFT}/check"


def test_counter_files_the_rows_of_the_draft_even_if_pressed_twice() -> None:
    draft = MergedDraft()
    rpc, client = counter.serving(**draft.answers)
    posted = Filled(client.get(counter.FORM).text).fields | {"wish": "submit"}
    for _press in range(2):
        assert client.post(counter.FORM, data=posted).headers["location"].endswith("/receipt")
        rpc.answers |= dict.fromkeys(("cases.get_draft", "cases.save_draft"), NotFound("draft", KEY))
    assert (len(rpc.of("cases.submit_from_draft")), draft.form["holders"]) == (2, HOLDERS)


def test_kiosk_asks_cell_by_cell_and_masks_the_list() -> None:
    draft = MergedDraft(holders=None)
    tab = Tab(kiosk.signed_in(**draft.answers)[1], f"/kiosk{DRAFT}")
    third = tab.add_third_at_kiosk()
    assert "Shareholder 1" in tab.page.text
    assert THIRD["number"] not in tab.page.text
    tab.send({"_change": f"holders-{third['id']}-capital"})
    assert 'data-key="."' in tab.page.text
    assert "10,000 yuan" in tab.page.text
    tab.send({f"holders-{third['id']}-capital": "0.5"})
    tab.send()
    assert (tab.page.url.path, draft.form["holders"]) == (f"/kiosk{DRAFT}/check", [third | {"capital": "0.5"}])
    assert THIRD["number"] not in tab.page.text


def test_kiosk_takes_several_choices_hours_and_a_long_list() -> None:
    item = company_item(documents=[])
    item["form"]["properties"]["company"] = field("地区", "Region", list="regions")
    item["form"]["required"].append("open_to")
    draft = MergedDraft(item, company=None, scope=None, open_to=None)
    tab = Tab(kiosk.signed_in(**draft.answers)[1], f"/kiosk{DRAFT}")
    tab.send({"company": "广安"})
    tab.send({"company": tab.find('form="proposals" name="company" value="([^"]+前锋区)"')})
    tab.send({"scope": ["food", "retail"]})
    tab.send({"open_to": "2027-01-04 18:00"})
    assert tab.page.status_code == 422
    tab.send({"open_to": "2027-01-05 18:00"})
    assert draft.form == company_answers(company="四川省广安市前锋区")


def correcting(response: Any = CASE) -> dict[str, Any]:
    case = {**CASE, **kiosk.OWN, "form": company_answers(), "status": "correction_requested"}
    return {
        "cases.get_case_file": {**FILE, "item": ITEM, "case": case, "actions": ["correct"]},
        "cases.act_on_case": response,
    }


@pytest.mark.parametrize("base", ["", "/kiosk"])
def test_correction_changes_a_cell_adds_and_removes_rows_and_is_sent_once(base: str) -> None:
    rpc, client = kiosk.signed_in(**correcting()) if base else signed_in(correcting())
    tab, to = Tab(client, base + CORRECT), base and f"{base}{CORRECT}/questions"
    assert (HOLDER_NUMBERS[0] in tab.page.text) == (not base)
    tab.send({"area": "80"} | ({"_change": "holders-p1-capital"} if base else {"_open_row": "holders-p1"}), to)
    tab.send({"holders-p1-capital": "40"})
    third = tab.add_third_at_kiosk(to) if base else tab.add_third()
    tab.send({"_remove_row": "holders-k3"}, to)
    tab.send(follow=False)
    rows = [HOLDERS[1] | {"capital": "40", "share": "40"}, third | {"share": "60"}]
    assert [call[3] for call in rpc.of("cases.act_on_case")] == [company_answers(area="80", holders=rows, total="100")]


def test_correction_keeps_untouched_rows_and_shows_an_error_at_its_row() -> None:
    error = InvalidInput([{"pointer": "/form/holders/1/capital", "rule": "minimum", "value": "20"}])
    rpc, client = signed_in(correcting(error))
    tab = Tab(client, CORRECT)
    tab.send({"_row_changes": "holders-gone-name=x&area=1&holders=&%ff"})
    assert [row["id"] for row in rpc.of("cases.act_on_case")[0][3]["holders"]] == ["k3", "p1"]
    assert tab.find('id="holders-p1-capital" name="_open_row" value="([^"]+)"') == "holders-p1"


def test_correction_of_a_long_form_leads_to_the_requested_cell_and_keeps_the_rest() -> None:
    answers = correcting()
    file = answers["cases.get_case_file"]
    file["case"] |= {"answer_by": "2027-01-11", "form": company_answers(holders=[*HOLDERS, THIRD | {"id": "n"}])}
    details = {"missing": [{"field": "holders-p1-capital"}], "labels": {"holders-p1-capital": {"en": "Capital"}}}
    file["history"] = [{"event": "case.correction-requested", "details": details, "note": None, "sequence": 2}]
    rpc, client = signed_in(answers)
    tab = Tab(client, CORRECT)
    unfolded, folded = tab.page.text.split(translate("correct.other-answers"))
    assert unfolded.count('href="#holders-p1"') == unfolded.count(translate("correct.requested")) == 1
    assert 'name="area"' in folded
    tab.send(follow=False)
    assert rpc.of("cases.act_on_case")[0][3]["area"] == company_answers()["area"]


def test_correction_keeps_changed_rows_in_another_language() -> None:
    tab = Tab(signed_in(correcting())[1], CORRECT)
    tab.add_third()
    tab.send({"_sent_to": CORRECT}, f"{CORRECT}?unsent=back&lang=zh-Hans")
    assert "股东 3" in tab.page.text


def test_correction_that_is_no_longer_awaited_shows_the_typed_cells() -> None:
    answers = correcting()
    tab = Tab(signed_in(answers)[1], CORRECT)
    tab.send({"_open_row": "holders-p1"})
    answers["cases.get_case_file"]["actions"] = []
    tab.send({"holders-p1-name": "赵敏"})
    assert (tab.page.status_code, "赵敏" in tab.page.text) == (409, True)


def test_limit_of_a_share_does_not_hold_up_the_first_row() -> None:
    item = company_item(documents=[])
    item["form"]["properties"]["holders"]["items"]["properties"]["share"]["x-maximum"] = "50"
    tab = Tab(signed_in(MergedDraft(item, holders=None).answers)[1], f"{DRAFT}/questions/2")
    tab.add_third()
    tab.send()
    assert (tab.page.url.path, tab.page.status_code) == (f"{DRAFT}/questions/2", 422)


def test_offline_form_leaves_rows_for_later() -> None:
    page = at(None, {"cases.get_item": ITEM})[1].get("/app/offline/items/company", headers=EN).text
    assert translate("rows.offline") in page
    assert "_add_row" not in page


def test_save_and_add_another_leads_from_a_valid_row_to_one_new_row() -> None:
    draft = MergedDraft()
    tab = Tab(signed_in(draft.answers)[1], f"{DRAFT}/questions/holders-p1?from=check")
    row = tab.find('name="_next_row" value="([^"]+)"')
    tab.send({"holders-p1-capital": "many", "_next_row": row})
    assert (tab.page.status_code, len(draft.form["holders"])) == (422, 2)
    wrong = tab.page
    for _ in range(2):
        tab.page = wrong
        tab.send({"holders-p1-capital": "5", "_next_row": row})
    assert str(tab.page.url).endswith(f"/questions/{row}?from=check")
    assert [holder.get("capital") for holder in draft.form["holders"]] == ["30", "5", None]


def with_one_column() -> MergedDraft:
    item = company_item(documents=[])
    properties = item["form"]["properties"]
    row = properties["holders"]["items"]
    row["properties"] = {name: row["properties"][name] for name in ("id", "name") if name in row["properties"]}
    properties["holders"]["items"] = {"type": "object", "properties": row["properties"], "required": ["name"]}
    properties["total"] = field("合计", "Total")
    return MergedDraft(item, holders=None)


def open_one_column(draft: MergedDraft, url: str) -> Tab:
    if url == counter.FORM:
        return Tab(counter.serving(**draft.answers)[1], url)
    if url.startswith("/kiosk"):
        return Tab(kiosk.signed_in(**draft.answers)[1], url)
    return Tab(signed_in(draft.answers)[1], url)


def names_in(draft: MergedDraft) -> list[str | None]:
    return [row.get("name") for row in draft.form["holders"]]


CELL = 'name="(holders-[a-z0-9]+-name)"'
IN_PLACE = [f"{DRAFT}/questions/2", counter.FORM, f"/kiosk{DRAFT}"]


@pytest.mark.parametrize("url", IN_PLACE)
def test_first_row_of_one_column_takes_no_press_of_its_own(url: str) -> None:
    draft = with_one_column()
    tab = open_one_column(draft, url)
    tab.send({tab.find(CELL): "赵敏"})
    assert names_in(draft) == ["赵敏"]
    assert tab.page.url.path.endswith("/form" if url == counter.FORM else "/check")
    assert "赵敏" in tab.page.text or url.startswith("/kiosk")


@pytest.mark.parametrize("url", IN_PLACE)
def test_first_row_that_was_left_empty_is_asked_for_again_in_place(url: str) -> None:
    draft = with_one_column()
    tab = open_one_column(draft, url)
    tab.send()
    tab.send({tab.find(CELL): "赵敏"})
    assert names_in(draft) == ["赵敏"]


@pytest.mark.parametrize("url", IN_PLACE)
@pytest.mark.parametrize(("first", "names"), [("赵敏", ["赵敏", "钱进"]), ("", ["钱进"])])
def test_adding_another_row_keeps_the_first_unless_it_is_empty(url: str, first: str, names: list[str]) -> None:
    draft = with_one_column()
    tab = open_one_column(draft, url)
    tab.send({tab.find(CELL): first, "_add_row": tab.find('name="_add_row" value="([^"]+)"')})
    tab.send({tab.find(CELL): "钱进"})
    assert names_in(draft) == names


def test_counter_files_a_first_row_with_one_press() -> None:
    draft = with_one_column()
    draft.reports_changes = True
    tab = open_one_column(draft, counter.FORM)
    tab.send({tab.find(CELL): "赵敏", "wish": "submit"}, follow=False)
    assert tab.page.headers["location"].endswith("/receipt")
    assert names_in(draft) == ["赵敏"]


def open_import(draft: MergedDraft) -> Tab:
    tab = Tab(signed_in(draft.answers)[1], f"{DRAFT}/questions/2")
    tab.send({"_import_rows": tab.find('name="_import_rows" value="([^"]+)"')})
    return tab


def test_pasted_rows_are_added_once_and_an_error_stands_at_its_cell() -> None:
    draft = MergedDraft()
    tab = open_import(draft)
    empty = tab.page
    for _ in range(2):
        tab.page = empty
        tab.send({"pasted": f"赵敏\t自然人\t{THIRD['number']}\t\t60\r\n\t自然人\t110\t\t1,000\r\n"})
    _, _, third, fourth = draft.form["holders"]
    assert third == THIRD | {"id": third["id"]}
    assert fourth["capital"] == "1000"
    assert f'id="holders-{fourth["id"]}-number"' in tab.page.text
    assert f'id="holders-{fourth["id"]}-name"' in tab.page.text
    assert f'id="holders-{third["id"]}-number"' not in tab.page.text


def test_a_workbook_replaces_the_rows_by_its_headings() -> None:
    content = io.BytesIO()
    with xlsxwriter.Workbook(content) as workbook:
        workbook.add_worksheet().write_row(0, 0, ["填写说明"])
        sheet = workbook.add_worksheet()
        headings = ["序号", "出资额（万元）", "*名称", "Type", "身份证号码"]
        for index, line in enumerate(
            [["股东名册"], headings, [1, 60, "赵敏", "自然人", THIRD["number"]], [2], ["合计", 60]]
        ):
            sheet.write_row(index, 0, line)
    draft = MergedDraft()
    tab = open_import(draft)
    fields = Filled(tab.page.text, "application").fields | {"_replace": "1"}
    tab.client.post(str(tab.page.url), data=fields, files={"file": ("股东.xlsx", content.getvalue())}, headers=EN)
    (holder,) = draft.form["holders"]
    assert holder == THIRD | {"id": holder["id"]}


def test_nothing_is_taken_from_a_workbook_until_its_doubts_are_decided() -> None:
    rows = [["股东", "名称", "投入金额（元）"], ["A", "赵敏", 600_000], ["B", "钱进", 100_000]]
    draft = MergedDraft()
    tab = open_import(draft)
    fields = Filled(tab.page.text, "application").fields | {"_replace": "1"}
    file = ("股东.xlsx", as_xlsx(MarkedSheet(rows, hidden={3})))
    tab.page = tab.client.post(str(tab.page.url), data=fields, files={"file": file}, headers=EN)
    others = dict.fromkeys(re.findall(r'name="(choice\.0\.column\.\w+)"', tab.page.text), "none")
    tab.send(others | {"choice.0.column.capital": "C"})
    assert draft.form["holders"] == HOLDERS
    tab.send({"choice.0.hidden": "leave-out"})
    assert [(holder["name"], holder["capital"]) for holder in draft.form["holders"]] == [("赵敏", "60")]


def test_pasted_rows_with_lost_digits_are_named_and_can_be_pasted_again() -> None:
    draft = MergedDraft()
    tab = open_import(draft)
    tab.send({"pasted": "赵敏\t自然人\t1.10101E+17"})
    assert (tab.page.status_code, draft.form["holders"]) == (422, HOLDERS)
    assert translate("sheet-review.correct") in tab.page.text
    tab.send({"pasted": f"赵敏\t自然人\t{THIRD['number']}"})
    assert draft.form["holders"][2]["number"] == THIRD["number"]


def test_amounts_in_another_unit_are_shown_before_they_are_converted() -> None:
    draft = MergedDraft()
    tab = open_import(draft)
    tab.send({"pasted": "名称\t出资额（元）\n赵敏, 女\t600,000"})
    assert ("出资额（元）" in tab.page.text, draft.form["holders"]) == (True, HOLDERS)
    tab.send()
    assert (draft.form["holders"][2]["name"], draft.form["holders"][2]["capital"]) == ("赵敏, 女", "60")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pasted", "error"),
    [
        ("", "Either paste"),
        ("1\t2\t3\t4\t5\t6", "more columns"),
        pytest.param("赵敏\n" * 300, "302 entries", id="too many"),
    ],
)
def test_a_table_that_does_not_fit_changes_nothing_and_stays_on_the_page(pasted: str, error: str) -> None:
    draft = MergedDraft()
    tab = open_import(draft)
    tab.send({"pasted": pasted})
    assert error in tab.page.text
    assert pasted in tab.page.text
    assert draft.form["holders"] == HOLDERS
