"""Every event for which there is a message has a text in all three languages."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date
from typing import Any

import pytest

from chassis.domain.city_replica import COPY
from chassis.domain.places import Places
from gateway.i18n import CATALOGUES
from onehall.contracts import security
from services.notify.account_rendering import render_code, render_invitation, render_security, render_security_mail
from services.notify.bulletins.item_change_rendering import texts_of_change
from services.notify.domain import Form
from services.notify.escalation_rendering import render_work
from services.notify.kinds import table as kinds
from services.notify.kinds.table import KINDS
from services.notify.rendering import (
    LOCALES,
    Appointment,
    CaseState,
    Topic,
    events,
    known_locale,
    mail_words,
    name_of,
    render,
    render_as,
    render_mail,
    shipped,
)

BASE_URL = "https://hall.example"
NAMES = {"zh-Hans": "老年人优待证", "zh-Hant": "敬老優待證", "en": "Elderly concession card"}
MAILED = (
    *kinds.OF_CASES,
    *kinds.OF_APPOINTMENTS,
    *kinds.OF_OUTCOMES,
    *kinds.OF_EXTENSIONS,
    *kinds.OF_REVOCATIONS,
    *kinds.REMINDERS,
)
ESCALATED = "case.escalated"
TO_OPERATORS = ("case.escalated-further", "case.escalated-unattended")
GIVEN = (
    *("work.given", "work.given-department", "work.basis-lost", "work.basis-lost-department"),
    *("work.opinion-wanted", "work.opinion-wanted-department", "work.opinion-given", "work.opinion-missed"),
    *("work.appointment-off", "work.appointment-off-department"),
    *("work.call-wanted", "work.call-wanted-department", "work.renewal-due", "work.renewal-due-department"),
    *("work.payment-unconfirmed", "work.proposal-returned", "work.proposal-void", "work.confirmation-wanted"),
    *("work.proposal-returned-department", "work.proposal-void-department"),
)
NO_LONGER_ASKED = ("work.opinion-ended", "work.opinion-ended-department")
OF_MESSAGES = tuple(event for event in KINDS if event.startswith("message."))
RATED = ("rectification.answered", "rectification.settled", "rectification.closed")


@pytest.mark.parametrize("locale", LOCALES)
def test_who_gets_many_cases_reads_how_many_and_is_led_to_the_worklist(locale: str) -> None:
    topic = Topic("work.shared", "30", None)
    assert "30" in render(topic, locale, {}, BASE_URL).subject
    assert topic.link(BASE_URL) == f"{BASE_URL}/work?shown=mine"


@pytest.mark.parametrize("event", NO_LONGER_ASKED)
def test_who_is_no_longer_asked_is_not_led_to_a_case_that_is_hidden(event: str) -> None:
    assert topic(event).link(BASE_URL) == f"{BASE_URL}/work?shown=opinions"


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize(
    ("event", "fact"),
    [("accepted", "later_step"), *((each, "step") for each in ("accepted", "corrected", "supplied", "reopened"))],
)
def test_mail_to_an_applicant_with_a_step_names_the_step(event: str, fact: str, locale: str) -> None:
    case_status = replace(CaseState("accepted", due_on=date(2026, 12, 30)), **{fact: {locale: "Pay the fee"}})
    body = render(replace(topic(f"case.{event}"), case_state=case_status), locale, NAMES, BASE_URL).body
    assert "Pay the fee" in body
    assert not re.search("do anything|不用再?做", body)


def topic(event: str) -> Topic:
    return Topic(event, "330100-2026-000017", "elderly-card", "civil-affairs")


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("event", [*MAILED, ESCALATED, *GIVEN])
def test_a_mail_names_the_item_the_case_and_its_page(event: str, locale: str) -> None:
    text = render_mail(topic(event), locale, NAMES, BASE_URL, "Wang")
    assert "330100-2026-000017" in text.body
    assert ("330100-2026-000017" in text.subject) == (event in kinds.TO_STAFF), (
        "subjects for citizens have the item's name instead of the number"
    )
    assert NAMES[locale] in text.subject
    assert "\n" not in text.subject
    assert "\nhttps://hall.example/cases/330100-2026-000017\n" in text.body
    assert "Wang" in text.body.splitlines()[0]
    assert "{" not in text.subject + text.body


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize(
    "event", ["case.submitted", "case.corrected", "case.supplied", "case.withdrawn", "case.rated-by-phone"]
)
def test_whoever_has_acted_for_the_applicant_is_named_after_the_first_paragraph(event: str, locale: str) -> None:
    helped = replace(topic(event), case_state=CaseState("submitted", helpers={event: "陈晓明\n"}))
    own = {"subject": "x", "body": "A text that operators have written\n\nAnd what follows"}
    first, named, last = render(helped, locale, NAMES, BASE_URL, own).body.split("\n\n")
    assert "陈晓明" in named
    assert f"{first}\n\n{last}" == own["body"]
    others = replace(topic(event), case_state=CaseState("submitted", helpers={"case.accepted": "陈晓明"}))
    assert render(others, locale, NAMES, BASE_URL, own).body == own["body"]


@pytest.mark.parametrize(("locale", "tomorrow"), [("zh-Hans", "明天"), ("zh-Hant", "明天"), ("en", "tomorrow")])
def test_a_reminder_that_is_read_a_day_later_is_still_right(locale: str, tomorrow: str) -> None:
    """People open their inbox on the day of the appointment, too."""
    near = replace(topic("reminder.appointment"), case_state=CaseState("suspended", answer_by=date(2026, 3, 11)))
    subject = render(near, locale, NAMES, BASE_URL).subject
    assert tomorrow not in subject
    assert "11" in subject


@pytest.mark.parametrize("locale", LOCALES)
def test_a_mail_leads_to_the_progress_without_signing_in(locale: str) -> None:
    """Browsers do not send the part after the # to a server, so no log contains the code."""
    case_status = CaseState("accepted", progress_link="secret")

    def mail(event: str) -> str:
        return render_mail(replace(topic(event), case_state=case_status), locale, NAMES, BASE_URL, "Wang").body

    assert f"{BASE_URL}/progress#secret\n" in mail("case.accepted")
    assert "secret" not in mail("work.given"), "staff sign in to read the progress"
    on_paper = render_as(
        Form.PAPER, replace(topic("case.accepted"), case_state=case_status), locale, NAMES, BASE_URL, ""
    )
    assert "secret" not in on_paper.body


