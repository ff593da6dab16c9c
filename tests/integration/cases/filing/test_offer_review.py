"""A list pays nobody twice and nobody under another name, unless a person has decided so."""

import html
import re
import uuid
from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound
from services.cases import account_erasure
from services.cases.core.offers import store
from services.cases.core.parties.store import save_company
from services.cases.item_editing.offer_lists import check
from services.cases.item_editing.offer_lists.queries import PAGE_SIZE
from services.cases.rules.company import Company
from tests.support.cases.offers import (
    AMOUNT,
    AT_COUNTER,
    EDITOR,
    ITEM,
    OFFICER,
    OfferDriver,
    Person,
    open_pages,
    post_list,
)
from tests.support.factories.id_numbers import new_credit_code, new_id_number

GRANTED = {"amount": "600"}


@pytest.fixture(scope="module")
def city(cases_database):
    city = OfferDriver(cases_database)
    city.publish_subsidy(ITEM)
    return city


def review(city, offer_list):
    return city.call("get_offer_list_review", offer_list, actor=OFFICER)


def list_groups(city, offer_list):
    return {group["title"]: group["lines"] for group in review(city, offer_list)["earlier"]}


def approve(city, offer_list, *titles, seen=None):
    seen = seen or review(city, offer_list)
    groups = [group["tick"] for group in seen["earlier"] if group["title"] in titles]
    assert len(groups) == len(titles)
    city.call("approve_offer_list", offer_list, None, {"seen_at": seen["seen_at"], "groups": groups}, actor=OFFICER)


def list_warnings(city, case):
    """Approve the case unless something warns."""
    try:
        city.act(case["number"], "accept_and_approve", granted=GRANTED, confirmed=[])
    except InvalidInput as refusal:
        return [fault["value"] for fault in refusal.faults]
    return []


def grant_without_list(person):
    case = person.file()
    city = person.city
    city.act(case["number"], "accept_and_approve", granted=GRANTED, confirmed=list_warnings(city, case))
    return case


def require_referred(person, earlier):
    case = person.file()
    assert person.city.case_file(case)["referral_reasons"] == ["paid-before"]
    assert list_warnings(person.city, case) == [f"granted-before:{earlier['number']}"]


def test_earlier_grants_are_grouped_and_only_ticked_ones_are_paid_again(city):
    ann, bob, cai = (Person(city) for _ in range(3))
    by_officer = grant_without_list(ann)
    city.offer(bob, title="去年")
    bob.file()
    offer_list = city.upload(ann, bob, cai)
    assert list_groups(city, offer_list) == {None: [2], "去年": [3]}
    assert review(city, offer_list)["overlaps"] == []

    officer = open_pages(city, OFFICER)
    url = f"/department/offers/{offer_list}"
    page = html.unescape(officer.get(url).text)
    assert not re.search(r'name="tick"[^>]* checked', page)
    [tick] = re.findall(r'name="tick"[^>]* value="([^"]+)"[^>]*>\s*<label[^>]*>按名单“去年”', page)
    [seen_at] = re.findall(r'name="seen_at" value="([^"]+)"', page)
    assert officer.post(url, data={"tick": tick, "seen_at": seen_at}).status_code == 303
    assert "已认定为其他期次" in officer.get(url).text
    assert (review(city, offer_list)["ticked"], list_groups(city, offer_list)) == (["去年"], {None: [2]})

    require_referred(ann, by_officer)
    assert [bob.file()["decision"], cai.file()["decision"]] == ["approved", "approved"]


def test_a_ticked_grant_does_not_warn_the_officer_either(city):
    ann = Person(city)
    grant_without_list(ann)
    approve(city, city.upload(ann), None)
    ann.actor = replace(ann.actor, acr=2)
    assert list_warnings(city, ann.file()) == []


def test_a_corrected_list_does_not_pay_again_after_closing_the_account(city):
    ann = Person(city)
    bob = Person(city)
    first = city.offer(ann, bob)
    paid = ann.file()
    city.call("cancel_offer_list", first, actor=EDITOR)
    city.run(account_erasure.erase_account, ann.actor.subject)
    ann.actor = replace(ann.actor, subject=str(uuid.uuid4()), **AT_COUNTER)
    corrected = city.offer(ann, bob, is_matched=False)
    [group] = review(city, corrected)["earlier"]
    assert (group["is_cancelled"], group["lines"]) == (True, [2])
    require_referred(ann, paid)
    assert bob.file()["decision"] == "approved"


def test_a_company_is_not_paid_twice(city):
    company = Person(city).act_for(new_credit_code())
    city.offer(company, title="第一批")
    paid = company.file()
    assert list_groups(city, city.offer(company)) == {"第一批": [2]}
    require_referred(company, paid)


