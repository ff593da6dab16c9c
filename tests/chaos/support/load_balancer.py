"""A TCP load balancer, as in front of several replicas in production: one host and port, and behind it whichever
backend accepts the connection."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer

Address = tuple[str, int]


class Balancer(ThreadingTCPServer):
    """The backends may change while it runs, and established connections are left alone. The first that accepts gets
    all."""

    allow_reuse_address = True
    daemon_threads = True
    block_on_close = False
    request_queue_size = 128

    def __init__(self, backends: list[Address]) -> None:
        super().__init__(("127.0.0.1", 0), _Relayed)
        self.port = self.server_address[1]
        self._backends = tuple(backends)
        self._lock = threading.Lock()

    def add(self, address: Address) -> None:
        with self._lock:
            self._backends += (address,)

    def remove(self, address: Address) -> None:
        with self._lock:
            self._backends = tuple(each for each in self._backends if each != address)

    def connect_to_backend(self) -> socket.socket:
        for address in self._backends:
            with suppress(OSError):
                return socket.create_connection(address, timeout=1)
        raise ConnectionRefusedError("nobody takes connections")


class _Relayed(BaseRequestHandler):
    server: Balancer

    def handle(self) -> None:
        with suppress(OSError), self.server.connect_to_backend() as one:
            one.settimeout(None)
            for end in (one, self.request):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            threading.Thread(target=_copy, args=(one, self.request), daemon=True).start()
            _copy(self.request, one)


def _copy(source: socket.socket, target: socket.socket) -> None:
    """Until either side ends; then both do."""
    with suppress(OSError):
        while data := source.recv(65536):
            target.sendall(data)
    for end in (source, target):
        with suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)


@contextmanager
def balanced(backends: list[Address]) -> Iterator[Balancer]:
    with Balancer(backends) as balancer:
        threading.Thread(target=balancer.serve_forever, daemon=True).start()
        try:
            yield balancer
        finally:
            balancer.shutdown()