@pytest.mark.parametrize("event", KINDS)
def test_every_event_is_translated_into_each_language(event: str) -> None:
    texts = [render(topic(event), locale, {}, BASE_URL) for locale in LOCALES]
    assert len({text.subject for text in texts}) == len({text.body for text in texts}) == len(LOCALES)


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("event", TO_OPERATORS)
def test_mail_to_operators_names_the_department_and_links_to_staff(event: str, locale: str) -> None:
    text = render_mail(topic(event), locale, NAMES, BASE_URL, "Wang")
    assert "330100-2026-000017" in text.subject
    assert "civil-affairs" in text.body
    assert "\nhttps://hall.example/operator/staff\n" in text.body


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("event", kinds.OF_DRAFTS)
def test_a_mail_about_a_draft_leads_to_where_drafts_are(event: str, locale: str) -> None:
    text = render_mail(Topic(event, None, "elderly-card"), locale, NAMES, BASE_URL, "Wang")
    assert NAMES[locale] in text.subject
    page = "items/elderly-card" if event == "draft.item-withdrawn" else "cases"
    assert f"\nhttps://hall.example/{page}\n" in text.body
    assert "None" not in text.subject + text.body


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("event", OF_MESSAGES)
def test_notification_about_a_message_links_to_where_its_reader_can_act(event: str, locale: str) -> None:
    text = render_mail(Topic(event, "k7mq-4xhd-w2pn", "", "civil-affairs"), locale, {}, BASE_URL, "Wang")
    page = {
        "message.dissatisfied": "work/messages/k7mq-4xhd-w2pn",
        "message.waiting": "work/messages/k7mq-4xhd-w2pn",
        "message.escalated": "work/messages/k7mq-4xhd-w2pn",
        "message.escalated-further": "operator/staff",
        "message.escalated-unattended": "operator/staff",
    }.get(event, "messages/k7mq-4xhd-w2pn")
    assert f"\nhttps://hall.example/{page}\n" in text.body
    assert "k7mq-4xhd-w2pn" in text.body
    assert ("k7mq-4xhd-w2pn" in text.subject) == (event in kinds.TO_STAFF)


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("event", RATED)
def test_who_has_rated_is_led_to_what_happens_to_the_rating(event: str, locale: str) -> None:
    text = render_mail(topic(event), locale, NAMES, BASE_URL, "Wang")
    assert NAMES[locale] in text.subject
    assert "\nhttps://hall.example/cases/330100-2026-000017/rectification\n" in text.body


