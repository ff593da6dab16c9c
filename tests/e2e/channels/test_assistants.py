"""The official clients of the Model Context Protocol call each tool of the demo."""

import asyncio

import httpx2
import pytest
from mcp import Client

from tests.support.servers.third_party_clients import play

pytestmark = pytest.mark.slow


async def call_each(url, calls, mode):
    async with Client(url, mode=mode) as client:
        tools = (await client.list_tools()).tools
        assert all(tool.annotations.read_only_hint for tool in tools)
        return {tool.name: (await client.call_tool(tool.name, calls[tool.name])).structured_content for tool in tools}


CLIENTS = {
    "python": lambda url, calls: asyncio.run(call_each(url, calls, "auto")),
    "python with a handshake": lambda url, calls: asyncio.run(call_each(url, calls, "legacy")),
    "typescript": lambda url, calls: play("mcp_client", str, url=url, calls=calls),
}


@pytest.fixture(scope="module")
def case(people):
    number = people.file().json()["number"]
    missing = {"note": "Please send your card.", "missing": [{"document": "identity-card"}]}
    people.act("officer", number, "request_correction", **missing).raise_for_status()
    return people.sign_in("citizen").get(f"/api/v1/cases/{number}").json()


@pytest.mark.parametrize("client", CLIENTS)
def test_a_client_finds_a_service_reads_what_it_needs_and_tells_progress(issuer, case, client):
    calls = {
        "find_services": {"words": "办居住证", "district": "广安区", "applicant": "person"},
        "describe_service": {"code": "residence-permit", "language": "en"},
        "get_progress": {"progress_code": case["progress_code"]},
    }
    results = CLIENTS[client](f"{issuer}/mcp", calls)

    assert results["find_services"]["services"][0]["code"] == "residence-permit"
    described = results["describe_service"]
    page = httpx2.get(described["url"]).text
    assert described["documents"]
    for text in (
        described["fee"],
        *described["time_limit"],
        *(document["name"] for document in described["documents"]),
    ):
        assert text.replace("'", "&#39;") in page

    progress = results["get_progress"]
    assert progress.pop("url") == f"{issuer}/cases/{case['number']}?lang=zh-Hans"
    assert progress.pop("summary") in httpx2.post(f"{issuer}/progress", data={"code": case["progress_code"]}).text
    assert progress == httpx2.get(f"{issuer}/api/v1/progress/{case['number']}?code={case['progress_code']}").json()
