"""What people and staff type is unreadable in the database of `rating`, and reads back the same."""

from __future__ import annotations

import secrets
from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import text

from bench.support.seed_cases import convert_all
from chassis.crypto.encryption import DataCipher
from chassis.crypto.key_ids import key_id
from chassis.db.database import Database
from chassis.db.key_rotation import reencrypt
from chassis.domain.text_placeholders import UNREADABLE
from chassis.keys import store as keys
from cli.upgrade.encrypt_ratings import EncryptRatings, MoveRatingsToOwnKey
from cli.upgrade.encrypting_conversion import ReadBackFailed
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, IdempotencyKeyReused
from services.rating.encounters.author_access import get_rating_by_code
from services.rating.encrypted_columns import OF_RATING_KEY
from services.rating.encryption import ciphers_of
from services.rating.messages import queries as messages
from services.rating.queries import get_rating, list_own_ratings
from services.rating.texts import tables
from services.rating.topics import queries as topics
from services.rating.topics import store as topic_store
from services.rating.topics.grouping import group
from tests.support.factories.encryption_keys import KEY
from tests.support.rating.encounters import MORNING
from tests.support.rating.messages import Hall
from tests.support.rating.nightly_jobs import NIGHT, pass_night, serve
from tests.support.rating.texts import decrypt_all
from tests.support.rating.transactions import CIPHERS, rating_transaction
from tests.support.servers.old_schemas import new_database

MARCH = date(2026, 3, 1)
NEW_KEY = secrets.token_urlsafe(32)
PLACE = {"point": {"latitude": 30.456789012345678, "longitude": 106.0}, "address": "secret-address"}
REPORT = 'secret-report 停车太难了！"\\𠮷\n' + "长" * 3900
MARKERS = {"30.456789"} | {
    f"secret-{name}"
    for name in ["address", "report", "answer", "question", "office", "case", "encounter", "detached", "pending"]
}


class City(Hall):
    """Has a value in every column with free text."""

    def __init__(self, database):
        super().__init__(database)
        self.writer = Actor("writer", "web")
        self.report = self.send_report()
        self.act(self.officer, self.report, "refer", competent="secret-office")
        _, self.question = self.write(self.writer, text="secret-question", public=True, place=PLACE)
        self.act(self.officer, self.question, "answer", "secret-answer")
        self.named, first, second, *_ = serve(database, 6, department=self.parks)
        self.named.rate(1, 1, comment="secret-encounter 停车太难了")
        self.named.rate(3, 1, comment="secret-case 停车太难了")
        detached = first.rate(3, 1, comment="secret-detached 停车太难了", is_anonymous=True)
        pass_night(database, MORNING + NIGHT)
        pending = second.rate(3, 1, comment="secret-pending", is_anonymous=True)
        self.codes = [detached["code"], pending["code"]]
        feedback = self.call(self.officer, topic_store.list_feedback, MARCH)
        groups = group([replace(each, masked=each.text) for each in feedback], 1)
        self.call(self.officer, topic_store.save, MARCH, MARCH, groups)

    def send_report(self, words=REPORT):
        return self.write(self.writer, "key", kind="report", text=words, place=PLACE)[1]

    def read_all(self):
        supervisor = replace(self.officer, roles=("officer", "supervisor"))
        groups = self.call(supervisor, topics.get_said, "2026-03")["groups"]
        return [
            self.see(self.officer, self.report),
            self.call(self.writer, messages.list_written, None, None),
            self.call(self.writer, messages.list_answers, [self.question["id"]]),
            self.call(self.named.citizen, get_rating, self.named.number),
            self.call(self.named.citizen, list_own_ratings, [self.named.number]),
            [self.call(self.writer, get_rating_by_code, code) for code in self.codes],
            groups,
            [self.call(self.officer, topics.list_said, each["group"], "2026-03") for each in groups],
        ]


@pytest.fixture
def database(servers):
    with new_database(servers, "rating") as url:
        opened = Database(url)
        yield opened
        opened.dispose()


@pytest.fixture
def configure(monkeypatch):
    """Change the keys for all drivers."""

    def change(**options):
        for name, value in options.items():
            monkeypatch.setitem(rating_transaction.__kwdefaults__, name, value)

    return change


def dump(database):
    with database.transaction() as session:
        names = session.execute(text("SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1"))
        selects = [f"SELECT CAST(each AS text) FROM {name} AS each" for name in names.scalars()]  # noqa: S608
        return "\n".join(sorted(session.execute(text(" UNION ALL ".join(selects))).scalars()))


def find_markers(content):
    return {marker for marker in MARKERS if marker in str(content) or marker.encode().hex() in str(content)}


def store_plain(database):
    """Put all texts into the plain columns, in which older releases stored them."""
    with database.transaction() as session:
        codec = rating_transaction(session).texts
        for table in tables.ALL:
            is_row = " AND ".join(f"{name} = :{name}" for name in table.primary_key)
            changes = ", ".join(f"{column} = :{column}, encrypted_{column} = NULL" for column in table.columns)
            update = text(f"UPDATE {table.name} SET {changes} WHERE {is_row}")  # noqa: S608
            for row in session.execute(text(f"SELECT * FROM {table.name}")).all():  # noqa: S608
                plain = {column: codec.read(table, row, column) for column in table.columns}
                session.execute(update, row._asdict() | plain)