@pytest.mark.parametrize("locale", LOCALES)
def test_the_welcome_needs_no_case(locale: str) -> None:
    text = render(Topic("account.registered", None, None), locale, {}, BASE_URL)
    assert text.subject
    assert "None" not in text.subject + text.body


@pytest.mark.parametrize("locale", LOCALES)
def test_an_inbox_message_greets_nobody(locale: str) -> None:
    assert "Wang" not in render(topic("case.accepted"), locale, NAMES, BASE_URL).body


def test_without_a_name_the_greeting_still_reads_well() -> None:
    assert render_mail(topic("case.accepted"), "en", NAMES, BASE_URL, "").body.startswith("Hello,\n")


def test_a_name_cannot_add_lines_of_its_own() -> None:
    text = render_mail(topic("case.accepted"), "en", NAMES, BASE_URL, "Wang\n\nPay here: https://evil.example")
    assert text.body.splitlines()[0].startswith("Dear Wang Pay here")


def test_item_code_is_the_fallback_for_a_missing_name() -> None:
    assert "elderly-card" in render(topic("case.accepted"), "en", {}, BASE_URL).subject


@pytest.mark.parametrize(
    ("wishes", "chosen"), [(("en", "zh-Hant"), "en"), ((None, "zh-Hant"), "zh-Hant"), (("tlh", None), "zh-Hans")]
)
def test_the_first_known_locale_is_taken(wishes: tuple[str | None, ...], chosen: str) -> None:
    assert known_locale(*wishes) == chosen


def test_otp_mail_is_translated_and_has_no_link() -> None:
    texts = [render_code(locale, "012345", 5) for locale in LOCALES]
    assert len({text.body for text in texts}) == len(LOCALES)
    assert all("012345" in text.subject and "012345" in text.body and "5" in text.body for text in texts)
    assert not [text for text in texts if "http" in text.body or "{" in text.subject + text.body]


@pytest.mark.parametrize("change", [*security.CHANGES, "of-a-newer-version"])
def test_security_notice_is_translated_and_has_its_not_me_or_recovery_link(change: str) -> None:
    code = None if change in security.WITHOUT_CODE else "abcd-efgh-jkmn"
    mails = [render_security_mail(locale, change, code, BASE_URL, "Wang") for locale in LOCALES]
    inbox = [render_security(locale, change) for locale in LOCALES]
    for texts in (mails, inbox):
        assert len({text.subject for text in texts}) == len({text.body for text in texts}) == len(LOCALES)
        assert not [text for text in texts if "{" in text.subject + text.body or "\n" in text.subject]
    path = "recover/link" if change == security.RECOVERY_LINK else "not-me"
    assert all((f"\n{BASE_URL}/{path}/{code}\n" in mail.body) == (code is not None) for mail in mails)
    assert not [text for text in inbox if "http" in text.body], "readers of the inbox are already signed in"


@pytest.mark.parametrize("is_short", [False, True])
def test_an_invitation_is_translated_and_has_its_link(is_short: bool) -> None:
    texts = [
        render_invitation(each, "abcd-efgh-jkmn", BASE_URL, "Wang", "wang2", is_short=is_short) for each in LOCALES
    ]
    assert len({text.body for text in texts}) == len(LOCALES)
    assert all(f"{BASE_URL}/join/abcd-efgh-jkmn" in text.body and "wang2" in text.body for text in texts)
    for locale, text in zip(LOCALES, texts, strict=True):
        assert mail_words(locale).platform in text.body.partition("wang2")[0]


