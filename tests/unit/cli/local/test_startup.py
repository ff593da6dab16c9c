"""What a local platform loads while its broker starts."""

from cli.local.state import State, ports_for
from cli.local.supervisor_config import all_programs, before_broker
from onehall.contracts.topology import SERVICES

EXTERNAL_SERVERS = dict.fromkeys(
    ("AMQP_URI", *(f"ONEHALL_{name.upper()}_DATABASE_URL" for name in SERVICES)), "elsewhere"
)


def test_the_slowest_load_first_and_relays_wait_for_the_broker(tmp_path):
    first, *others = (
        each.name for each in before_broker(all_programs(State(tmp_path), ports_for(8000, 1), 1, EXTERNAL_SERVERS))
    )
    assert first == "gateway"
    assert set(others[:4]) == set(SERVICES)
    assert set(others[4:]) == {"logout-identity", "registries-cases", "sender-notify", "seals-cases"}
