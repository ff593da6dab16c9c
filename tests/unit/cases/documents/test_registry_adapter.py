"""The adapter to registers of evidence, against the local registers over HTTP."""

from __future__ import annotations

import asyncio
import json
import logging
import threading
from collections.abc import Iterator

import pytest

from cli.local.fakes import evidence_registries
from cli.local.fakes.evidence_registries import BIRTHS, HOSPITAL_SECRET, HOUSEHOLDS_SECRET
from cli.local.fakes.population_registry import CLIENT_ID, Register, demo_names, make_server
from services.cases.catalogue.evidence_kinds import all_kinds
from services.cases.catalogue.source import templates
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.registries import adapter
from services.cases.documents.registries.adapter import (
    MAX_RESPONSE_BYTES,
    Answer,
    HttpRegistry,
    NoAnswer,
    Question,
    Result,
    open_registry,
)

MOTHER = BIRTHS["Z510000001"]["mother_id_number"]
BIRTH = all_kinds()["birth-medical-certificate"]


@pytest.fixture
def register() -> Register:
    return Register()


@pytest.fixture
def url(register: Register) -> Iterator[str]:
    server = make_server("127.0.0.1", 0, register)
    thread = threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_address[1]}"
    server.shutdown()
    server.server_close()
    thread.join(5)


def birth(number: str, mother: str = MOTHER) -> Question:
    keys = {"certificate_number": number, "mother_id_number": mother}
    return Question("0b6b0c4e-0000-4000-8000-000000000001", BIRTH, keys, "birth-registration")


def look_up_all(url: str, *questions: Question, secret: str = HOSPITAL_SECRET) -> list[Answer | NoAnswer]:
    async def run() -> list[Answer | NoAnswer]:
        registry = open_registry(url, CLIENT_ID, secret)
        try:
            return [await _look_up_or_error(registry, question) for question in questions]
        finally:
            await registry.close()

    return asyncio.run(run())


async def _look_up_or_error(registry: HttpRegistry, question: Question) -> Answer | NoAnswer:
    try:
        return await registry.look_up(question)
    except NoAnswer as error:
        return error


def test_hospital_provides_a_birth_record(url: str, register: Register) -> None:
    (answer,) = look_up_all(f"{url}/hospital", birth("Z510000001"))
    assert isinstance(answer, Answer)
    assert (answer.result, answer.fields["child_name"]) == (Result.PROVIDED, "陈安安")
    assert register.others["/hospital"].request_keys == ["0b6b0c4e-0000-4000-8000-000000000001"]


def test_a_household_is_found_by_the_number_of_one_who_lives_there(url: str) -> None:
    number, name = next(iter(demo_names().items()))
    question = Question("1", all_kinds()["household-register"], {"id_number": number}, "birth-registration")
    (answer,) = look_up_all(f"{url}/households", question, secret=HOUSEHOLDS_SECRET)
    assert isinstance(answer, Answer)
    assert answer.fields["head_name"] == name


@pytest.mark.parametrize(
    ("number", "mother", "result"),
    [
        ("Z999999999", MOTHER, Result.NOT_FOUND),
        # the number of the certificate alone opens nobody's record
        ("Z510000001", "110101189001010019", Result.NOT_FOUND),
        ("C000000001", MOTHER, Result.NEEDS_CITIZEN),
    ],
)
def test_lookup_reports_not_found_or_needs_citizen(url: str, number: str, mother: str, result: Result) -> None:
    (answer,) = look_up_all(f"{url}/hospital", birth(number, mother))
    assert answer == Answer(result)


@pytest.mark.parametrize(
    ("number", "word", "retry_after"),
    [("U000000001", "status-503", 2), ("L000000001", "status-429", 2)],
)
def test_503_and_429_raise_no_answer_with_retry_after(url: str, number: str, word: str, retry_after: float) -> None:
    (answer,) = look_up_all(f"{url}/hospital", birth(number))
    assert isinstance(answer, NoAnswer)
    assert (answer.word, answer.retry_after) == (word, retry_after)


