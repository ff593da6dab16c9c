"""Each row of the table of kinds agrees with the texts, the handlers and the gateway."""

from __future__ import annotations

from urllib.parse import urlsplit

import pytest
from jinja2 import meta

from gateway.server.app import ROUTE_INDEX
from gateway.web.redirects import local_path
from onehall.contracts.errors import InvalidInput
from onehall.contracts.events import EVENTS
from services.notify.custom_templates.validation import require_texts
from services.notify.kinds import table
from services.notify.kinds.definition import DigestPart, Reference
from services.notify.kinds.table import KINDS, kind_of
from services.notify.kinds.topics import ACTION, TOPICS
from services.notify.locales import LOCALES
from services.notify.rendering import ENVIRONMENT, Topic, events, render, shipped, shipped_short, templates_of
from services.notify.sender.settings import SenderSettings
from services.notify.service import NotifyService

BULLETIN = "6f1c2a52-7c0e-4d3a-9f43-0b6f0d1f5a11"


def test_every_text_has_a_kind_with_a_topic_that_people_can_choose() -> None:
    assert set(KINDS) == set(events())
    assert {kind.topic for kind in KINDS.values()} == set(TOPICS)


def test_only_the_section_for_staff_has_kinds_for_staff() -> None:
    assert {kind.name for kind in KINDS.values() if kind.audience.is_staff} == set(table.TO_STAFF)


def test_service_handles_every_event_that_it_notifies_of() -> None:
    published = {event.type for event in EVENTS}
    handlers = [getattr(handler, "nameko_entrypoints", ()) for handler in vars(NotifyService).values()]
    handled = {event for entrypoints in handlers for each in entrypoints for event in getattr(each, "types", ())}
    assert KINDS.keys() & published <= handled
    assert KINDS.keys() - published <= {
        table.REPLY_NOT_COUNTED,
        *table.TO_STAFF,
        *table.OF_APPOINTMENTS,
        *table.OF_OUTCOMES,
        *table.OF_EXTENSIONS,
        *table.OF_REVOCATIONS,
        *table.OF_EXTERNAL_CASES,
        *table.OF_COMPANIES,
        *table.OF_TICKETS,
    }


@pytest.mark.parametrize("number", ["202701010000018", None])
def test_every_page_is_a_route_of_the_gateway(number: str | None) -> None:
    for kind in KINDS.values():
        reference = BULLETIN if number and kind.reference is Reference.BULLETIN else number
        path = urlsplit(kind.page.build_path(reference, "elderly-card")).path
        routes = [route for route in ROUTE_INDEX.routes if route.path_regex.match(path)]
        assert any("GET" in route.methods for route in routes), f"{kind.name} links to {path}"
        assert local_path(path) == path, f"a sign-in does not lead back to {path}"


@pytest.mark.parametrize("locale", LOCALES)
def test_shipped_texts_use_only_the_fields_of_their_kind(locale: str) -> None:
    for kind in KINDS.values():
        for source in (*shipped(kind.name, locale).values(), shipped_short(kind.name, locale)["subject"]):
            assert meta.find_undeclared_variables(ENVIRONMENT.parse(source)) <= set(kind.fields), kind.name


def test_options_name_only_what_exists() -> None:
    for kind in KINDS.values():
        assert set(kind.superseded_by) <= set(KINDS), kind.name
        if kind.sms_template:
            assert f"sms_{kind.sms_template}_templates" in SenderSettings.model_fields, kind.name
    for locale in LOCALES:
        assert set(DigestPart) == set(templates_of(locale).work.parts)


def test_a_stored_row_of_an_unlisted_kind_is_read_as_one_about_a_case() -> None:
    topic = Topic("case.of-another-release", "7", "elderly-card")
    stored = {"subject": "News of {{ number }}", "body": "{{ link }}"}
    text = render(topic, "en", {}, "https://hall.example", stored)
    assert (text.subject, text.body) == ("News of 7", "https://hall.example/cases/7")
    assert kind_of(topic.event).topic == ACTION


def test_an_auditors_answer_links_to_the_page_that_it_names() -> None:
    assert Topic("account.look-answered", None, None).link("") == "/account/access-log"


def test_operators_cannot_put_a_number_into_a_kind_that_has_none() -> None:
    texts = {locale: {"subject": "News", "body": "News of {{ number }}"} for locale in LOCALES}
    for kind in KINDS.values():
        if kind.reference is Reference.NOTHING:
            with pytest.raises(InvalidInput):
                require_texts(kind.name, texts)


@pytest.mark.parametrize("event", table.OF_COMPANIES)
def test_a_published_text_is_sent_without_the_fields_that_are_no_longer_offered(event: str) -> None:
    published = {"subject": "News {{ number }}", "body": "[{{ progress }}{{ delivery }}{{ rate_5 }}] {{ link }}"}
    text = render(Topic(event, None, None), "en", {}, "https://hall.example", published)
    assert (text.subject, text.body) == ("News", "[] https://hall.example/account/companies")


def test_a_field_without_a_value_is_empty() -> None:
    published = {"subject": "Late", "body": "[{{ department }}{{ collection }}]"}
    assert render(Topic("work.escalated", "7", "elderly-card"), "en", {}, "", published).body == "[]"
