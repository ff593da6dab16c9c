"""Nameko extensions of which each service has one: its HTTP server and its database."""

from __future__ import annotations

from nameko.extensions import SharedExtension

from chassis.config.settings import database_url
from chassis.db.database import Database
from chassis.observability import http_server


class HttpServer(SharedExtension):
    """The HTTP server of a service. Other extensions call `add` for their routes in `setup`. The server runs from
    `start` to `stop`."""

    def __init__(self) -> None:
        super().__init__()
        self._routes: dict[str, http_server.Application] = {}
        self._checks: dict[str, list[http_server.Check]] = {}

    def add_check(self, path: str, passes: http_server.Check) -> None:
        """Add a condition to a health probe, such as `/readyz`. The probe succeeds only if all its conditions are
        true."""
        checks = self._checks.setdefault(path, [])
        checks.append(passes)
        self.add(path, http_server.check(lambda: all(condition() for condition in checks)))

    def add(self, path: str, application: http_server.Application) -> None:
        self._routes[path] = application

    def start(self) -> None:
        settings = self.container.config["settings"]
        self._server = http_server.serve(settings.http_host, settings.http_port, self._routes)

    def stop(self) -> None:
        self._server.stop()


class ServiceDatabase(SharedExtension):
    """The service's own database. If the server is down, only the call that needs it fails, and the process
    continues."""

    http = HttpServer()

    def setup(self) -> None:
        self.database = Database(database_url(self.container.service_name), pool_size=self.container.max_workers)
        self.http.add_check("/readyz", self.database.is_reachable)

    def stop(self) -> None:
        self.database.dispose()