def test_a_tick_covers_no_grant_that_came_after_the_page_was_shown(city):
    ann, bob, cai = (Person(city) for _ in range(3))
    city.offer(ann, bob, cai, title="一月")
    ann.file()
    second = city.upload(ann, bob, cai)
    seen = review(city, second)
    before_approval = bob.file()
    approve(city, second, "一月", seen=seen)
    after_approval = cai.file()
    assert ann.file()["decision"] == "approved"
    require_referred(bob, before_approval)
    require_referred(cai, after_approval)


def test_a_tick_for_other_grants_than_were_shown_approves_nothing(city):
    ann = Person(city)
    bob = Person(city)
    grant_without_list(ann)
    offer_list = city.upload(ann, bob)
    seen = review(city, offer_list)
    grant_without_list(bob)
    city.call("check_offer_list", offer_list, actor=OFFICER)
    for seen_at in (review(city, offer_list)["seen_at"], "", "2020-01-01T00:00:00"):
        with pytest.raises(ActionNotAllowed, match="changed"):
            approve(city, offer_list, None, seen=seen | {"seen_at": seen_at})
    assert city.read(offer_list)["status"] == "in-review"


def test_a_view_decrypts_only_the_rows_of_its_page(city, monkeypatch):
    rows = [["陈大山", new_id_number(), 600] for _ in range(3 * PAGE_SIZE)]
    url = post_list(open_pages(city, EDITOR), rows).headers["Location"]
    offer_list = url.rpartition("/")[2]
    officer = open_pages(city, OFFICER)
    decrypt = store._decrypt
    decrypted = []

    def count_and_decrypt(ciphers, offer, content):
        decrypted.append(offer)
        return decrypt(ciphers, offer, content)

    def count_view(query=""):
        decrypted.clear()
        assert officer.get(url + query).status_code == 200
        return len(decrypted)

    monkeypatch.setattr(store, "_decrypt", count_and_decrypt)
    counts = [count_view(), count_view(f"?line={PAGE_SIZE}")]
    approve(city, offer_list)
    counts.append(count_view())
    city.call("cancel_offer_list", offer_list, actor=EDITOR)
    assert [*counts, count_view()] == [PAGE_SIZE + 1] * 4


def read_seen_at(page):
    [seen_at] = re.findall(r'name="seen_at" value="([^"]+)"', html.unescape(page.text))
    return {"seen_at": seen_at}


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_check_approves_nothing_if_a_new_one_finds_another_payment(city, is_replaced):
    ann = Person(city)
    offer_list = city.upload(ann)
    url = f"/department/offers/{offer_list}"
    officer = open_pages(city, OFFICER)
    old = officer.get(url)
    grant_without_list(ann)
    assert "上次核查" in old.text
    if is_replaced:
        city.call("check_offer_list", offer_list, actor=EDITOR)
    refused = officer.post(url, data=read_seen_at(old))
    assert (refused.status_code, city.read(offer_list)["status"]) == (409, "in-review")
    assert 'name="tick"' in refused.text
    assert officer.post(url, data=read_seen_at(refused)).status_code == 303


def test_further_payments_of_a_list_that_was_shown_stop_only_a_late_approval(city, monkeypatch):
    ann, bob = Person(city), Person(city)
    city.offer(ann, bob, title="一月")
    ann.file()
    offer_list = city.upload(ann, bob)
    seen = review(city, offer_list)
    bob.file()
    with monkeypatch.context() as late:
        late.setattr(check, "READING_TIME", timedelta(seconds=-1))
        with pytest.raises(ActionNotAllowed, match="changed"):
            approve(city, offer_list, seen=seen)
    approve(city, offer_list, seen=seen)


def test_a_list_is_not_approved_unaware_of_its_correction(city):
    ann = Person(city)
    wrong = city.upload(ann, title="有误")
    seen = review(city, wrong)
    corrected = city.upload(ann, title="更正")
    with pytest.raises(ActionNotAllowed, match="changed"):
        approve(city, wrong, seen=seen)
    assert review(city, wrong)["overlaps"] == [{"title": "更正", "lines": [2]}]
    assert review(city, corrected)["overlaps"] == [{"title": "有误", "lines": [2]}]
    city.call("cancel_offer_list", wrong, actor=EDITOR)
    assert review(city, corrected)["overlaps"] == []


def test_a_correction_is_noticed_although_another_list_has_its_title(city):
    ann = Person(city)
    city.offer(ann, title="高龄津贴")
    wrong = city.upload(ann, title="高龄津贴")
    seen = review(city, wrong)
    city.upload(ann, title="高龄津贴")
    with pytest.raises(ActionNotAllowed, match="changed"):
        approve(city, wrong, seen=seen)