@pytest.mark.attack("a dump shows what somebody has reported")
def test_no_text_is_in_a_dump_and_all_survive_a_key_rotation(database, configure):
    city = City(database)
    shown = city.read_all()
    assert find_markers(shown) == MARKERS
    assert find_markers(dump(database)) == set()

    for column in OF_RATING_KEY:
        changed, unreadable = reencrypt(database, column, DataCipher(NEW_KEY, column.purpose, KEY))
        assert (changed > 0, unreadable) == (True, 0), column.name
    configure(ciphers=ciphers_of(NEW_KEY))
    assert city.read_all() == shown
    assert city.send_report()["id"] == city.report["id"]
    with pytest.raises(IdempotencyKeyReused):
        city.send_report("something else")


def test_the_conversion_encrypts_every_text_or_stops(database, monkeypatch):
    city = City(database)
    shown = city.read_all()
    store_plain(database)
    plain = dump(database)
    assert find_markers(plain) == MARKERS
    conversion = EncryptRatings(database, {"ONEHALL_RATING_KEY": KEY})

    with monkeypatch.context() as patch:
        patch.setattr(DataCipher, "encrypt", lambda *_: b"damaged")
        with pytest.raises(ReadBackFailed):
            convert_all(conversion)
    assert dump(database) == plain

    monkeypatch.setattr("cli.upgrade.encrypting_conversion.BATCH_SIZE", 2)
    convert_all(conversion)
    assert city.read_all() == shown
    assert find_markers(dump(database)) == set()
    assert city.send_report()["id"] == city.report["id"]


def test_ratings_move_from_the_key_of_cases_to_their_own_past_a_damaged_one(database, configure, monkeypatch):
    city = City(database)
    writer, damaged = city.write()
    with database.transaction() as session:
        keys.claim(session, "rating", key_id(KEY))
        session.execute(text("UPDATE matter_entries SET encrypted_text = 'x' WHERE matter = :id"), damaged)
    shown = city.read_all()
    conversion = MoveRatingsToOwnKey(database, {"ONEHALL_CASES_KEY": KEY, "ONEHALL_RATING_KEY": NEW_KEY})
    before = dump(database)
    with monkeypatch.context() as patch:
        patch.setattr(DataCipher, "encrypt", lambda *_: b"damaged")
        with pytest.raises(ReadBackFailed):
            convert_all(conversion)
    assert dump(database) == before

    monkeypatch.setattr("cli.upgrade.encrypting_conversion.BATCH_SIZE", 2)
    assert convert_all(conversion) == [f"a text of matter_entries {damaged['id']}"]
    configure(ciphers=ciphers_of(NEW_KEY))
    assert city.read_all() == shown
    assert city.see(writer, damaged)["history"][0]["text"] == UNREADABLE
    with database.transaction() as session:
        assert keys.list_missing(session, "rating", [key_id(NEW_KEY)]) == []


def test_work_goes_on_with_unreadable_texts_and_does_not_overwrite_them(database, configure):
    city = City(database)
    configure(ciphers=ciphers_of(NEW_KEY))
    assert find_markers(city.read_all()) == set()
    shown = city.see(city.officer, city.question)
    assert [entry["text"] for entry in shown["history"]] == [UNREADABLE, UNREADABLE]
    assert shown["place"] == {"point": None, "address": UNREADABLE}
    assert "publish" not in shown["actions"]
    with pytest.raises(ActionNotAllowed):
        city.act(city.officer, city.question, "publish", checked=True)
    assert {each.text for each in city.call(city.officer, topic_store.list_feedback, MARCH)} == {None}
    assert city.act(city.writer, city.question, "close", solved=True, score=5)["outcome"] == "solved"
    pass_night(database, MORNING + NIGHT)
    assert city.call(city.writer, get_rating_by_code, city.codes[1])["comment"] == UNREADABLE

    configure(ciphers=CIPHERS)
    assert city.see(city.officer, city.question)["place"] == PLACE
    assert city.call(city.writer, get_rating_by_code, city.codes[1])["comment"] == "secret-pending"

    configure(ciphers=ciphers_of(NEW_KEY))
    pass_night(database, MORNING + NIGHT + timedelta(days=7))
    with database.transaction() as session:
        assert session.execute(text("SELECT id FROM waiting_ratings")).all() == [], "anonymity waits only for a week"


@pytest.mark.attack("somebody copies the ciphertext of a report into their own message, to read it")
def test_a_text_is_unreadable_in_another_row(rating_database):
    hall = Hall(rating_database)
    _, report = hall.write(kind="report")
    writer, own = hall.write()
    copy = """
        UPDATE matter_entries SET encrypted_text = (SELECT encrypted_text FROM matter_entries WHERE matter = :report)
        WHERE matter = :own
    """
    with rating_database.transaction() as session:
        session.execute(text(copy), {"report": report["id"], "own": own["id"]})
        shown = messages.get_message(rating_transaction(session, writer), own["id"])
        session.rollback()
    assert shown["history"][0]["text"] == UNREADABLE


@pytest.mark.attack("an older backup links an anonymous comment to its case by its ciphertext")
def test_a_detached_comment_keeps_neither_its_bytes_nor_its_exact_length(database):
    first, second, *_ = serve(database, 6)
    first.rate(3, 1, comment="slow", is_anonymous=True)
    second.rate(3, 1, comment="I waited for three hours", is_anonymous=True)
    with database.transaction() as session:
        before = decrypt_all(session)
    pass_night(database, MORNING + NIGHT)
    with database.transaction() as session:
        after = decrypt_all(session)
    assert set(after.values()) == set(before.values()) == {"slow", "I waited for three hours"}
    assert after.keys().isdisjoint(before)
    assert len({len(ciphertext) for ciphertext in after}) == 1