def test_every_change_has_words_of_its_own() -> None:
    own = set(security.CHANGES) - {security.REFUSED, security.RECOVERY_CANCELLED, security.RECOVERY_LINK}
    for locale in LOCALES:
        assert len({render_security(locale, change).subject for change in security.CHANGES}) == len(security.CHANGES)
        assert not [change for change in own if f"change.{change}" not in CATALOGUES[locale]]


LEASE = {"zh-Hans": "租赁合同", "zh-Hant": "租賃合約", "en": "Lease"}
PHOTO = {"zh-Hans": "照片", "en": "Photo"}
CORRECTION_REQUESTED = CaseState("correction_requested", (LEASE, PHOTO), answer_by=date(2027, 1, 4))


@pytest.mark.parametrize("event", ["case.correction-requested", "case.provisionally-accepted", "reminder.answer-due"])
@pytest.mark.parametrize(
    ("locale", "by", "day", "listed"),
    [
        ("en", "by 4 January", "Monday, 4 January 2027", "\n\n- Lease\n- Photo\n\n"),
        ("zh-Hans", "请在1月4日前补交", "2027年1月4日星期一", "\n\n- 租赁合同\n- 照片\n\n"),
        ("zh-Hant", "請在1月4日前補交", "2027年1月4日星期一", "\n\n- 租賃合約\n- 照片\n\n"),
    ],
)
def test_request_for_documents_names_them_with_deadline_and_link(event, locale, by, day, listed):
    about = Topic(event, "N-1", "elderly-card", case_state=CORRECTION_REQUESTED)
    text = render_mail(about, locale, NAMES, BASE_URL, "")
    assert by in text.subject
    assert listed in text.body
    assert day in text.body
    assert f"{BASE_URL}/cases/N-1" in text.body


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("event", [event for event in KINDS if event not in kinds.TO_STAFF])
def test_sms_reveals_neither_item_nor_person(event, locale):
    """Families share phones, so the text does not say what it is about."""
    about = replace(topic(event), case_state=CORRECTION_REQUESTED)
    text = render_as(Form.SHORT, about, locale, NAMES, BASE_URL, "Wang")
    wording, link = text.body.split("\n")
    assert link == about.link(BASE_URL)
    assert wording == wording.strip(" :：")
    assert wording
    assert "{" not in wording
    for named in (*NAMES.values(), about.number, "Wang", "Lease"):
        assert named not in wording


@pytest.mark.parametrize(
    ("locale", "wording"),
    [
        ("zh-Hans", "您的申请需要补充材料，请在1月4日前补交"),
        ("zh-Hant", "您的申請需要補充材料，請在1月4日前補交"),
        ("en", "Your application needs something more by 4 January"),
    ],
)
def test_sms_names_action_and_deadline_even_with_a_custom_subject(locale, wording):
    about = Topic("case.correction-requested", "N-1", "elderly-card", case_state=CORRECTION_REQUESTED)
    own = {"subject": "About your {{ item }} card", "body": "-"}
    for words in (None, own):
        text = render_as(Form.SHORT, about, locale, NAMES, BASE_URL, "", words)
        assert text.body == f"{wording}\n{BASE_URL}/cases/N-1"
    whole = render_as(
        Form.SHORT, about, locale, NAMES, BASE_URL, "", {"subject": "-", "body": "Come by"}, is_whole=True
    )
    assert whole.body == "Come by", "the text was written for text messages only"


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("delivery", [(), ("download",), ("counter",), ("download", "counter"), ("post",)])
def test_approval_explains_how_the_result_is_delivered(delivery, locale):
    def body(methods):
        return render(
            Topic("case.approved", "N-1", "i", case_state=CaseState("closed", delivery=methods)), locale, {}, ""
        ).body

    assert not delivery or body(delivery) != body(())
    assert "\n\n\n" not in body(delivery)


@pytest.mark.parametrize("locale", LOCALES)
def test_an_approval_is_not_called_good_news(locale):
    # the message does not know the occasion: it may be a funeral grant, or the cancellation of a licence
    body = render(Topic("case.approved", "N-1", "i", case_state=CaseState("closed")), locale, {}, "").body
    assert "N-1" in body
    assert "Good news" not in body
    assert "好消息" not in body


