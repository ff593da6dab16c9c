"""WeChat cuts subjects, so what has happened must fit before the cut."""

from datetime import date

import pytest

from services.notify.domain import CHANNELS, WECHAT
from services.notify.locales import LOCALES
from services.notify.rendering import CaseState, Topic, render, shipped_short, templates_of

DAY = date(2026, 12, 28)
STATE = CaseState("accepted", answer_by=DAY, valid_until=DAY)
TICKET = {"hall": "east", "starts_at": "2026-12-28T10:30:00+08:00", "queue_number": "A001", "counter": "12"}


@pytest.mark.parametrize("locale", LOCALES)
def test_wechat_cuts_nothing_but_the_name_of_the_service(locale):
    templates = templates_of(locale)
    assert templates.short_subjects.keys() <= templates.events.keys()
    too_long = {}
    for event in templates.events:
        topic = Topic(event, "7", "ITEM", "民政局", STATE, ticket=TICKET)
        subject = render(topic, locale, {}, "", shipped_short(event, locale)).subject
        statement = subject.partition("ITEM")[0].rstrip(":： ")
        if len(statement) > CHANNELS[WECHAT].max_characters:
            too_long[event] = statement
    assert not too_long, f"add `short-subjects` to {locale}.yaml for {too_long}"
