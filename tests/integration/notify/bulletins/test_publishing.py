"""Bulletins over a real database: written by one person, approved by another, published at their time."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text
from sqlalchemy.exc import IntegrityError

from chassis.domain.city_replica import COPY
from chassis.domain.places import Places
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import (
    BulletinActionNotAllowed,
    BulletinChanged,
    BulletinIsOwn,
    InvalidInput,
    NotFound,
    NotPermitted,
)
from onehall.contracts.events import ItemChanged
from onehall.contracts.successors import Handover, HandoverHistory, HandoverPeriod, Successors
from services.notify.bulletins import commands, queries, search_index
from services.notify.bulletins.public_search import Filters
from tests.support.notify.bulletins import NAMES, NOW, office, officer

__all__ = ("office",)

LATER = NOW + timedelta(days=1)


def test_a_bulletin_is_public_when_a_second_person_has_approved_it_and_its_time_has_come(office):
    bulletin = office.write(publish_at=LATER.isoformat())
    office.act(bulletin, "submit")
    office.act(bulletin, "approve", office.colleague)
    office.run_due(LATER - timedelta(seconds=1))
    assert office.listed() == []
    with pytest.raises(NotFound):
        office.read(bulletin)
    office.run_due(LATER)
    assert office.listed() == [bulletin]
    shown = office.read(bulletin)
    assert shown["texts"]["en"]["title"] == "Free buses"
    assert shown["published_at"] == "2026-03-05T05:06:07Z"
    assert shown["items"] == [{"code": "elderly-card", "name": NAMES["elderly-card"]}]
    assert shown["corrected_at"] is None


def test_the_successor_signs_what_is_published_after_a_merger_and_its_filter_finds_all(office, monkeypatch):
    corrected, drafted = office.write(), office.write()
    office.publish(corrected)
    merger = Handover(office.name, "", "", f"{office.name}-successor")
    monkeypatch.setattr(COPY, "places", Places(successors=Successors([merger])))
    monkeypatch.setattr(COPY, "handover_history", HandoverHistory([HandoverPeriod(merger, LATER, None)]))
    office.act(corrected, "correct")
    for bulletin in (corrected, drafted):
        office.publish(bulletin, LATER)
        assert office.read(bulletin)["department"] == merger.successor
    assert office.read(corrected, 1)["department"] == office.name
    assert set(office.listed(department=merger.successor)) == {corrected, drafted}


def test_nobody_approves_what_they_have_written_themselves(office):
    bulletin = office.write()
    office.write(bulletin, 1, office.colleague, topics=["buses"])
    office.act(bulletin, "submit")
    for author in (office.author, office.colleague):
        assert "approve" not in office.seen(bulletin, author)["actions"]
        with pytest.raises(BulletinIsOwn):
            office.act(bulletin, "approve", author)
    assert office.seen(bulletin)["status"] == "submitted"
    office.act(bulletin, "approve", officer(office.name))
    assert office.seen(bulletin)["status"] == "approved"


def test_the_database_refuses_an_approval_by_the_author_too(office, notify_database):
    bulletin = office.write()
    statement = text("UPDATE bulletin_versions SET approver = authors[1] WHERE bulletin = :id")
    with pytest.raises(IntegrityError), notify_database.transaction() as session:
        session.execute(statement, {"id": bulletin})


def test_only_officers_of_the_department_write_and_approve(office):
    bulletin = office.write()
    office.act(bulletin, "submit")
    own = office.author
    others = (
        Actor("", ""),
        Actor("citizen", "web"),
        Actor("clerk", "hall", roles=("clerk",), department=office.name),
        Actor("operator", "web", roles=("operator",), department=office.name),
        replace(own, department=None),
        replace(own, act="agent"),
        Actor("program", "program", roles=("officer",), department=office.name),
    )
    for actor in others:
        with pytest.raises(NotPermitted):
            office.act(bulletin, "approve", actor)
        with pytest.raises(NotPermitted):
            office.write(actor=actor)
        with pytest.raises(NotPermitted):
            office.seen(bulletin, actor)
        with pytest.raises(NotPermitted):
            queries.list_of_department(office.database, actor, None, 20, NAMES.get)
    stranger = officer("another")
    for attempt in (
        lambda: office.act(bulletin, "approve", stranger),
        lambda: office.write(bulletin, 2, stranger),
        lambda: office.seen(bulletin, stranger),
    ):
        with pytest.raises(NotFound):
            attempt()
    assert office.seen(bulletin)["status"] == "submitted"


def test_approval_of_a_stale_revision_is_refused(office):
    bulletin = office.write()
    office.act(bulletin, "submit")
    read = office.seen(bulletin)["revision"]
    office.act(bulletin, "return")
    office.write(bulletin, read + 1, topics=["other"])
    office.act(bulletin, "submit")
    with pytest.raises(BulletinChanged) as refused:
        office.act(bulletin, "approve", office.colleague, revision=read)
    assert refused.value.args == (bulletin, office.seen(bulletin)["revision"])


def test_double_submit_creates_one_bulletin(office):
    bulletin = office.write()
    assert office.write(bulletin) == bulletin
    with pytest.raises(BulletinChanged):
        office.write(bulletin, topics=["other"])
    listed = queries.list_of_department(office.database, office.author, None, 20, NAMES.get)
    assert [each["id"] for each in listed["items"]] == [bulletin]


def test_correction_needs_approval_and_the_previous_version_stays_readable(office):
    bulletin = office.write()
    office.publish(bulletin)
    office.act(bulletin, "correct")
    texts = {"en": {"title": "Free buses", "text": "From June on."}}
    office.write(bulletin, office.seen(bulletin)["revision"], texts=texts)
    assert office.read(bulletin)["texts"]["en"]["text"].startswith("From May on.")
    office.publish(bulletin, LATER)
    now = office.read(bulletin)
    assert now["texts"] == texts
    assert (now["published_at"], now["corrected_at"]) == ("2026-03-04T05:06:07Z", "2026-03-05T05:06:07Z")
    assert [each["version"] for each in now["versions"]] == [1, 2]
    assert office.read(bulletin, 1)["texts"]["en"]["text"].startswith("From May on.")


def test_draft_correction_is_not_public(office):
    bulletin = office.write()
    office.publish(bulletin)
    office.act(bulletin, "correct")
    with pytest.raises(NotFound):
        office.read(bulletin, 2)
    office.act(bulletin, "discard")
    assert office.seen(bulletin)["status"] == "published"


def test_withdrawn_bulletin_shows_only_the_reason(office):
    bulletin = office.write()
    office.publish(bulletin)
    office.act(bulletin, "correct")
    office.act(bulletin, "submit")
    with pytest.raises(InvalidInput):
        office.act(bulletin, "withdraw", reason=" \n ")
    office.act(bulletin, "withdraw", reason="The council has decided otherwise.")
    assert office.listed() == []
    for version in (None, 1):
        shown = office.read(bulletin, version)
        assert (shown["status"], shown["reason"]) == ("withdrawn", "The council has decided otherwise.")
        assert shown["texts"] == {}
    for action in ("approve", "submit", "correct", "withdraw", "return", "discard", "save", "nonsense"):
        with pytest.raises(BulletinActionNotAllowed) as refused:
            office.act(bulletin, action, office.colleague, reason="again")
        assert refused.value.args == (action, "withdrawn")


def test_what_was_approved_can_be_taken_back_before_its_time(office):
    bulletin = office.write(publish_at=LATER.isoformat())
    office.act(bulletin, "submit")
    office.act(bulletin, "approve", office.colleague)
    office.act(bulletin, "return")
    office.run_due(LATER)
    assert office.listed() == []
    assert office.seen(bulletin)["status"] == "draft"
    office.act(bulletin, "discard")
    with pytest.raises(NotFound):
        office.seen(bulletin)


@pytest.mark.parametrize(
    ("changed", "pointer", "rule"),
    [
        ({"texts": {}}, "/texts/zh-Hans/title", "required"),
        ({"texts": {"en": {"title": " ", "text": "words"}}}, "/texts/en/title", "required"),
        ({"texts": {"en": {"title": "words", "text": "\u200b"}}}, "/texts/en/text", "required"),
        ({"texts": {"fr": {"title": "a", "text": "b"}}}, "/texts", "enum"),
        ({"texts": ["a"]}, "/texts", "type"),
        ({"texts": {"en": {"title": "a", "text": "x" * 1_000_000}}}, "/texts/en/text", "maxLength"),
        ({"texts": {"en": {"title": "a", "text": "\ud800"}}}, "/texts/en/text", "characters"),
        ({"texts": {"en": {"title": 5, "text": "b"}}}, "/texts/en/title", "type"),
        ({"kind": "change"}, "/kind", "enum"),
        ({"kind": None}, "/kind", "enum"),
        ({"region": "Guang'an"}, "/region", "pattern"),
        ({"items": ["../contacts"]}, "/items/0", "pattern"),
        ({"items": [[]]}, "/items/0", "pattern"),
        ({"items": "elderly-card"}, "/items", "type"),
        ({"topics": [str(number) for number in range(11)]}, "/topics", "maxItems"),
        ({"publish_at": (NOW - timedelta(seconds=1)).isoformat()}, "/publish_at", "timeToCome"),
        ({"publish_at": "2027-01-01T00:00"}, "/publish_at", "time"),
        ({"publish_at": "tomorrow"}, "/publish_at", "time"),
        ({"publish_at": "0001-01-01T00:00:00+14:00"}, "/publish_at", "time"),
        *(
            ({"links": [{"kind": "picture", "url": url, "name": ""}]}, "/links/0/url", "webAddress")
            for url in ("javascript:alert(1)", "//host.example/", "https://", "https://a@b.example/", "http://[/", 5)
        ),
        ({"links": [{"kind": "script", "url": "https://host.example/"}]}, "/links/0/kind", "enum"),
        ({"links": ["https://host.example/"]}, "/links/0/kind", "enum"),
    ],
    ids=lambda value: str(value)[:40],
)
def test_bad_input_is_named_and_saves_nothing(office, changed, pointer, rule):
    with pytest.raises(InvalidInput) as refused:
        office.write(**changed)
    assert (pointer, rule) in [(fault["pointer"], fault["rule"]) for fault in refused.value.faults]
    assert queries.list_of_department(office.database, office.author, None, 20, NAMES.get)["items"] == []


def test_markup_stays_text(office):
    title = "<script>alert(1)</script> & **stars**"
    bulletin = office.write(texts={"en": {"title": title, "text": title}})
    office.publish(bulletin)
    assert office.read(bulletin)["texts"]["en"] == {"title": title, "text": title}


def test_readers_search_by_words_kind_topic_and_item(office):
    buses, tax = (
        office.write(),
        office.write(kind="news", topics=["tax"], items=[], texts=chinese("减税 100%", "自五月起")),
    )
    office.publish(buses)
    office.publish(tax, LATER)
    assert office.listed() == [tax, buses]
    assert office.listed(q="BUSES card") == [buses]
    assert office.listed(q="buses tax") == []
    assert office.listed(q="100% 五月") == [tax]
    assert office.listed(q="%") == [tax]
    assert office.listed(kind="news") == [tax]
    assert office.listed(topic="transport") == [buses]
    assert office.listed(item="elderly-card") == [buses]
    assert office.listed(department="nobody") == []


def chinese(title, content):
    return {"zh-Hans": {"title": title, "text": content}}


def test_pagination_has_no_gaps(office):
    bulletins = [office.write() for _ in range(5)]
    for bulletin in bulletins:
        # publish several bulletins at the same moment
        office.publish(bulletin)
    found, cursor = [], None
    while cursor or not found:
        filters = Filters(department=office.name)
        page = queries.list_bulletins(office.database, filters, cursor, 2, NAMES.get, facets=True)
        found += [each["id"] for each in page["items"]]
        cursor = page["next"]
        assert office.name in page["departments"]
        assert "transport" in page["topics"]
    assert sorted(found) == sorted(bulletins)
    with pytest.raises(InvalidInput):
        queries.list_bulletins(office.database, Filters(), "no cursor", 2, NAMES.get, facets=False)


def test_a_changed_item_makes_one_entry_that_says_what_has_changed(office):
    event = ItemChanged("elderly-card", office.name, "511602", "benefit", "documents limits unheard-of")
    envelope = Envelope(str(uuid.uuid4()), 7, NOW, "-", "system", event)
    for _ in range(2):
        with office.database.transaction() as session:
            commands.announce_changed_item(session, envelope)
    assert office.listed(kind="change", item="elderly-card") == [envelope.id]
    content = office.read(envelope.id)["texts"]
    assert content["en"]["title"] == "Elderly concession card: what has changed"
    assert "the documents that you need, the time limits." in content["en"]["text"]
    assert "所需材料、办理时限" in content["zh-Hans"]["text"]
    assert office.seen(envelope.id)["actions"] == ["withdraw"]


def announce_change(office, item="elderly-card", what="documents fee"):
    envelope = Envelope(str(uuid.uuid4()), 7, NOW, "-", "system", ItemChanged(item, office.name, "511602", "-", what))
    with office.database.transaction() as session:
        commands.announce_changed_item(session, envelope)
    return envelope.id


def test_entries_about_changed_items_are_found_by_their_words_in_every_language(office):
    names = {"en": "Ferry pass", "zh-Hans": "渡轮通行证", "zh-Hant": "渡輪通行證"}
    item = f"ferry-{uuid.uuid4().hex[:8]}"
    entries = {announce_change(office, item), announce_change(office, item, "limits")}
    nameless = f"nameless-{uuid.uuid4().hex[:8]}"
    other = announce_change(office, nameless)

    def names_of(code):
        return names if code == item else {}

    search_index.index_changes(office.database, names_of)
    for q in ("ferry PASS", "渡轮通行证", "渡輪通行證", "有变化 渡轮", "辦事指南 渡輪"):
        assert set(office.listed(q=q)) == entries, q
    assert len(office.listed(q="渡轮 收费")) == 1
    assert office.listed(q=nameless) == [other]
    # the indexed words stay while the API is down
    search_index.index_changes(office.database, lambda _: {})
    assert set(office.listed(q="ferry")) == entries
    names |= {"en": "Boat pass"}
    search_index.index_changes(office.database, names_of)
    assert office.listed(q="ferry") == []
    assert set(office.listed(q="boat")) == entries
