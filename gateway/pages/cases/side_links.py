"""The links beside an applicant's case. The few that matter now are in sight, and the others are folded."""

from __future__ import annotations

from typing import Final, NamedTuple

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.result_paper import READY
from gateway import city
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.pages.documents.attachments import OPEN
from gateway.web.page import Page
from gateway.web.templates import dial

MAX_SHOWN: Final = 3


class SideLink(NamedTuple):
    text: str
    url: str
    icon: str
    is_timely: bool


class SideLinks(NamedTuple):
    shown: list[SideLink]
    folded: list[SideLink]


def choose_links(page: Page, file: CaseFile, phone: str | None, *, has_lead_card: bool) -> SideLinks:
    """A lead card is followed by the ways to ask the office (`ask_office.html`), so they are not repeated."""
    if page.channel is KIOSK_CHANNEL:
        return SideLinks([], [])
    links = _list_papers(page, file)
    if not has_lead_card:
        links += _list_contacts(page, file, phone)
    links += _list_booking(page, file)
    if page.channel.is_own_device and not page.acting:
        links += _list_records(page, file, has_lead_card=has_lead_card)
    shown = [link for link in links if link.is_timely][:MAX_SHOWN]
    folded = [link for link in links if link not in shown]
    if len(shown) + len(folded) <= MAX_SHOWN:
        return SideLinks(shown + folded, [])
    return SideLinks(shown, folded)


def _list_papers(page: Page, file: CaseFile) -> list[SideLink]:
    url = f"{page.channel.base}/cases/{file['case']['number']}"
    result = file["result"]
    links = []
    if page.channel is VISIT_CHANNEL:
        links.append(SideLink(page.translate("counter.print"), f"{url}/receipt", "printer", is_timely=True))
    if result and result.get("has_file"):
        links.append(SideLink(page.translate("result-file.download"), f"{url}/result/file", "download", is_timely=True))
    if result and "withheld" not in result:
        text = page.translate(f"result.see-{result['form']}")
        links.append(SideLink(text, f"{url}/result", "certificate", is_timely=True))
    return links


def _list_contacts(page: Page, file: CaseFile, phone: str | None) -> list[SideLink]:
    case = file["case"]
    links = []
    if page.channel.is_own_device and not page.acting:
        text = page.translate("message.new-about-case")
        links.append(SideLink(text, f"/messages/new?case={case['number']}", "message", is_timely=True))
    if phone:
        text = page.translate("one-case.call", phone=phone)
        links.append(SideLink(text, dial(phone), "phone", is_timely=case["status"] in OPEN))
    return links


def _list_booking(page: Page, file: CaseFile) -> list[SideLink]:
    case = file["case"]
    if not city.current().can_book(case["item"], case["department"], case["region"]):
        return []
    url = f"{page.channel.base}/items/{case['item']}/book?case={case['number']}"
    paper = file.get("result_paper")
    awaits_collection = paper is not None and paper["state"] == READY
    return [
        SideLink(page.translate("booking.book-a-time"), url, "map-pin", case["status"] in OPEN or awaits_collection)
    ]


def _list_records(page: Page, file: CaseFile, *, has_lead_card: bool) -> list[SideLink]:
    number = file["case"]["number"]
    url = f"{page.channel.base}/cases/{number}"
    has_ended = file["case"]["status"] not in OPEN
    return [
        SideLink(page.translate("rating.encounters-link"), f"{url}/encounters", "star", is_timely=has_ended),
        SideLink(page.translate("one-case.sent"), f"{url}/messages", "mail", is_timely=has_lead_card),
        SideLink(
            page.translate("access-log.case-link"), f"/account/access-log?number={number}", "eye", is_timely=False
        ),
    ]
