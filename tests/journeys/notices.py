"""The invariants of the notices of acceptance, non-acceptance and corrections."""

from __future__ import annotations

from tests.journeys.invariants import after
from tests.journeys.model import Journey
from tests.journeys.prints import read_text

_TITLES = {
    "case.accepted": "受理通知书",
    "case.provisionally-accepted": "容缺受理通知书",
    "case.not-accepted": "不予受理决定书",
    "case.correction-requested": "补正告知书",
    "case.limit-moved": "延长办理期限告知书",
}


@after("decide")
def each_notice_is_for_the_entitled_alone(journey: Journey) -> None:
    city = journey.city
    readers = [city.api(agent) for agent in journey.entitled if agent.person.can_sign_in] or [city.staff_api]
    for entry in city.staff_api.read(f"/cases/{journey.number}/history")["items"]:
        if entry["event"] not in _TITLES or entry["sequence"] < 1:
            continue
        path = f"/cases/{journey.number}/notices/{entry['sequence']}"
        response = readers[0].get(path, lang="zh-Hans")
        text = read_text(response.content) if response.is_success else response.text
        journey.record("notice.document", _TITLES[entry["event"]] in text and journey.number in text, text)
        for person in filter(None, (city.stranger, journey.conflicted, journey.leaver and journey.leaver.person)):
            status = city.own_api(person).get(path).status_code
            journey.record("access.notice", status in (403, 404), f"{person.username} gets {status}")
