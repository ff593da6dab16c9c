"""What the seal service sends is read by its declared type, and a refusal stays one whatever its body is."""

from __future__ import annotations

import asyncio
import json

import httpx2
import pytest

from gateway.official_seals.http_service import HttpSealService
from gateway.official_seals.service import Document, NoAnswer, Place, Refused, Sealed

DOCUMENT = Document(id="1", pdf=b"%PDF", place=Place(1, 0, 0, 1, 1), data={}, identifier=None)


def seal(status: int, content: object) -> Sealed:
    response = httpx2.Response(status, stream=httpx2.ByteStream(json.dumps(content).encode()))
    http = httpx2.AsyncClient(base_url="https://seals.example", transport=httpx2.MockTransport(lambda _: response))
    return asyncio.run(HttpSealService(http).seal(DOCUMENT))


@pytest.mark.parametrize("identifier", ["7", 7])
def test_a_text_or_a_number_names_a_seal(identifier: object) -> None:
    assert seal(202, {"identifier": identifier}).identifier == "7"


@pytest.mark.parametrize("identifier", [None, True, ["7"], {"id": 7}])
def test_another_value_names_no_seal(identifier: object) -> None:
    with pytest.raises(NoAnswer):
        seal(202, {"identifier": identifier})


@pytest.mark.parametrize("content", [{"reason": ""}, {"reason": " "}, {"reason": None}, {"detail": "expired"}, []])
def test_a_refusal_without_a_reason_is_still_a_refusal(content: object) -> None:
    with pytest.raises(Refused, match=r"^no-reason$"):
        seal(422, content)
