"""The gateway for the echo service.

It is the real application, which also checks the token, with one more route that only calls the echo service.
"""

from __future__ import annotations

import os

import uvicorn

from chassis.config.settings import load
from chassis.observability import logs
from gateway.api.authentication import CasesActor, Services
from gateway.rpc import Call, Rpc
from gateway.rpc.broker import Broker
from gateway.rpc.http_fallback import HttpTransport
from gateway.server.app import create_app
from gateway.settings import GatewaySettings


async def echo(actor: CasesActor, services: Services) -> dict[str, str]:
    return {"echo": await services.send(Call("rating", "echo", ("hello",), {}, actor))}


def main() -> None:
    logs.configure("echo")
    settings = load(GatewaySettings)
    rpc = Rpc(
        Broker(settings.amqp_uri.get_secret_value()),
        HttpTransport(settings.service_urls, settings.rpc_secret.get_secret_value()),
    )
    app = create_app(settings, rpc)
    app.add_api_route("/bench/echo", echo)
    uvicorn.run(
        app,
        port=int(os.environ["ONEHALL_BENCH_PORT"]),
        loop="uvloop",
        http="httptools",
        log_config=None,
        access_log=False,
    )


if __name__ == "__main__":
    main()
