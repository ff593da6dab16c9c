"""Our programs can read files as Notepad, PowerShell and the certificate wizard of Windows save them."""

from __future__ import annotations

import json
import ssl
from base64 import b64encode
from collections.abc import Callable
from pathlib import Path

import click
import pytest
import trustme
from click.testing import CliRunner

from chassis.webhooks.settings import OutboundSettings
from onehall.contracts.certificates import certificates_in
from onehall.departments import ClientCredentials, answering
from onehall.departments.options import credentials_of, signing_in

ENCODINGS: dict[str, Callable[[str], bytes]] = {
    "lines of Windows": lambda text: text.replace("\n", "\r\n").encode(),
    "mark of UTF-8": lambda text: text.encode("utf-8-sig"),
    "UTF-16": lambda text: f"{text}\r\n".encode("utf-16"),
    "UTF-16, big end first": lambda text: f"\ufeff{text}\n\n".encode("utf-16-be"),
}
of_windows = pytest.mark.parametrize("saved", ENCODINGS.values(), ids=ENCODINGS)


@of_windows
def test_client_secret_file_is_read_in_windows_encodings(tmp_path: Path, saved: Callable[[str], bytes]) -> None:
    file = tmp_path / "secret.txt"
    file.write_bytes(saved("pässword-for-病历\n"))
    credentials = credentials_of("https://hall.example", "dept-health", file)
    assert credentials
    assert credentials.client_secret == "pässword-for-病历"


@pytest.mark.parametrize("content", ["password-for-病历".encode("gb18030"), "password".encode("utf-16-le")])
def test_encoding_of_a_secret_is_never_guessed(tmp_path: Path, content: bytes) -> None:
    file = tmp_path / "secret.txt"
    file.write_bytes(content)
    with pytest.raises(click.UsageError, match="save the secret as UTF-8"):
        credentials_of("https://hall.example", "dept-health", file)


def test_trailing_carriage_return_in_environment_variables_is_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    given = {
        "AMQP_URI": "amqps://broker.example",
        "ISSUER": "https://hall.example",
        "CLIENT_ID": "a",
        "CLIENT_SECRET": "b",
    }
    for name, value in given.items():
        monkeypatch.setenv(f"ONEHALL_{name}", f"{value}\r")

    @click.command()
    @signing_in
    def command(amqp_uri: str, issuer: str, client_id: str, client_secret_file: Path | None) -> None:
        click.echo(
            f"{amqp_uri} {credentials_of(issuer, client_id, client_secret_file) == ClientCredentials(issuer, 'a', 'b')}"
        )

    assert CliRunner().invoke(command).output == "amqps://broker.example True\n"


@of_windows
def test_request_and_answer_are_read_in_windows_encodings(tmp_path: Path, saved: Callable[[str], bytes]) -> None:
    file = tmp_path / "request.json"
    file.write_bytes(saved(json.dumps({"id": "1", "number": "2", "asked_at": "2026-03-02T02:00:00Z"})))
    arguments = ["--department", "health", "--request", str(file), "--amqp-uri", "amqp://127.0.0.1"]
    done = CliRunner().invoke(answering.main, arguments, input=saved('{"result": "not-found"}'))
    assert "the request has no answer_key" in done.output


@of_windows
def test_certificates_are_read_in_windows_encodings(tmp_path: Path, saved: Callable[[str], bytes]) -> None:
    file = tmp_path / "ca.pem"
    own = [trustme.CA().cert_pem.bytes().decode() for _ in range(2)]
    file.write_bytes(saved(f"{own[0]}# 市政务服务数据管理局\n{own[1]}"))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=certificates_in(file))
    assert context.cert_store_stats()["x509_ca"] == 2


@pytest.mark.parametrize("encoding", ["latin-1", "cp1251", "gb18030", "big5hkscs", "shift-jis"])
def test_comments_between_certificates_may_be_in_any_encoding(tmp_path: Path, encoding: str) -> None:
    file = tmp_path / "ca.pem"
    comment = {"latin-1": "# Autorité de la mairie\n", "cp1251": "# Удостоверяющий центр\n"}.get(encoding, "# 市民局\n")
    own = [trustme.CA().cert_pem.bytes() for _ in range(2)]
    file.write_bytes(comment.encode(encoding) + own[0] + "# Behörde\n".encode() + own[1])
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=certificates_in(file))
    assert context.cert_store_stats()["x509_ca"] == 2


def test_openssl_trusted_certificate_is_read(tmp_path: Path) -> None:
    """In the bundles of Fedora, such a certificate is followed by the purposes that it is trusted for."""
    der = ssl.PEM_cert_to_DER_cert(trustme.CA().cert_pem.bytes().decode())
    name = "TRUSTED CERTIFICATE"
    purposes = bytes.fromhex("300c300a06082b06010505070301")
    file = tmp_path / "ca.pem"
    file.write_text(f"-----BEGIN {name}-----\n{b64encode(der + purposes).decode()}\n-----END {name}-----\n")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=certificates_in(file))
    assert context.cert_store_stats()["x509_ca"] == 1


def test_der_certificate_is_read(tmp_path: Path) -> None:
    file = tmp_path / "ca.cer"
    file.write_bytes(ssl.PEM_cert_to_DER_cert(trustme.CA().cert_pem.bytes().decode()))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=certificates_in(file))
    assert context.cert_store_stats()["x509_ca"] == 1


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ("-----BEGIN PRIVATE KEY-----", "no certificate"),
        ("-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----", "a damaged certificate"),
    ],
)
def test_ca_file_without_a_valid_certificate_fails_at_startup(tmp_path: Path, content: str, message: str) -> None:
    file = tmp_path / "ca.pem"
    file.write_text(content)
    with pytest.raises(ValueError, match=rf"ca\.pem contains {message}"):
        OutboundSettings(environment="local", base_url="http://127.0.0.1", webhook_ca_file=file)