def test_the_check_follows_its_button_and_a_cancelled_row(city):
    ann, bob = Person(city), Person(city)
    offer_list = city.upload(ann, bob)
    assert list_groups(city, offer_list) == {}
    grant_without_list(ann)
    grant_without_list(bob)
    assert open_pages(city, OFFICER).post(f"/department/offers/{offer_list}/check").status_code == 303
    assert list_groups(city, offer_list) == {None: [2, 3]}
    city.call("cancel_offer", offer_list, 2, actor=OFFICER)
    assert list_groups(city, offer_list) == {None: [3]}
    with pytest.raises(NotFound):
        city.call("check_offer_list", offer_list, actor=replace(OFFICER, department="police"))


def test_a_list_without_a_saved_check_is_checked_when_it_is_opened(city):
    ann = Person(city)
    offer_list = city.upload(ann)
    grant_without_list(ann)
    first = review(city, offer_list)
    assert [group["lines"] for group in first["earlier"]] == [[2]]
    assert review(city, offer_list) == first


def approve_as_0_6(city, person):
    offer_list = city.offer(person)
    city.sql("UPDATE offer_lists SET ticked = NULL WHERE id = :id RETURNING id", id=offer_list)
    return offer_list


def test_a_list_of_0_6_has_ticked_the_lists_of_its_time_that_are_not_cancelled(city):
    ann, bob, cai, dan = (Person(city) for _ in range(4))
    approve_as_0_6(city, ann)
    approve_as_0_6(city, ann)
    assert [ann.file()["decision"], ann.file()["decision"]] == ["approved", "approved"]

    cancelled = approve_as_0_6(city, bob)
    paid = bob.file()
    city.call("cancel_offer_list", cancelled, actor=EDITOR)
    approve_as_0_6(city, bob)
    require_referred(bob, paid)

    paid = grant_without_list(cai)
    approve_as_0_6(city, cai)
    require_referred(cai, paid)

    old = approve_as_0_6(city, dan)
    city.sql("UPDATE offer_lists SET last_day = last_day + 1 WHERE id = :id RETURNING id", id=old)
    city.offer(dan)
    require_referred(dan, dan.file())


def announce(company, *names):
    for version, name in enumerate(names, 1):
        copy = Company(company.actor.subject, company.row["number"], name, "路1号", False, version=version)
        company.city.run(save_company, copy)


def test_a_row_with_another_companys_name_is_shown_and_goes_to_an_officer(city):
    shop, renamed, unknown = (Person(city).act_for(new_credit_code()) for _ in range(3))
    announce(shop, "青山公司")
    announce(renamed, "广安(集团)公司", "青山公司")
    shop.row["name"] = unknown.row["name"] = "大型钢铁集团"
    renamed.row["name"] = "廣安【集團】 公司"
    offer_list = city.offer(shop, renamed, unknown)
    found = review(city, offer_list)
    assert found["names"] == {"differs": 1, "same": 1, "not-compared": 1}
    assert found["other_names"] == [{"line": 2, "listed": "大型钢铁集团", "known": "青山公司"}]
    officer = open_pages(city, OFFICER)
    assert "该信用代码属于青山公司" in officer.get(f"/department/offers/{offer_list}").text

    assert renamed.file()["decision"] == "approved"
    for company in (shop, unknown):
        case = company.file()
        assert city.case_file(case)["referral_reasons"] == ["offer-name"]
        assert list_warnings(city, case) == ["listed-name"]
    row = city.case_file(case)["list_offer"]
    assert (row["name"], row["name_comparison"], row["known_name"]) == ("大型钢铁集团", "differs", "青山公司")
    assert row["granted"] == {}


def test_a_persons_other_name_is_marked_but_not_revealed_in_the_review(city):
    ann, bob, cai = (Person(city) for _ in range(3))
    accounts = {ann.row["number"]: None, bob.row["number"]: bob.actor.subject}
    rows = [["周桂兰", ann.row["number"], 600], ["陳大山", bob.row["number"], 600], ["陈大山", cai.row["number"], 600]]
    offer_list = post_list(open_pages(city, EDITOR, accounts), rows).headers["Location"].rpartition("/")[2]
    found = review(city, offer_list)
    assert found["names"] == {"differs": 1, "same": 1, "not-compared": 1}
    assert found["other_names"] == [{"line": 2, "listed": "周桂兰", "known": None}]
    approve(city, offer_list)
    assert bob.file()["decision"] == "approved"

    # typing the list's name does not help
    ann.form["full_name"] = "周桂兰"
    case = ann.file()
    assert "listed-name" in list_warnings(city, case)
    assert city.case_file(case)["list_offer"]["known_name"] == "陈大山"
    cai.account |= {"documents": [], "verification": None}
    assert city.case_file(cai.file())["list_offer"]["name_comparison"] == "not-compared"