def test_slow_registry_times_out(url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(adapter, "ANSWER_SECONDS", 0.2)
    monkeypatch.setattr(evidence_registries, "SLOW_SECONDS", 0.6)
    (answer,) = look_up_all(f"{url}/hospital", birth("W000000001"))
    assert isinstance(answer, NoAnswer)
    assert answer.word in ("timeout", "ReadTimeout")


@pytest.mark.parametrize(
    ("path", "secret", "word"),
    [
        ("/hospital", "wrong", "token-401"),
        # the secret of another register
        ("/hospital", HOUSEHOLDS_SECRET, "token-401"),
        # a wrong URL does not mean that the register has searched and found nothing
        ("/nowhere", HOSPITAL_SECRET, "token-404"),
    ],
)
def test_wrong_secret_or_url_fails_at_the_token_request(url: str, path: str, secret: str, word: str) -> None:
    (answer,) = look_up_all(f"{url}{path}", birth("Z510000001"), secret=secret)
    assert isinstance(answer, NoAnswer)
    assert answer.word == word


def test_connection_error_raises_no_answer(url: str) -> None:
    (answer,) = look_up_all("http://127.0.0.1:9", birth("Z510000001"))
    assert isinstance(answer, NoAnswer)
    assert answer.word == "ConnectError"


def test_token_is_cached_and_renewed_when_rejected(url: str, register: Register) -> None:
    tokens = register._tokens_of["/hospital"].tokens

    async def run() -> tuple[int, int]:
        registry = open_registry(f"{url}/hospital", CLIENT_ID, HOSPITAL_SECRET)
        await registry.look_up(birth("Z510000001"))
        await registry.look_up(birth("Z510000002"))
        once = len(tokens)
        tokens.clear()
        await registry.look_up(birth("Z510000001"))
        await registry.close()
        return once, len(tokens)

    assert asyncio.run(run()) == (1, 1)


@pytest.mark.parametrize(
    ("status", "body", "word"),
    [
        (200, b"<html>", "unreadable"),
        (200, b'{"result": "perhaps"}', "unreadable"),
        (200, b"[]", "unreadable"),
        (200, b'{"result": "not-found"}', "status-200"),
        (404, b'{"error": "no such page"}', "unreadable"),
        (404, b'{"result": "provided"}', "status-404"),
        (302, b'{"result": "provided"}', "status-302"),
        (404, b" " * (MAX_RESPONSE_BYTES + 1), "too-large"),
    ],
)
def test_invalid_response_raises_no_answer(
    url: str, register: Register, monkeypatch: pytest.MonkeyPatch, status: int, body: bytes, word: str
) -> None:
    (answer,) = _look_up_with_response(url, register, monkeypatch, status, body)
    assert isinstance(answer, NoAnswer)
    assert answer.word == word


@pytest.mark.parametrize(
    "change",
    [
        {"fields": None},
        {"fields": {"more": "than we know"}},
        {"valid_until": "soon"},
        {"valid_until": 0},
        {"valid_until": False},
        {"holder_number": 0},
        {"padding": " " * MAX_RESPONSE_BYTES},
    ],
)
def test_the_holder_of_an_invalid_document_uploads_it(url: str, register: Register, change: dict[str, object]) -> None:
    hospital = register.others["/hospital"]
    status, payload, headers = hospital.find(BIRTH.code, birth("Z510000001").keys)
    hospital.find = lambda kind, keys: (status, payload | change, headers)
    (answer,) = look_up_all(f"{url}/hospital", birth("Z510000001"))
    assert isinstance(answer, Answer)
    assert (answer.result, answer.fields) == (Result.NEEDS_CITIZEN, {})


def _look_up_with_response(
    url: str, register: Register, monkeypatch: pytest.MonkeyPatch, status: int, body: bytes
) -> list[Answer | NoAnswer]:
    monkeypatch.setattr(json, "dumps", _dumps_with_raw_body(json.dumps, body))
    register.others["/hospital"].find = lambda kind, keys: (status, {"_": "raw"}, {"Location": f"{url}/elsewhere"})
    return look_up_all(f"{url}/hospital", birth("Z510000001"))


def _dumps_with_raw_body(dumps, body):
    """Return a function that turns the register's responses into JSON. It returns `body` for the response `{"_":
    "raw"}`, and calls `dumps` for all others."""
    return lambda content, **more: body.decode() if content == {"_": "raw"} else dumps(content, **more)


def test_lookup_keys_appear_in_no_log_or_repr(url: str, caplog: pytest.LogCaptureFixture) -> None:
    with caplog.at_level(logging.DEBUG):
        look_up_all(f"{url}/hospital", birth("U000000001"), birth("Z510000001"), birth("B000000001"))
    assert MOTHER not in caplog.text
    assert "Z510000001" not in caplog.text
    assert MOTHER not in repr(birth("Z510000001"))


def test_every_kind_is_a_catalogue_document_with_translated_fields() -> None:
    own = {"code": "copy", "department": "civil-affairs", "region": "511602"}
    items = [compile_item(templates.copy(name, own).content, "copy", online=True) for name in templates.names()]
    items += [item.description for item in shipped().all()]
    documents = {proof for item in items for each in item.get("documents", ()) for proof in each["proofs"]}
    for kind in all_kinds().values():
        assert kind.code in documents
        assert set(kind.required) <= set(kind.fields)
        assert kind.methods.keys() == kind.fields.keys()
        for field in kind.fields.values():
            assert set(field["x-title"]) == {"zh-Hans", "zh-Hant", "en"}
            assert all(set(label) == {"zh-Hans", "zh-Hant", "en"} for label in field.get("x-labels", {}).values())