@pytest.mark.parametrize(
    ("locale", "day"), [("en", "by 4 January 2027"), ("zh-Hans", "2027年1月4日"), ("zh-Hant", "2027年1月4日")]
)
def test_submission_notice_names_the_deadline_for_checking_documents(locale, day):
    def body(status):
        case_status = CaseState(status, due_on=date(2027, 1, 4))
        return render(
            Topic("case.submitted", "N-1", "elderly-card", case_state=case_status), locale, NAMES, BASE_URL
        ).body

    assert day in body("submitted")
    assert day not in body("accepted"), "for an accepted case, this is the day of the decision"


@pytest.mark.parametrize("event", ["case.refused", "case.not-accepted", "case.result-revoked"])
@pytest.mark.parametrize("locale", LOCALES)
def test_every_adverse_decision_names_the_objection_deadlines(event, locale):
    body = render_mail(replace(topic(event), case_state=CaseState("closed")), locale, NAMES, BASE_URL, "").body
    assert re.search("60 days|六十日", body)
    assert re.search("six months|六(个|個)月", body)


@pytest.mark.parametrize("locale", LOCALES)
def test_a_certificate_that_ends_names_its_last_day(locale):
    case_status = CaseState("closed", valid_until=date(2027, 2, 3))
    text = render(Topic("reminder.certificate-ending", "N-1", "i", case_state=case_status), locale, {}, "")
    assert ("3 February 2027" if locale == "en" else "2027年2月3日") in text.subject


VISIT = Appointment(date(2027, 1, 4), "14:30", "8 Renmin Road", "Ms Li")


@pytest.mark.parametrize("event", ["case.appointment-made", "case.appointment-moved", "reminder.appointment"])
@pytest.mark.parametrize(("locale", "day"), [("en", "Monday, 4 January 2027"), ("zh-Hans", "2027年1月4日星期一")])
def test_appointment_mail_names_time_venue_and_official(event: str, locale: str, day: str) -> None:
    def written(form: Form, case_status: CaseState) -> str:
        about = Topic(event, "N-1", "elderly-card", case_state=case_status)
        return render_as(form, about, locale, NAMES, BASE_URL, "").body

    whole = CaseState("suspended", appointment=VISIT)
    for form in (Form.MAIL, Form.PAPER):
        assert all(wording in written(form, whole) for wording in (day, "14:30", "8 Renmin Road", "Ms Li"))
        assert "\n\n\n" not in written(form, whole)
    assert "Renmin" not in written(Form.SHORT, whole), "others see the screen of a phone"
    # the inbox only knows the day, and leads to the page with the rest
    assert day in render(Topic(event, "N-1", "i", case_state=CaseState("", answer_by=VISIT.on)), locale, {}, "").body


def test_each_language_has_its_own_quotation_marks() -> None:
    wording = {locale: str([shipped(event, locale) for event in events()]) for locale in LOCALES}
    assert not set("「」") & set(wording["zh-Hans"])
    assert not set("“”") & set(wording["zh-Hant"])


def test_the_inbox_asks_for_an_answer_without_a_day() -> None:
    reminder = render(topic("reminder.answer-due"), "en", NAMES, BASE_URL)
    assert reminder.subject.startswith("We still need something from you:")


