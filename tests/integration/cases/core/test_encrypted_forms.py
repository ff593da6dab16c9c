"""Filed forms are encrypted at rest, older ones are converted, and an unreadable one never counts as empty."""

import json
import uuid
from dataclasses import replace

import pytest

from chassis.db import cooldown_keys
from cli.upgrade.encrypt_forms import EncryptForms
from cli.upgrade.encrypting_conversion import ReadBackFailed
from onehall.contracts.errors import IdempotencyKeyReused, UnreadableForm
from services.cases.core import store as cases
from services.cases.core.duplicate_claims.commands import backfill_hashes, is_backfill_behind
from services.cases.core.duplicate_claims.queries import find_repeated
from services.cases.core.encryption import ciphers_of
from services.cases.core.forms import store
from services.cases.core.handling.idempotency import KEY_TTL, is_repeated
from services.cases.core.joint_parts import store as joint_parts
from services.cases.documents.prefilling.store import iterate_answered
from services.cases.documents.requirements import loaders
from services.cases.lists.my_cases.queries import list_by_state
from tests.support.cases.driver import OFFICER
from tests.support.cases.joint import INSURANCE, REGISTRATION, Birth
from tests.support.cases.plaintext import KEYS, encrypt_plaintext, store_plain_form
from tests.support.cases.transactions import SHIPPED
from tests.support.factories.encryption_keys import CIPHERS, KEY

REFUND = "medical-reimbursement"
REFUNDER = replace(OFFICER, department=SHIPPED.get(REFUND).department)


class City(Birth):
    def claim(self, **application):
        return self.submit_form(REFUND, **application)["number"]

    def convert(self):
        encrypt_plaintext(self.database)

    def count_plain(self):
        return self.do(lambda tx: EncryptForms(self.database, KEYS).count_remaining(tx.session, ""))


@pytest.fixture
def city(cases_database):
    city = City(cases_database)
    city.convert()
    return city


@pytest.mark.parametrize("item", [REFUND, "birth"])
@pytest.mark.parametrize("is_old", [False, True])
def test_no_form_or_digest_stays_plain_and_a_repeated_filing_is_recognised(city, item, is_old):
    number = city.submit_form(item, key="once")["number"]
    if is_old:
        store_plain_form(city.database, number)
        assert city.count_plain() > 0
        city.convert()
    assert city.count_plain() == 0
    assert city.submit_form(item, key="once")["number"] == number
    with pytest.raises(IdempotencyKeyReused):
        city.submit_form(item, key="once", telephone="13900000001")


def test_the_conversion_keeps_answers_names_and_duplicates(city):
    invoice = uuid.uuid4().hex[:18].upper()
    first, second = (city.claim(invoice_number=invoice) for _ in range(2))
    shown = city.read_case(second, REFUNDER), city.do(list_by_state)
    assert [repeat["number"] for repeat in shown[0]["repeats"]] == [first]
    for number in (first, second):
        store_plain_form(city.database, number)
    city.convert()
    assert (city.read_case(second, REFUNDER), city.do(list_by_state)) == shown


def test_a_converted_part_begins_with_its_answers_and_leaves_no_copy(city):
    city.number = city.file()["number"]
    forms = city.do(joint_parts.load_forms, city.number)
    store_plain_form(city.database, city.number)
    city.convert()
    city.decide(REGISTRATION)
    assert city.do(cases.load_form, city.parts()[INSURANCE]["number"]) == forms[INSURANCE]
    city.whole("withdraw")
    assert not city.sql("SELECT id FROM case_forms WHERE starts_with(key, :parts)", parts=f"{city.number} ")


@pytest.mark.parametrize("licence", ["2", None])
def test_a_plain_correction_of_an_encrypted_form_wins(city, licence):
    number = city.claim(key="once")
    city.do(cases.save_form, number, city.example(REFUND, held_licence="1"))
    form = city.example(REFUND, held_licence=licence)
    city.sql("UPDATE cases SET form = :form WHERE number = :number", form=json.dumps(form), number=number)
    city.convert()
    assert city.do(cases.load_form, number) == form
    found = city.do(lambda tx: cases.list_open_by_licence(tx.session, tx.actor.subject))
    assert found == ({licence: number} if licence else {})
    assert city.claim(key="once") == number


