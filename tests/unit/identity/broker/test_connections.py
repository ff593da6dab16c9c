"""What we conclude from the broker's list of consumers, which is some seconds old."""

from datetime import UTC, datetime, timedelta

from services.identity.broker.connections import MAX_CONNECTIONS, ConnectionCloser
from services.identity.broker.management import Connection, Consumer
from services.identity.core.clients.domain import Client

NOON = datetime(2026, 11, 24, 12, tzinfo=UTC)
LONGEST = timedelta(seconds=24)
CLIENT = Client("program", "Program", scopes=("events",), department="civil-affairs")


class FakeConnectionList:
    """A fake of the broker's list of connections. It has one connection, with the consumers that the list shows now."""

    def __init__(self):
        self.tags = ["reader"]
        self.is_closed = False

    def connections(self):
        return [] if self.is_closed else [Connection("a -> b", "program", NOON)]

    def consumers(self):
        return [Consumer("a -> b", 1, tag) for tag in self.tags]

    def close_connection(self, _name, _reason):
        self.is_closed = True


def test_a_proof_holds_though_its_consumer_is_gone_and_the_next_one_is_not_listed_yet():
    shown = FakeConnectionList()
    closer = ConnectionCloser(shown, LONGEST, "onehall")

    def check_at(second, *tags):
        shown.tags = ["reader", *tags]
        closer.check([CLIENT], NOON + timedelta(seconds=second))
        return shown.is_closed

    assert not check_at(0)
    assert not check_at(10, "first-proof")
    assert not check_at(30)
    assert not check_at(33, "second-proof")
    assert not check_at(57)
    assert check_at(58)


def test_of_a_client_with_too_many_connections_the_newest_are_closed():
    many = [Connection(f"{n}", "program", NOON + timedelta(seconds=n)) for n in range(MAX_CONNECTIONS + 3)]
    others = [Connection("other", "neighbour", NOON + timedelta(hours=1))]
    shown = FakeConnectionList()
    closed = {}
    shown.connections = lambda: [*reversed(many), *others]
    shown.close_connection = closed.__setitem__
    neighbour = Client("neighbour", "Neighbour", scopes=("events",), department="transport")
    ConnectionCloser(shown, timedelta(days=1), "onehall").check([CLIENT, neighbour], NOON + timedelta(hours=2))
    assert closed == {connection.name: "the client has too many connections" for connection in many[MAX_CONNECTIONS:]}
