"""The demo's page of sent messages shows them as text, and only on this machine."""

import json
from threading import Thread

import httpx2
import pytest

from cli.local.fakes import message_page
from cli.local.state import State, ports_for
from cli.local.supervisor_config import _stand_ins


@pytest.fixture
def state(tmp_path):
    return State(tmp_path)


@pytest.fixture
def client(state):
    with message_page.make_server("127.0.0.1", 0, state) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        with httpx2.Client(base_url=f"http://127.0.0.1:{server.server_port}", trust_env=False) as client:
            yield client
        server.shutdown()


def test_messages_stay_text(state, client):
    assert client.get("/?lang=unknown").text.count("None yet.") == 3
    (state.mail / "new").mkdir(parents=True)
    (state.mail / "new" / "1").write_text("To: <b@example.org>\nSubject: <b>subject\n\n<b>body")
    state.sms.mkdir()
    (state.sms / "1.json").write_text(json.dumps({"to": "+8619900000001", "text": "<b>code"}))
    html = client.get("/").text
    assert "<b>" not in html
    assert all(f"&lt;b&gt;{word}" in html for word in ("subject", "body", "code"))


def test_the_page_responds_only_under_this_machines_name(client):
    assert client.get("/", headers={"Host": "localhost:10603"}).status_code == 200
    assert client.get("/", headers={"Host": "other.example:10603"}).status_code == 403
    assert client.get("/secrets.json").status_code == 404


def test_the_newest_whole_events_of_a_long_file_come_first(state):
    events = ({"type": "case.submitted", "time": "2026-01-05T08:00:00Z", "subject": str(n)} for n in range(3_000))
    state.received_events.write_text("".join(f"{json.dumps(event)}\n" for event in events) + '{"type": "ca')
    assert state.received_events.stat().st_size > message_page.TAIL_BYTES
    shown = message_page.list_events(state.received_events)
    assert [int(message.about) for message in shown] == list(range(2_999, 2_979, -1))


@pytest.mark.parametrize("is_demo", [True, False])
def test_only_the_demo_serves_its_messages(state, is_demo):
    assert ("messages" in _stand_ins(state, ports_for(8000, 1), {}, is_demo=is_demo)) == is_demo
