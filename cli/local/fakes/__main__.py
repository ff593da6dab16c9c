"""Runs the fake servers (the process `stand-ins`) that replace external systems: mail, text messages, registers, seals,
logins and the virus scanner. The demo's second site and its page of sent messages run with them.

They share one process, because each alone would need as much memory as all of them together. Only the servers that are
given a port are started.
"""

from __future__ import annotations

import argparse
import asyncio
import os
from http.server import HTTPServer
from pathlib import Path
from threading import Thread

import uvloop

from cli.local.fakes import (
    external_logins,
    mail_sink,
    message_page,
    population_registry,
    seal_service,
    sms_provider,
    virus_scanner,
)
from cli.local.fakes.library_server import LibraryServer
from cli.local.fakes.sms_receipts import Receipts
from cli.local.fakes.wechat import Wechat
from cli.local.fakes.wecom import Wecom
from cli.local.fakes.zheliban import Zheliban
from cli.local.state import State
from services.identity.demo import CLIENT_SECRET, LIBRARY
from services.identity.demo_external_logins import ZHELIBAN

HOST = "127.0.0.1"


async def serve(given: argparse.Namespace) -> None:
    if given.registry:
        _serve_in_a_thread(population_registry.make_server(HOST, given.registry, population_registry.Register()))
    if given.seals:
        port, folder = given.seals
        _serve_in_a_thread(seal_service.make_server(HOST, int(port), seal_service.SealService(Path(folder))))
    if given.sms:
        port, folder, receipts = given.sms
        site = receipts.removesuffix(sms_provider.RECEIPTS_PATH)
        # on the demo's tour, one person gets the messages of several days within a minute
        usual_pause = 0 if given.messages else sms_provider.SAME_NUMBER_SECONDS
        pause = float(os.environ.get(sms_provider.PAUSE_VARIABLE, usual_pause))
        report = Receipts(receipts).post_later
        provider = sms_provider.Provider(Path(folder), site=site, same_number_seconds=pause, report=report)
        _serve_in_a_thread(sms_provider.make_server(HOST, int(port), provider))
    if given.logins:
        port, gateway = given.logins
        known = (Zheliban(f"{gateway}/login/from/{ZHELIBAN}"), Wecom(), Wechat())
        _serve_in_a_thread(external_logins.make_server(HOST, int(port), known))
    if given.library:
        port, issuer = given.library
        _serve_in_a_thread(LibraryServer(HOST, int(port), issuer, LIBRARY, CLIENT_SECRET))
    if given.messages:
        port, folder = given.messages
        _serve_in_a_thread(message_page.make_server(HOST, int(port), State(Path(folder))))
    servers = []
    if given.clamd:
        servers.append(await virus_scanner.serve(HOST, given.clamd))
    if given.smtp:
        port, folder = given.smtp
        servers.append(await mail_sink.serve(HOST, int(port), Path(folder)))
    await asyncio.gather(*(server.serve_forever() for server in servers), asyncio.Event().wait())


def _serve_in_a_thread(server: HTTPServer) -> None:
    Thread(target=server.serve_forever, daemon=True).start()


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--registry", type=int, metavar="PORT")
    parser.add_argument("--seals", nargs=2, metavar=("PORT", "FOLDER"))
    parser.add_argument("--sms", nargs=3, metavar=("PORT", "FOLDER", "RECEIPTS"))
    parser.add_argument("--logins", nargs=2, metavar=("PORT", "GATEWAY"))
    parser.add_argument("--library", nargs=2, metavar=("PORT", "ISSUER"))
    parser.add_argument("--messages", nargs=2, metavar=("PORT", "STATE"))
    parser.add_argument("--clamd", type=int, metavar="PORT")
    parser.add_argument("--smtp", nargs=2, metavar=("PORT", "FOLDER"))
    return parser.parse_args()


if __name__ == "__main__":
    uvloop.run(serve(_arguments()))