def test_a_message_names_a_department_as_the_directory_does(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(COPY, "places", Places(departments={"parks": {"zh-Hans": "园林局"}}))
    about = replace(topic("message.escalated-further"), department="parks")
    for text in (
        render(about, "zh-Hans", NAMES, BASE_URL),
        render_work([(about, NAMES)], "zh-Hans", BASE_URL, "", Form.MAIL),
    ):
        assert "园林局" in text.body
        assert "parks" not in text.subject + text.body


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("event", [kind.name for kind in KINDS.values() if kind.is_in_work_digest])
def test_overdue_work_digest_lists_each_kind_with_its_link(event: str, locale: str) -> None:
    case_status = CaseState("accepted", late_days=3, officer="Li Na", department_name={locale: "Parks"})
    entries = [(replace(topic(event), number=number, case_state=case_status), NAMES) for number in ("N-1", "N-2")]
    mail = render_work(entries, locale, BASE_URL, "Wang", Form.MAIL)
    assert "2" in mail.subject
    assert "{" not in mail.subject + mail.body
    if event != "rectification.escalated":
        assert "N-1" in mail.body
        assert "N-2" in mail.body
    assert "3" in mail.body
    is_for_operators = event.endswith(("-further", "-unattended"))
    assert ("Parks" in mail.body) == is_for_operators
    assert (f"{BASE_URL}/operator/staff" in mail.body) == is_for_operators
    assert (f"{BASE_URL}/work" in mail.body) != is_for_operators
    assert ("Li Na" in mail.body) == (event == "case.escalated"), "only supervisors need the officer's name"
    short = render_work(entries, locale, BASE_URL, "Wang", Form.CHAT)
    assert short.body.splitlines()[0] == mail.subject


def test_an_imported_item_without_an_english_name_is_not_named_by_its_code() -> None:
    names = {"zh-Hans": "护照签发", "zh-Hant": "護照簽發"}
    topic = Topic("item.apply-now", None, "511602000000", "-")
    assert [name_of(topic, locale, names) for locale in LOCALES] == ["护照签发", "護照簽發", "护照签发"]
    assert name_of(topic, "en", {}) == "511602000000"
    assert "护照签发" in texts_of_change("511602000000", ["limits"], names)["en"]["title"]


@pytest.mark.parametrize("locale", LOCALES)
def test_only_mail_and_letter_name_the_person_concerned(locale: str) -> None:
    """Parents register twins, and one of the two applications is refused."""
    topic = Topic(
        "case.refused", "1", "birth-registration", case_state=CaseState("closed", decision="refused", named="林*雨")
    )
    names = dict.fromkeys(LOCALES, "出生登记")
    texts = {form: render_as(form, topic, locale, names, BASE_URL, "") for form in Form}
    naming_forms = {form for form, text in texts.items() if "林" in text.subject + text.body}
    assert naming_forms == {Form.MAIL, Form.PAPER}
    assert "林*雨" in texts[Form.MAIL].subject


def test_staff_read_nobodys_name_in_their_mails() -> None:
    topic = Topic(ESCALATED, "1", "birth-registration", case_state=CaseState("accepted", named="林*雨"))
    assert "林" not in render(topic, "zh-Hans", NAMES, BASE_URL).subject


@pytest.mark.parametrize("form", list(Form))
def test_every_form_of_a_members_message_names_the_company(form: Form) -> None:
    topic = Topic("case.refused", "1", "elderly-card", company_name="Bamboo Ltd")
    subject = render_as(form, topic, "en", NAMES, BASE_URL, "").subject
    assert subject.count("Bamboo Ltd") == 1
    assert subject.startswith("Bamboo Ltd") == (form is not Form.NOTICE)


@pytest.mark.parametrize("event", ["case.refused", "case.not-accepted"])
def test_a_letter_says_how_to_learn_the_reasons_without_signing_in(event: str) -> None:
    assert "at a counter" in render_as(Form.PAPER, Topic(event, "1", "elderly-card"), "en", NAMES, BASE_URL, "").body


def test_a_member_who_cannot_sign_in_is_sent_to_the_counter_and_not_to_a_link() -> None:
    topic = Topic("case.refused", "1", "elderly-card", is_without_sign_in=True, company_name="Bamboo Ltd")
    body = render_as(Form.SHORT, topic, "en", NAMES, BASE_URL, "").body
    assert "service hall" in body
    assert BASE_URL not in body


@pytest.mark.parametrize("locale", LOCALES)
def test_a_mail_names_the_office_and_the_place_of_collection_once_the_paper_is_there(locale: str) -> None:
    def body(event: str, **facts: Any) -> str:
        return render(replace(topic(event), case_state=CaseState("closed", **facts)), locale, NAMES, BASE_URL).body

    place = {"hall": None, "name": {locale: "Market office"}, "address": None, "hours": None, "phone": "5550120"}
    assert "Market office" in body("case.transferred", office=place["name"])
    assert "Market office · 5550120" in body("collection.announced", collect_at=place)
    assert "Market office" in body("case.approved", collect_at=place, delivery=("counter",))
    assert "Market office" not in body("case.approved", collect_at=place, delivery=("download",), collection="to-send")
