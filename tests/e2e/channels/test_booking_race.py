"""Replicas that book at the same moment do not exceed the places. Each is called directly, so that both take part."""

from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from uuid import uuid4

import httpx2
import pytest

from gateway.rpc.calls import fields_of, result_of
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed
from tests.support.servers.processes import SLOW

pytestmark = [pytest.mark.long, pytest.mark.no_retry, pytest.mark.replicated("cases")]

LINE = ("residence-permit", "civic-centre")


def test_of_fifty_people_at_two_replicas_three_get_the_three_places(platform):
    first, second = (each.environment for each in platform.programs if each.process == "cases")
    people, start = [Actor(str(uuid4()), "web", acr=3) for _ in range(50)], Barrier(50)

    def call(replica, person, method, *arguments):
        response = client.post(
            f"http://127.0.0.1:{replica['ONEHALL_HTTP_PORT']}/rpc/{method}",
            json={"args": arguments, "kwargs": {}, "context": {"actor": fields_of(person)}},
            headers={"Authorization": f"Bearer {replica['ONEHALL_RPC_SECRET']}"},
        )
        return result_of(response.raise_for_status().json())

    def book(replica, person):
        start.wait(SLOW)
        try:
            return call(replica, person, "book_time", *LINE, at)
        except ActionNotAllowed as error:
            return error.args[1]

    with httpx2.Client(trust_env=False) as client, ThreadPoolExecutor(50) as pool:
        day = call(first, people[0], "get_free_times", *LINE)["days"][5]
        at = call(first, people[0], "get_free_times", *LINE, day)["times"][0]
        results = pool.map(book, [first, second] * 25, people)
        booked = [(person, result) for person, result in zip(people, results, strict=True) if result != "full"]
        assert len(booked) == 3
        assert at not in call(second, people[0], "get_free_times", *LINE, day)["times"]
        for person, booking in booked:
            call(second, person, "cancel_booking", booking)
        assert at in call(first, people[0], "get_free_times", *LINE, day)["times"]