def test_a_form_that_reads_back_differently_stays_plain(city, monkeypatch):
    number, encrypt = city.claim(), store.encrypt
    form = city.do(cases.load_form, number)
    store_plain_form(city.database, number)
    with monkeypatch.context() as patch:
        patch.setattr(store, "encrypt", lambda cipher, plain, _: encrypt(cipher, plain._replace(form="{}")))
        with pytest.raises(ReadBackFailed):
            city.convert()
    assert city.sql("SELECT form FROM cases WHERE number = :number", number=number) == [form]
    city.convert()


@pytest.mark.parametrize(
    "content", ["NULL", "substr(content, 2)", "(SELECT content FROM case_forms WHERE key = :other)"]
)
def test_an_unreadable_form_stops_its_case_but_no_list(city, content, monkeypatch):
    number, other = city.claim(), city.claim()
    city.act(number, "accept", REFUNDER)
    city.sql(f"UPDATE case_forms SET content = {content} WHERE key = :number", number=number, other=other)  # noqa: S608
    try:
        with pytest.raises(UnreadableForm):
            city.read_case(number, REFUNDER)
        with pytest.raises(UnreadableForm):
            city.act(number, "approve", REFUNDER)
        listed = city.do(list_by_state)["under_way"]["items"]
        assert {case["number"]: bool(case["named"]) for case in listed} == {number: False, other: True}
        case = city.do(lambda tx: cases.load_case(tx.session, number))
        assert city.do(find_repeated, [case]) == {}, "the counter still lists the person's cases"
        with monkeypatch.context() as patch:
            patch.setattr(loaders.conditional_documents, "has_conditions", lambda _: True)
            assert number in city.do(loaders.load_for_cases, [case])
            with pytest.raises(UnreadableForm):
                city.do(loaders.load_for_case, case)

        city.sql("DELETE FROM counted_answers WHERE number = :number", number=number)
        backfill_hashes(city.database, SHIPPED, CIPHERS)
        assert city.do(is_backfill_behind, REFUND), "it may be a duplicate of any later claim"
    finally:
        city.do(cases.save_form, number, city.example(REFUND))
        backfill_hashes(city.database, SHIPPED, CIPHERS)


def test_earlier_answers_are_searched_beyond_the_first_page(city):
    numbers = [city.claim() for _ in range(3)]
    assert city.do(lambda tx: [case.number for case in iterate_answered(tx, tx.actor.subject, 2)]) == numbers[::-1]


def claim_unkeyed(tx):
    """Claim the key of an action as releases up to 0.9 did until forms were encrypted."""
    parts = (tx.actor.client, tx.actor.hand, "once")
    keys = (cooldown_keys.key_of("once", *parts), cooldown_keys.key_of("the same", *parts, '["form"]'))
    cooldown_keys.claim(tx.session, keys, KEY_TTL, tx.now)


@pytest.mark.parametrize("is_old", [False, True])
def test_a_repeated_action_is_recognised_across_an_upgrade_and_a_rotation(city, is_old):
    if is_old:
        city.do(claim_unkeyed)
    else:
        assert not city.do(is_repeated, "once", "form")
    assert city.do(lambda tx: is_repeated(replace(tx, ciphers=ciphers_of("B" * 43, KEY)), "once", "form"))
    assert city.do(is_repeated, "once", "form")
    with pytest.raises(IdempotencyKeyReused):
        city.do(is_repeated, "once", "another form")


def test_nobody_confirms_the_form_of_an_action_without_the_key(city):
    city.do(is_repeated, "once", "form")
    with pytest.raises(IdempotencyKeyReused):
        city.do(lambda tx: is_repeated(replace(tx, ciphers=ciphers_of("B" * 43)), "once", "form"))
