"""Opens a bucket of an S3-compatible store. The client has short timeouts, because somebody waits for each response."""

from __future__ import annotations

import asyncio
import ssl
from collections.abc import Iterator
from typing import Any, Final
from urllib.parse import urlsplit

from aiobotocore.httpsession import AIOHTTPSession
from botocore.exceptions import ClientError
from fsspec.asyn import sync_wrapper
from s3fs import S3FileSystem

from onehall.contracts.certificates import add_own_authorities, client_context
from onehall.contracts.proxies import proxy_for

_COMPATIBILITY_OPTIONS: Final = dict.fromkeys(
    ("request_checksum_calculation", "response_checksum_validation"), "when_required"
)
"""Options for stores that speak S3 but are not Amazon's. By default, Amazon's client sends checksums after the body
(`aws-chunked`), which the stores of Alibaba, Tencent and Huawei refuse."""

_TIMEOUT_OPTIONS: Final = {
    "connect_timeout": 3,
    "read_timeout": 10,
    "retries": {"mode": "standard", "total_max_attempts": 2},
}
"""Options for any store. By default, a request that fails is sent again up to 25 times."""

REQUEST_TIMEOUT_SECONDS: Final = 30.0
"""How many seconds a request may take with its retry. A server that has stopped to read is noticed by nothing else,
because the timeouts above begin when the request is sent."""

_AMAZON = "https://s3.amazonaws.com"


def open_bucket(url: str, options: dict[str, Any]) -> tuple[S3FileSystem, str]:
    """Return the file system for `s3://bucket/prefix`, and the path of the prefix. `options` are those of `s3fs`."""
    configured = options.get("config_kwargs", {})
    ours = _COMPATIBILITY_OPTIONS | _TIMEOUT_OPTIONS | {"proxies": _proxies_to(options), "http_session_cls": _Session}
    return _Bucket(**options | {"config_kwargs": ours | configured}), _Bucket._strip_protocol(url)


class _Session(AIOHTTPSession):  # type: ignore[misc]
    def _get_ssl_context(self) -> ssl.SSLContext:
        # the library adds the public CAs, or those of the option `verify`
        return add_own_authorities(client_context())


class _Bucket(S3FileSystem):  # type: ignore[misc]
    # the client below `s3fs` retries requests already
    retries = 1

    async def _call_s3(self, method: str, *options: Any, **more: Any) -> Any:
        try:
            async with asyncio.timeout(REQUEST_TIMEOUT_SECONDS):
                return await super()._call_s3(method, *options, **more)
        except OSError as error:
            # `s3fs` reads an open object with If-Match. Once it is deleted, SeaweedFS responds with 412, not with 404
            cause = error.__cause__
            if isinstance(cause, ClientError) and cause.response["Error"].get("Code") == "PreconditionFailed":
                raise FileNotFoundError("the object was deleted or replaced") from error
            raise

    call_s3 = sync_wrapper(_call_s3)

    def iterate(self, folder: str, beginning: str = "") -> Iterator[str]:
        """Yield the paths of the objects in `folder` whose names have this beginning, page by page. `find` would cache
        them, and hide some errors."""
        bucket, _, prefix = f"{folder}/{beginning}".partition("/")
        for key in self._list_keys(Bucket=bucket, Prefix=prefix):
            yield f"{bucket}/{key}"

    def find_first(self, folder: str) -> str | None:
        """Return the first object's name relative to `folder`, or None if there is none. `ls` would list them all."""
        bucket, _, prefix = f"{folder}/".partition("/")
        # vendors' consoles create a folder as an empty object with the folder's own name
        names = (key.removeprefix(prefix) for key in self._list_keys(Bucket=bucket, Prefix=prefix, MaxKeys=2))
        return next(filter(None, names), None)

    def _list_keys(self, **query: str | int) -> Iterator[str]:
        method = "list_objects_v2"
        position: dict[str, str] = {}
        while True:
            page = self.call_s3(method, **query, **position)
            keys = [entry["Key"] for entry in page.get("Contents", ())]
            yield from keys
            if not page.get("IsTruncated"):
                return
            previous = position
            if token := page.get("NextContinuationToken"):
                position = {"ContinuationToken": token}
            elif keys or page.get("NextMarker"):
                # some endpoints of Huawei OBS only know version 1 of the listing, which continues by a marker
                method = "list_objects"
                position = {"Marker": page.get("NextMarker") or keys[-1]}
            if position == previous:
                raise OSError("the store has truncated a listing, and does not continue it")


def _proxies_to(options: dict[str, Any]) -> dict[str, str]:
    """Return the proxy through which the store is reached, or none. The store may be inside or outside our network, so
    the proxy depends on its URL. The S3 client would use the environment's proxy for both, and it cannot use a SOCKS
    proxy."""
    url = options.get("endpoint_url") or options.get("client_kwargs", {}).get("endpoint_url") or _AMAZON
    proxy = proxy_for(url) or ""
    return {urlsplit(url).scheme: proxy} if proxy.startswith("http") else {}
