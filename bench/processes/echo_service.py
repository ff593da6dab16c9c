"""The echo service. Its only RPC method returns its argument. It is the baseline for other benchmarks."""

from chassis.runtime.rpc import rpc
from chassis.runtime.service import Service


class EchoService(Service):
    # the name of any service that has a database, because the base class needs the URL of one
    name = "rating"

    @rpc
    def echo(self, value: str) -> str:
        return value
