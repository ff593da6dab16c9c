"""The store of files on servers that speak S3: moto, a stricter one that refuses what the servers of other makers
refuse, and SeaweedFS."""

from __future__ import annotations

import asyncio
import hashlib
import json
import os
import socket
import subprocess
import sys
import threading
import tracemalloc
import uuid
from collections.abc import AsyncIterator, Iterator
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import httpx2
import pytest
import trustme
from pydantic import SecretStr
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect

from chassis.formats.errors import FileRefused
from chassis.formats.type_detection import inspect
from gateway.files import s3
from gateway.files.encryption import FileKeys
from gateway.files.object_writer import BLOCK
from gateway.files.reencryption import reencrypt
from gateway.files.store import STORE_ERRORS, FileMissing, FileStore, translate_store_errors
from gateway.files.upload_streaming import part_name, receive
from gateway.settings import GatewaySettings
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.files import MAX_BYTES
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.factories.sample_files import MEGABYTE, PDF
from tests.support.fakes.strict_s3 import FOR_BUCKETS
from tests.support.servers import seaweedfs
from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

BUCKET = "files"
LARGE = PDF[:-6] + os.urandom(1024) * (12 * 1024) + PDF[-6:]
"""A file of twelve megabytes. This is more than one part of a multipart upload can have."""


