"""A truncated listing of a bucket is continued, or fails. It never counts as complete."""

from __future__ import annotations

import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlsplit

import pytest
from s3fs import S3FileSystem

from gateway.files.s3 import open_bucket

pytestmark = pytest.mark.slow

MORE = "<IsTruncated>true</IsTruncated>"
TOKEN = f"{MORE}<NextContinuationToken>t</NextContinuationToken>"
A, B, C = (f"<Contents><Key>{key}</Key></Contents>" for key in "abc")


@contextmanager
def bucket_with(pages: Mapping[str, str]) -> Iterator[S3FileSystem]:
    """`pages` are by the marker or token of their request."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            query = dict(parse_qsl(urlsplit(self.path).query))
            position = query.get("continuation-token" if "list-type" in query else "marker", "")
            self.send_response(200)
            self.end_headers()
            self.wfile.write(f"<ListBucketResult>{pages[position]}</ListBucketResult>".encode())

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        client = {"endpoint_url": f"http://127.0.0.1:{server.server_port}", "region_name": "local"}
        try:
            yield open_bucket("s3://files", {"key": "k", "secret": "s", "client_kwargs": client})[0]
        finally:
            server.shutdown()


@pytest.mark.parametrize(
    "pages",
    [
        pytest.param({"": TOKEN + A, "t": B + C}, id="token"),
        pytest.param({"": TOKEN, "t": A + B + C}, id="empty first page"),
        pytest.param({"": MORE + A, "a": MORE + B, "b": C}, id="last key"),
        pytest.param({"": MORE + A, "a": f"{MORE}<NextMarker>m</NextMarker>", "m": B + C}, id="marker"),
    ],
)
def test_a_truncated_listing_is_continued(pages: dict[str, str]) -> None:
    with bucket_with(pages) as bucket:
        assert list(bucket.iterate("files")) == ["files/a", "files/b", "files/c"]
        assert bucket.find_first("files") == "a"


@pytest.mark.parametrize("pages", [{"": MORE}, {"": MORE + A, "a": MORE + A}, {"": TOKEN + A, "t": TOKEN + A}])
def test_a_listing_that_does_not_advance_fails(pages: dict[str, str]) -> None:
    with bucket_with(pages) as bucket, pytest.raises(OSError, match="truncated"):
        list(bucket.iterate("files"))
