"""Request batching: concurrent callers with the same request share one RPC."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from typing import Any

import pytest

from contracts.actors import Actor
from contracts.errors import ServiceUnavailable
from gateway.rpc import batching
from gateway.rpc.batching import Together

CALLERS = [Actor(f"sub-{number}", "web") for number in range(5)]


class Service:
    """A fake service that takes the requests of several people in one RPC. It responds when `awake` is set. It never
    responds for the subject `hangs`, and fails for the subject `wrong`."""

    def __init__(self, hangs: str = "", wrong: str = "", error: Exception | None = None) -> None:
        self.asked: list[list[str]] = []
        self.awake = asyncio.Event()
        self._hangs, self._wrong, self._error = hangs, wrong, error

    async def answer(self, actors: Sequence[Actor]) -> Sequence[Any]:
        subjects = [actor.subject for actor in actors]
        self.asked.append(subjects)
        await self.awake.wait()
        if self._hangs in subjects:
            await asyncio.Event().wait()
        if self._wrong in subjects:
            raise ValueError(self._wrong)
        if self._error:
            raise self._error
        return [subject.upper() for subject in subjects]


async def ask_all(service: Service, of: Together) -> list[asyncio.Task[Any]]:
    asking = [asyncio.create_task(of.answer_for(CALLERS[0]))]
    while not service.asked:
        await asyncio.sleep(0)
    asking += [asyncio.create_task(of.answer_for(caller)) for caller in CALLERS[1:]]
    await asyncio.sleep(0)
    service.awake.set()
    return asking


def test_who_asks_meanwhile_goes_with_the_next_question() -> None:
    async def story() -> None:
        service = Service()
        answers = await asyncio.gather(*await ask_all(service, Together(service.answer)))
        assert answers == [f"SUB-{number}" for number in range(5)]
        assert service.asked == [["sub-0"], ["sub-1", "sub-2", "sub-3", "sub-4"]]

    asyncio.run(story())


def test_an_error_reaches_all_who_have_asked() -> None:
    async def story() -> None:
        service = Service(error=ServiceUnavailable("identity"))
        answers = await asyncio.gather(*await ask_all(service, Together(service.answer)), return_exceptions=True)
        assert [type(answer) for answer in answers] == [ServiceUnavailable] * 5

    asyncio.run(story())


def test_one_who_has_no_answer_keeps_nobody_from_theirs() -> None:
    async def story() -> None:
        service = Service(wrong="sub-2")
        answers = await asyncio.gather(*await ask_all(service, Together(service.answer)), return_exceptions=True)
        assert [type(answer) for answer in answers] == [str, str, ValueError, str, str]

    asyncio.run(story())


def test_a_question_that_hangs_holds_up_nobody(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(batching, "LONGEST_WAIT", 0.01)

    async def story() -> None:
        service = Service(hangs="sub-0")
        first, *others = await ask_all(service, Together(service.answer))
        async with asyncio.timeout(30):
            assert len(await asyncio.gather(*others)) == 4
        assert not first.done()
        first.cancel()

    asyncio.run(story())


def test_who_has_gone_disturbs_nobody() -> None:
    async def story() -> None:
        service = Service()
        first, second, *others = await ask_all(service, Together(service.answer))
        second.cancel()
        assert len(await asyncio.gather(first, *others)) == 4

    asyncio.run(story())