def test_a_row_entitles_nobody_whom_a_correction_names_instead(city):
    ann, namesake = Person(city), Person(city)
    offer_list = city.offer(ann)
    case = namesake.call("submit_application", ITEM, ann.form, account=namesake.account)
    city.act(case["number"], "request_correction", missing=[{"field": "id_number"}])
    city.act(case["number"], "correct", namesake.actor, form=namesake.form, account=namesake.account)
    assert list_warnings(city, case) == ["not-listed"]
    city.act(case["number"], "accept_and_approve", granted=GRANTED, confirmed=["not-listed"])
    assert city.read(offer_list)["counts"] == {"open": 1}
    assert ann.file()["decision"] == "approved"


def test_the_link_to_older_lists_leads_to_them(city):
    ann = Person(city)
    oldest = city.offer(ann)
    for _ in range(50):
        city.upload(ann)
    officer = open_pages(city, OFFICER)
    first = officer.get("/department/offers").text
    [link] = re.findall(r'href="(/department/offers\?[^"]+=2)"', first)
    assert oldest not in first
    assert oldest in officer.get(link).text


def publish(city, code, result=None, **more):
    """Return a driver that knows the new version."""
    source = {"code": code, "name": f"补贴{code}", "department": "civil-affairs", "region": "511602"}
    source |= {"kind": "benefit", "promised_days": 5, "statutory_days": 20, "automatic": {"listed": True}}
    source["asks"] = {"收款": {"card": "银行卡号", "area": {"title": "面积", "kind": "number", "optional": True}}}
    city.publish(source | {"result": {"name": "核定书", "asks": {"amount": AMOUNT}} | (result or {})} | more)
    return OfferDriver(city.database)


def test_no_amount_is_paid_that_is_computed_from_a_typed_answer(city):
    asks = {"amount": AMOUNT, "total": {"title": "合计", "kind": "amount", "product": ["amount", "area"]}}
    city = publish(city, "by-area", {"asks": asks})
    ann = Person(city)
    offer_list = city.offer(ann, item="by-area")
    ann.form["area"] = 90
    assert city.case_file(ann.file(ann.begin("by-area")))["referral_reasons"] == ["typed-amount"]
    assert review(city, offer_list)["obstacle"] == "not-automatic"


def test_an_amount_that_is_computed_from_the_list_alone_is_paid(city):
    asks = {"amount": AMOUNT, "total": {"title": "合计", "kind": "amount", "product": ["amount", 12]}}
    city = publish(city, "by-month", {"asks": asks})
    ann = Person(city)
    assert review(city, city.offer(ann, item="by-month"))["obstacle"] is None
    assert ann.file(ann.begin("by-month"))["decision"] == "approved"


def test_a_list_outlasts_the_answer_that_its_service_pays(city):
    ann = Person(publish(city, "unsaid"))
    ann.city.offer(ann, item="unsaid")
    ann.city = publish(city, "unsaid", {"effect": "pays"})
    assert ann.file(ann.begin("unsaid"))["decision"] == "approved"


def test_a_list_whose_words_have_changed_says_so_and_is_not_approved(city):
    city = publish(city, "reworded")
    running = city.offer(Person(city), item="reworded")
    waiting = city.upload(Person(city), item="reworded")
    city = publish(city, "reworded", {"name": "每月核定书"})
    with pytest.raises(ActionNotAllowed, match="outdated"):
        approve(city, waiting)
    assert "名单上传后" in open_pages(city, OFFICER).get(f"/department/offers/{running}").text


def test_the_review_names_the_rows_that_no_tick_keeps_from_an_officer(city):
    ann, bob = Person(city), Person(city)
    city.act(ann.file()["number"], "not_accept")
    offer_list = city.offer(bob, ann)
    assert "无论是否勾选" in open_pages(city, OFFICER).get(f"/department/offers/{offer_list}").text
    assert review(city, offer_list)["referred_lines"] == [3]
    assert city.case_file(ann.file())["referral_reasons"] == ["refused-before"]


def test_a_confirmation_does_not_overtake_a_case_that_can_be_paid_without_a_warning(city):
    ann = Person(city)
    city.offer(ann)
    city.offer(ann)
    ann.call("submit_from_draft", ann.begin(), options={"wants_officer": True}, account=ann.account)
    assert city.case_file(ann.file())["referral_reasons"] == ["open-case"]


def test_the_reason_does_not_say_what_became_of_another_offices_case(city):
    publish(city, "east", name="补贴west", region="511603", department="agriculture")
    city = publish(city, "west")
    ann = Person(city)
    theirs = ann.file(ann.begin("east"))
    city.act(theirs["number"], "not_accept", replace(OFFICER, subject="nora", department="agriculture"))
    city.offer(ann, item="west")
    assert city.case_file(ann.file(ann.begin("west")))["referral_reasons"] == ["other-office"]