@pytest.fixture(scope="module")
def certificate(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A self-signed certificate, with its key in the same file."""
    file = tmp_path_factory.mktemp("s3") / "server.pem"
    issuer = trustme.CA()
    issued = issuer.issue_cert("127.0.0.1")
    file.write_bytes(
        b"".join(part.bytes() for part in (issued.private_key_pem, *issued.cert_chain_pems, issuer.cert_pem))
    )
    return file


@pytest.fixture(scope="module", params=["amazon", "others", pytest.param("seaweedfs", marks=pytest.mark.long)])
def address(request: pytest.FixtureRequest, certificate: Path) -> Iterator[str]:
    if request.param == "seaweedfs":
        with seaweedfs.serving(BUCKET) as endpoint_url:
            yield endpoint_url
        return
    port = free_port()
    is_strict = request.param == "others"
    command = (
        ["tests.support.fakes.strict_s3", str(port), str(certificate)]
        if is_strict
        else ["moto.server", "-p", str(port)]
    )
    server = subprocess.Popen(
        [sys.executable, "-m", *command],
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    )
    endpoint_url = f"http{'s' if is_strict else ''}://127.0.0.1:{port}"
    try:
        wait_until("the server answers", lambda: is_up(endpoint_url))
        httpx2.put(f"{endpoint_url}/{BUCKET}", verify=False).raise_for_status()
        yield endpoint_url
    finally:
        server.kill()
        server.wait()


def is_up(endpoint_url: str) -> bool:
    try:
        return httpx2.get(f"{endpoint_url}/moto-api/data.json", timeout=5, verify=False).is_success
    except httpx2.TransportError:
        return False


def options(endpoint_url: str) -> dict[str, object]:
    server = {"endpoint_url": endpoint_url, "region_name": "us-east-1", "verify": False}
    return {"key": "k", "secret": "s", "client_kwargs": server}


def client(address: str) -> Any:
    system, _ = s3.open_bucket(f"s3://{BUCKET}", options(address))
    return system


def create_bucket(address: str) -> str:
    name = uuid.uuid4().hex
    httpx2.put(f"{address}/{name}", verify=False).raise_for_status()
    return name


@pytest.fixture
def store(address: str) -> FileStore:
    return FileStore(f"s3://{BUCKET}/attachments", options(address), keys=FILE_KEYS)


async def pieces(content: bytes) -> AsyncIterator[bytes]:
    for at in range(0, len(content), 64 * 1024):
        yield content[at : at + 64 * 1024]


def put(store: FileStore, file_id: str, content: bytes, offset: int = 0) -> tuple[str, int]:
    name = part_name(offset)
    return name, asyncio.run(receive(pieces(content), store, file_id, name, MAX_BYTES))


def test_files_are_listed_by_the_beginning_of_their_ids_with_their_last_write(address: str) -> None:
    store = FileStore(f"s3://{create_bucket(address)}/attachments", options(address), keys=FILE_KEYS)
    first, second = (digit + str(uuid.uuid4())[1:] for digit in "ab")
    for file in (first, first, second):
        store.write(file, part_name(0), PDF)
    assert store.list_file_ids("a") == {first}
    written_at = store.find_last_write(first)
    assert written_at
    assert abs(datetime.now(UTC) - written_at) < timedelta(hours=1)
    assert store.find_last_write(str(uuid.uuid4())) is None


def test_parts_of_several_requests_are_read_as_one_file(store: FileStore) -> None:
    file = str(uuid.uuid4())
    parts = [put(store, file, LARGE[:100]), put(store, file, LARGE[100:], 100)]
    assert b"".join(store.chunks(file, parts)) == LARGE
    with store.open(file, parts) as reader:
        assert inspect(reader, "pdf", ["pdf"])["sha256"] == hashlib.sha256(LARGE).hexdigest()
        reader.seek(BLOCK + 50)
        assert reader.read(100) == LARGE[BLOCK + 50 : BLOCK + 150]


def test_a_download_goes_on_while_its_file_is_encrypted_and_gets_another_key(address: str) -> None:
    url, file, keys = f"s3://{BUCKET}/encrypted", str(uuid.uuid4()), ["A" * 43, "E" * 43]
    gateway = FileStore(url, options(address), keys=FileKeys(*keys))
    parts = [put(gateway, file, LARGE[:-100])]
    parts.append(put(gateway, file, LARGE[-100:], len(LARGE) - 100))
    for order in (keys, keys[::-1]):
        download = gateway.chunks(file, parts)
        first = next(download)
        operator = FileStore(url, options(address) | {"skip_instance_cache": True}, keys=FileKeys(*order))
        for stored in operator.list_objects():
            assert stored.key_id == operator.keys.ids[0] or reencrypt(operator, stored, lambda: None)
        assert [stored.key_id for stored in operator.list_objects()] == operator.keys.ids[:1] * 2
        assert first + b"".join(download) == LARGE
    gateway.remove(file)
    assert not gateway.has_file(file)


def test_an_upload_is_streamed(store: FileStore) -> None:
    """Only blocks of the smallest size that S3 accepts are in memory. The file is neither held as a whole nor written
    to a temporary file."""
    file = str(uuid.uuid4())
    put(store, file, LARGE[:100])  # do not count what is loaded only once
    tracemalloc.start()
    try:
        parts = [put(store, str(uuid.uuid4()), LARGE)]
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert parts[0][1] == len(LARGE)
    assert peak < 3 * BLOCK + 4 * MEGABYTE


def test_what_is_removed_is_gone_and_nothing_else(store: FileStore) -> None:
    file, other = str(uuid.uuid4()), str(uuid.uuid4())
    part, other_part = put(store, file, PDF), put(store, other, PDF)
    second = put(store, file, PDF, len(PDF))
    store.remove_part(file, second[0])
    assert b"".join(store.chunks(file, [part])) == PDF
    store.remove(file)
    store.remove(file)
    with pytest.raises(FileNotFoundError):
        b"".join(store.chunks(file, [part]))
    assert b"".join(store.chunks(other, [other_part])) == PDF


def test_oversized_upload_leaves_nothing(store: FileStore) -> None:
    file = str(uuid.uuid4())
    name = part_name(0)
    with pytest.raises(FileRefused):
        asyncio.run(receive(pieces(LARGE), store, file, name, 7 * MEGABYTE))
    with pytest.raises(FileNotFoundError):
        b"".join(store.chunks(file, [(name, 1)]))


def test_interrupted_upload_leaves_nothing(store: FileStore, address: str) -> None:
    """Half of it was sent to the bucket already."""

    async def breaking() -> AsyncIterator[bytes]:
        async for piece in pieces(LARGE[: BLOCK + MEGABYTE]):
            yield piece
        raise ClientDisconnect

    file, name = str(uuid.uuid4()), part_name(0)
    with pytest.raises(HTTPException):
        asyncio.run(receive(breaking(), store, file, name, MAX_BYTES, is_resumable=False))
    assert "<UploadId>" not in httpx2.get(f"{address}/{BUCKET}?uploads", verify=False).raise_for_status().text
    with pytest.raises(FileNotFoundError):
        b"".join(store.chunks(file, [(name, 1)]))


class FailingServer:
    """A server that does not respond, or sends only half of each object. `asked` has the methods of all requests."""

    def __init__(self, *, is_silent: bool) -> None:
        self.asked: list[str] = []
        over = self._over = threading.Event()
        asked = self.asked

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                asked.append(self.command)
                if is_silent:
                    over.wait()
                    return
                self.send_response(200)
                self.send_header("Content-Length", "8")
                self.end_headers()
                if self.command == "GET":
                    self.wfile.write(b"half")

            def do_PUT(self) -> None:
                self.do_GET()

            def do_HEAD(self) -> None:
                self.do_GET()

            def log_message(self, *_: object) -> None:
                """Log nothing."""

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.endpoint_url = f"http://127.0.0.1:{self._server.server_port}"
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()

    def stop(self) -> None:
        self._over.set()
        self._server.shutdown()
        self._server.server_close()


def test_unresponsive_server_times_out(monkeypatch: pytest.MonkeyPatch) -> None:
    """An upload first waits for `100 Continue`, for which its client has no timeout."""
    monkeypatch.setattr(s3, "REQUEST_TIMEOUT_SECONDS", 1.0)
    server = FailingServer(is_silent=True)
    store = FileStore(
        f"s3://{BUCKET}/x", options(server.endpoint_url) | {"config_kwargs": {"read_timeout": 0.2}}, keys=FILE_KEYS
    )
    try:
        with pytest.raises(ServiceUnavailable):
            put(store, str(uuid.uuid4()), PDF)
        with pytest.raises(ServiceUnavailable), translate_store_errors():
            b"".join(store.chunks(str(uuid.uuid4()), [(part_name(0), 8)]))
    finally:
        server.stop()
    # on a busy machine the time may be over before it is sent
    assert server.asked.count("PUT") <= 1
    assert len(server.asked) <= 3, "a request is sent twice at most"


def test_truncated_object_raises_service_unavailable() -> None:
    server = FailingServer(is_silent=False)
    store = FileStore(f"s3://{BUCKET}/x", options(server.endpoint_url), keys=FILE_KEYS)
    try:
        with pytest.raises(ServiceUnavailable), translate_store_errors():
            b"".join(store.chunks(str(uuid.uuid4()), [(part_name(0), 8)]))
    finally:
        server.stop()
    assert server.asked == ["HEAD", "GET", "GET"]


def test_missing_bucket_or_unreachable_server_raises_service_unavailable(address: str) -> None:
    no_retries = {"config_kwargs": {"retries": {"max_attempts": 0}, "connect_timeout": 1}}
    for url, endpoint in (("s3://nowhere/x", address), (f"s3://{BUCKET}/x", "http://127.0.0.1:9")):
        broken = FileStore(url, options(endpoint) | no_retries, keys=FILE_KEYS)
        with pytest.raises(ServiceUnavailable), translate_store_errors():
            asyncio.run(receive(pieces(PDF), broken, str(uuid.uuid4()), part_name(0), MAX_BYTES))


def test_proxy_is_bypassed_for_a_store_in_the_same_network(address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with socket.create_server(("127.0.0.1", 0)) as nobody:
        port = nobody.getsockname()[1]
    for name in ("http_proxy", "https_proxy"):
        monkeypatch.setenv(name, f"http://127.0.0.1:{port}")
    store = FileStore(f"s3://{BUCKET}/proxied", options(address), keys=FILE_KEYS)
    file = str(uuid.uuid4())
    assert b"".join(store.chunks(file, [put(store, file, PDF)])) == PDF


@pytest.fixture
def server_of_buckets(address: str, monkeypatch: pytest.MonkeyPatch) -> str:
    """The URL of a server that has a host for each bucket. The names of these hosts resolve to this machine."""
    if not address.startswith("https"):
        pytest.skip("only other makers than Amazon insist on it")
    look_up = socket.getaddrinfo

    def look_up_here(host: Any, *rest: Any, **more: Any) -> Any:
        return look_up("127.0.0.1" if str(host).endswith(FOR_BUCKETS) else host, *rest, **more)

    monkeypatch.setattr(socket, "getaddrinfo", look_up_here)
    return f"https://{FOR_BUCKETS}:{address.rpartition(':')[2]}"


def test_virtual_hosted_style_addressing_is_supported(server_of_buckets: str) -> None:
    def store_with(**settings: bool) -> FileStore:
        secret = SecretStr(json.dumps(options(server_of_buckets)))
        return FileStore(
            f"s3://{BUCKET}/x",
            GatewaySettings.model_construct(files_secret=secret, **settings).files_options,
            keys=FILE_KEYS,
        )

    with pytest.raises(ServiceUnavailable), translate_store_errors():
        put(store_with(), str(uuid.uuid4()), PDF)
    store, file = store_with(files_bucket_in_host=True), str(uuid.uuid4())
    parts = [put(store, file, LARGE)]
    assert b"".join(store.chunks(file, parts)) == LARGE
    store.remove(file)
    with pytest.raises(FileNotFoundError):
        b"".join(store.chunks(file, parts))


def test_missing_object_is_distinguished_from_a_missing_bucket(store: FileStore, address: str) -> None:
    lost, parts = str(uuid.uuid4()), [put(store, str(uuid.uuid4()), PDF)]
    with pytest.raises(FileMissing), translate_store_errors():
        b"".join(store.chunks(lost, parts))
    with pytest.raises(ServiceUnavailable), translate_store_errors():
        b"".join(FileStore("s3://no-such-bucket/x", options(address), keys=FILE_KEYS).chunks(lost, parts))


@pytest.mark.parametrize("prefix", ["", "/attachments"])
def test_an_emptied_bucket_is_an_outage_and_not_a_lost_file(address: str, prefix: str) -> None:
    bucket, file = create_bucket(address), str(uuid.uuid4())
    store = FileStore(f"s3://{bucket}{prefix}", options(address), keys=FILE_KEYS)
    parts = [put(store, file, PDF)]
    client(address).pipe_file(f"{bucket}{prefix}/health/of-another-replica", b"ok")
    with pytest.raises(FileMissing), translate_store_errors():
        b"".join(store.chunks(str(uuid.uuid4()), parts))
    store.remove(file)
    with pytest.raises(ServiceUnavailable), translate_store_errors():
        b"".join(store.chunks(file, parts))


def test_the_health_check_notices_a_mistyped_bucket_and_leaves_no_object(address: str) -> None:
    bucket = create_bucket(address)
    FileStore(f"s3://{bucket}", options(address), keys=FILE_KEYS).check_health()
    assert client(address).find(bucket) == []
    with pytest.raises(STORE_ERRORS):
        FileStore(f"s3://{bucket}x", options(address), keys=FILE_KEYS).check_health()
    with pytest.raises(STORE_ERRORS):
        FileStore(f"s3://{bucket}x", options(address) | {"key": seaweedfs.ADMIN_KEY}, keys=FILE_KEYS).check_health()
