"""The certificate authority (CA) for a local platform's electronic seals. It is created once and stored in the state
folder.

Only people who trust `root.pem` see these seals as valid. The real authority of a city is one that every reader of
documents knows.
"""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterable
from pathlib import Path
from typing import Final

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

ROOT, SEAL, CLOCK, REVOKED = "root", "seal", "clock", "revoked.crl"
"""The names of the files: the authority itself, the seal, the timestamps, and the list of revoked certificates."""

_YEARS: Final = dt.timedelta(days=3_650)
_NAMES: Final = {ROOT: "OneHall local authority", SEAL: "OneHall local seal", CLOCK: "OneHall local time"}


def create(folder: Path) -> None:
    """Make the authority with its certificates, unless the folder has them."""
    if (folder / REVOKED).exists():
        return
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    key = _new_key()
    root = _certificate(ROOT, key, key, _CA)
    _write(folder, ROOT, root, key)
    _issue(folder, CLOCK, ExtendedKeyUsageOID.TIME_STAMPING)
    renew(folder)
    since = _since()
    revoked = x509.CertificateRevocationListBuilder().issuer_name(root.subject).last_update(since)
    signed = revoked.next_update(since + _YEARS).sign(key, hashes.SHA256())
    # it is written last, because it says that the others are there
    (folder / REVOKED).write_bytes(signed.public_bytes(serialization.Encoding.DER))


def renew(folder: Path) -> None:
    """Give the seal another key and another certificate."""
    _issue(folder, SEAL)


def _issue(folder: Path, name: str, *purposes: x509.ObjectIdentifier) -> None:
    root_key = serialization.load_der_private_key((folder / f"{ROOT}.key").read_bytes(), None)
    assert isinstance(root_key, rsa.RSAPrivateKey)  # noqa: S101 (for the type checker)
    key = _new_key()
    _write(folder, name, _certificate(name, key, root_key, _end(purposes)), key)


def _since() -> dt.datetime:
    return dt.datetime.now(dt.UTC) - dt.timedelta(days=1)


_Extension = tuple[x509.ExtensionType, bool]


def _usage(*allowed: str) -> x509.KeyUsage:
    every = (
        *("digital_signature", "content_commitment", "key_encipherment", "data_encipherment", "key_agreement"),
        *("key_cert_sign", "crl_sign", "encipher_only", "decipher_only"),
    )
    return x509.KeyUsage(**{name: name in allowed for name in every})


_CA: Final[tuple[_Extension, ...]] = (
    (x509.BasicConstraints(ca=True, path_length=0), True),
    (_usage("key_cert_sign", "crl_sign"), True),
)


def _end(purposes: tuple[x509.ObjectIdentifier, ...]) -> tuple[_Extension, ...]:
    """Return the extensions of an end-entity certificate that can sign. If there are `purposes`, it may be used only
    for these."""
    extended = ((x509.ExtendedKeyUsage(purposes), True),) if purposes else ()
    return (
        (x509.BasicConstraints(ca=False, path_length=None), True),
        (_usage("digital_signature", "content_commitment"), True),
        *extended,
    )


def _certificate(
    name: str,
    key: rsa.RSAPrivateKey,
    issuer_key: rsa.RSAPrivateKey,
    extensions: Iterable[_Extension],
) -> x509.Certificate:
    since = _since()
    builder = (
        x509.CertificateBuilder()
        .subject_name(_name(name))
        .issuer_name(_name(ROOT))
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(since)
        .not_valid_after(since + _YEARS)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer_key.public_key()), critical=False)
    )
    for extension, is_critical in extensions:
        builder = builder.add_extension(extension, critical=is_critical)
    return builder.sign(issuer_key, hashes.SHA256())


def _name(of: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, _NAMES[of])])


def _new_key() -> rsa.RSAPrivateKey:
    return rsa.generate_private_key(public_exponent=65_537, key_size=2_048)


def _write(folder: Path, name: str, certificate: x509.Certificate, key: rsa.RSAPrivateKey) -> None:
    secret = folder / f"{name}.key"
    secret.touch(mode=0o600)
    secret.write_bytes(
        key.private_bytes(serialization.Encoding.DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )
    (folder / f"{name}.pem").write_bytes(certificate.public_bytes(serialization.Encoding.PEM))
