"""The echo service. Its only call returns its argument. Other figures are compared with the speed of this call."""

from chassis.runtime.rpc import rpc
from chassis.runtime.service import Service


class EchoService(Service):
    # the name of any service that has a database, because the base class needs the address of one
    name = "rating"

    @rpc
    def echo(self, value: str) -> str:
        return value
