"""An S3 server that refuses what Alibaba's OSS, Tencent's COS and Huawei's OBS refuse; moto answers the rest.

Run it by `python -m tests.support.fakes.strict_s3 PORT CERTIFICATE`. The file of the certificate also has its key. The
server uses TLS, because without it Amazon's client does not send everything that these stores refuse.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Iterable
from typing import Any

from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from moto.server import DomainDispatcherApplication, MotoRequestHandler, create_backend_app
from werkzeug.serving import run_simple
from werkzeug.wrappers import Response

ERROR = '<?xml version="1.0" encoding="UTF-8"?><Error><Code>{}</Code><Message>{}</Message></Error>'

FOR_BUCKETS = "cos.ap-shanghai.example"
"""The name of a host that only accepts requests to its subdomains. Each has the name of a bucket. Tencent's host does
this for newer buckets."""

SECRET = "s"


class Strict:
    def __init__(self, server: Callable[..., Iterable[bytes]]) -> None:
        self._server = server

    def __call__(self, environ: dict[str, Any], start_response: Callable[..., Any]) -> Iterable[bytes]:
        if refusal := _refusal(environ):
            return Response(ERROR.format(*refusal), 400, mimetype="application/xml")(environ, start_response)
        return self._server(environ, start_response)


def _refusal(environ: dict[str, Any]) -> tuple[str, str] | None:
    is_chunked = "aws-chunked" in environ.get("HTTP_CONTENT_ENCODING", "") or "HTTP_X_AMZ_TRAILER" in environ
    if is_chunked or environ.get("HTTP_X_AMZ_CONTENT_SHA256", "").startswith("STREAMING-"):
        return "InvalidArgument", "aws-chunked encoding is not supported with the specified x-amz-content-sha256 value."
    if _host(environ) == FOR_BUCKETS:
        return "PathStyleDomainForbidden", "The bucket you are attempting to access must be addressed using COS domain."
    if _host(environ).endswith(f".{FOR_BUCKETS}") and not _is_signed(environ):
        return "SignatureDoesNotMatch", "The Signature you specified is invalid."
    query = environ.get("QUERY_STRING", "").split("&")
    is_delete_of_many = environ["REQUEST_METHOD"] == "POST" and ("delete" in query or "delete=" in query)
    if is_delete_of_many and "HTTP_CONTENT_MD5" not in environ:
        return "InvalidRequest", "Missing required header for this request: Content-MD5"
    return None


def _host(environ: dict[str, Any]) -> str:
    return str(environ.get("HTTP_HOST", "")).partition(":")[0]


def _is_signed(environ: dict[str, Any]) -> bool:
    """Return whether the signature fits the request as it has arrived. The signature includes the host to which the
    request was sent."""
    authorization = environ.get("HTTP_AUTHORIZATION", "")
    found = re.search(
        r"Credential=(\w+)/\d+/([\w-]+)/s3/aws4_request, ?SignedHeaders=([\w;-]+), ?Signature=(\w+)", authorization
    )
    if found is None:
        return False
    key, region, names, signature = found.groups()
    headers = {
        name: environ.get("HTTP_" + name.upper().replace("-", "_")) or environ.get(name.upper().replace("-", "_"))
        for name in names.split(";")
    }
    url = f"https://{environ['HTTP_HOST']}{environ['RAW_URI']}"
    request = AWSRequest(environ["REQUEST_METHOD"], url, headers)
    request.context["timestamp"] = environ["HTTP_X_AMZ_DATE"]
    signer = S3SigV4Auth(Credentials(key, SECRET), "s3", region)
    return bool(
        signer.signature(signer.string_to_sign(request, signer.canonical_request(request)), request) == signature
    )


if __name__ == "__main__":
    server = Strict(DomainDispatcherApplication(create_backend_app))
    run_simple(
        "127.0.0.1",
        int(sys.argv[1]),
        server,
        threaded=True,
        ssl_context=(sys.argv[2], None),
        request_handler=MotoRequestHandler,
    )
