"""Request batching: concurrent callers with the same request share one RPC."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from typing import Any

import pytest

from gateway.rpc import batching
from gateway.rpc.batching import RpcBatcher
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ServiceUnavailable

CALLERS = [Actor(f"sub-{number}", "web") for number in range(5)]


class Service:
    """A fake service that takes the requests of several people in one RPC. It responds when `awake` is set. It never
    responds for the subject `hangs`, and fails for the subject `wrong`."""

    def __init__(self, hangs: str = "", wrong: str = "", error: Exception | None = None) -> None:
        self.batches: list[list[str]] = []
        self.awake = asyncio.Event()
        self._hangs, self._wrong, self._error = hangs, wrong, error

    async def answer(self, actors: Sequence[Actor]) -> Sequence[Any]:
        subjects = [actor.subject for actor in actors]
        self.batches.append(subjects)
        await self.awake.wait()
        if self._hangs in subjects:
            await asyncio.Event().wait()
        if self._wrong in subjects:
            raise ValueError(self._wrong)
        if self._error:
            raise self._error
        return [subject.upper() for subject in subjects]


async def request_all(service: Service, of: RpcBatcher) -> list[asyncio.Task[Any]]:
    tasks = [asyncio.create_task(of.result_for(CALLERS[0]))]
    while not service.batches:
        await asyncio.sleep(0)
    tasks += [asyncio.create_task(of.result_for(caller)) for caller in CALLERS[1:]]
    await asyncio.sleep(0)
    service.awake.set()
    return tasks


def test_requests_during_a_call_join_the_next_batch() -> None:
    async def scenario() -> None:
        service = Service()
        results = await asyncio.gather(*await request_all(service, RpcBatcher(service.answer)))
        assert results == [f"SUB-{number}" for number in range(5)]
        assert service.batches == [["sub-0"], ["sub-1", "sub-2", "sub-3", "sub-4"]]

    asyncio.run(scenario())


def test_error_propagates_to_all_callers() -> None:
    async def scenario() -> None:
        service = Service(error=ServiceUnavailable("identity"))
        results = await asyncio.gather(*await request_all(service, RpcBatcher(service.answer)), return_exceptions=True)
        assert [type(answer) for answer in results] == [ServiceUnavailable] * 5

    asyncio.run(scenario())


def test_one_failing_request_does_not_fail_the_batch() -> None:
    async def scenario() -> None:
        service = Service(wrong="sub-2")
        results = await asyncio.gather(*await request_all(service, RpcBatcher(service.answer)), return_exceptions=True)
        assert [type(answer) for answer in results] == [str, str, ValueError, str, str]

    asyncio.run(scenario())


def test_hanging_batch_does_not_block_the_next(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(batching, "MAX_WAIT_SECONDS", 0.01)

    async def scenario() -> None:
        service = Service(hangs="sub-0")
        first, *others = await request_all(service, RpcBatcher(service.answer))
        async with asyncio.timeout(30):
            assert len(await asyncio.gather(*others)) == 4
        assert not first.done()
        first.cancel()

    asyncio.run(scenario())


def test_cancelled_caller_does_not_affect_the_others() -> None:
    async def scenario() -> None:
        service = Service()
        first, second, *others = await request_all(service, RpcBatcher(service.answer))
        second.cancel()
        assert len(await asyncio.gather(first, *others)) == 4

    asyncio.run(scenario())
