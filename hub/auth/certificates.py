"""The hall's own certificate authority, so that its tablets speak HTTPS without Internet.

The authority lives ten years and is installed on each tablet once; the hub's own certificate is
made anew from it whenever the machine's names or addresses change, a month before it ends, or when
the clock has been put right since. The authority's dates are then written anew over the same name
and key, so that tablets that trust it go on trusting. Private keys are files that only their owner
can read, in a folder that backups leave out.
"""

import ipaddress
from collections.abc import Iterable
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID
from msgspec import Struct

from hub.auth.keys import BadKey, write_private

AUTHORITY = "authority"
SERVER = "server"
AUTHORITY_LIFE = timedelta(days=3652)
SERVER_LIFE = timedelta(days=397)  # browsers refuse longer ones
RENEW_BEFORE = timedelta(days=30)
EARLY = timedelta(days=1)  # a tablet's clock may be behind
# A clock that shows an earlier day was never set. It lies a year before `hours.FIRST_DAY`, so that
# a certificate dated from it is due for renewal as soon as the clock is right.
UNSET = datetime(2025, 1, 1, tzinfo=UTC)


class Pair(Struct, frozen=True):
    """The files of one certificate and its private key."""

    certificate: Path
    key: Path


def authority(folder: Path, council: str, now: datetime) -> Pair:
    """Return the authority's files, made at the first start."""
    files, now = _files(folder, AUTHORITY), max(now, UNSET)
    if not files.certificate.exists():
        name = x509.Name(
            [
                x509.NameAttribute(NameOID.ORGANIZATION_NAME, council[:64]),
                x509.NameAttribute(NameOID.COMMON_NAME, f"Nghị Trường {now:%Y-%m-%d}"),
            ]
        )
        key = ec.generate_private_key(ec.SECP256R1())
        _write(files, _authority(name, key, UNSET, now + AUTHORITY_LIFE), key)
        return files
    found = _found(files)
    if found is None:  # made anew, no tablet would trust it
        raise BadKey("cli.key_authority", files.key)
    begins, ends = found.not_valid_before_utc, found.not_valid_after_utc
    if not begins <= now < ends - SERVER_LIFE:  # it outlives whatever it signs
        key, ends = _key_of(files), max(ends, now + AUTHORITY_LIFE)
        _write(files, _authority(found.subject, key, min(begins, UNSET), ends), key)
    return files


def authority_file(folder: Path) -> Path:
    """Return where the authority's certificate lies once it is made."""
    return _files(folder, AUTHORITY).certificate


def server(folder: Path, council: str, hosts: Iterable[str], now: datetime) -> Pair:
    """Return the hub's own files for these names and addresses, renewed where they must be."""
    return server_by(authority(folder, council, now), folder, hosts, now)


def server_by(
    issuer: Pair, folder: Path, hosts: Iterable[str], now: datetime, recorded: datetime = UNSET
) -> Pair:
    """Return the hub's own files in a folder, from an authority that lies where it does.

    `recorded` is when the record was last written, for a clock that was never set.
    """
    if _found(issuer) is None:  # made anew, no tablet would trust it
        raise BadKey("cli.key_authority", issuer.key)
    files = _files(folder, SERVER)
    wanted, before = {_name(host) for host in hosts}, _found(files)
    if now < UNSET:  # that is no time: it is at least as late as when the last one was made
        now = max(recorded, before.not_valid_before_utc + EARLY if before else UNSET)
    if before is None or not _still_good(before, issuer, wanted, now):
        key = _key_of(files) if before else ec.generate_private_key(ec.SECP256R1())
        _write(files, _signed(issuer, wanted, key, now), key)
    return files


def in_force(certificate: Path) -> tuple[datetime, datetime]:
    """Return from when until when a certificate need not be made anew."""
    found = _read(certificate)
    return found.not_valid_before_utc, found.not_valid_after_utc - RENEW_BEFORE


def fingerprint(certificate: Path) -> str:
    """Return what people compare by eye: SHA-256 in pairs of hexadecimal digits."""
    digest = _read(certificate).fingerprint(hashes.SHA256()).hex().upper()
    return ":".join(digest[place : place + 2] for place in range(0, len(digest), 2))


def der(certificate: Path) -> bytes:
    """Return the certificate in the form every tablet can install."""
    return _read(certificate).public_bytes(serialization.Encoding.DER)


def _found(files: Pair) -> x509.Certificate | None:
    """Return the certificate there, if it is whole and the key beside it is its own."""
    with suppress(FileNotFoundError, ValueError, TypeError):  # TypeError: it has a password
        found = _read(files.certificate)
        if found.public_key() == _key_of(files).public_key():
            return found
    return None


def _still_good(
    found: x509.Certificate, issuer: Pair, wanted: set[x509.GeneralName], now: datetime
) -> bool:
    """Say whether it names exactly the wanted hosts, will last, and is signed by this authority."""
    names = found.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    signer = found.extensions.get_extension_for_class(x509.AuthorityKeyIdentifier).value
    return (
        set(names) == wanted
        and found.not_valid_before_utc <= now
        and found.not_valid_after_utc - now > RENEW_BEFORE
        and found.issuer == _read(issuer.certificate).subject
        and signer == _identifier(_key_of(issuer))
    )


def _authority(
    name: x509.Name, key: ec.EllipticCurvePrivateKey, begins: datetime, ends: datetime
) -> x509.Certificate:
    usage = x509.KeyUsage(False, False, False, False, False, True, True, False, False)
    mark = x509.SubjectKeyIdentifier.from_public_key(key.public_key())
    return (
        _draft(name, name, key, begins, ends)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(usage, critical=True)
        .add_extension(mark, critical=False)
        .sign(key, hashes.SHA256())
    )


def _signed(
    issuer: Pair, names: set[x509.GeneralName], key: ec.EllipticCurvePrivateKey, now: datetime
) -> x509.Certificate:
    signer, begins = _key_of(issuer), now - EARLY
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "Nghị Trường")])
    usage = x509.KeyUsage(True, False, False, False, False, False, False, False, False)
    ordered = sorted(names, key=str)
    return (
        _draft(subject, _read(issuer.certificate).subject, key, begins, begins + SERVER_LIFE)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(usage, critical=True)
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), critical=False)
        .add_extension(x509.SubjectAlternativeName(ordered), critical=False)
        .add_extension(_identifier(signer), critical=False)
        .sign(signer, hashes.SHA256())
    )


def _draft(
    subject: x509.Name,
    issuer: x509.Name,
    key: ec.EllipticCurvePrivateKey,
    begins: datetime,
    ends: datetime,
) -> x509.CertificateBuilder:
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(begins)
        .not_valid_after(ends)
    )


def _identifier(key: ec.EllipticCurvePrivateKey) -> x509.AuthorityKeyIdentifier:
    return x509.AuthorityKeyIdentifier.from_issuer_public_key(key.public_key())


def _key_of(pair: Pair) -> ec.EllipticCurvePrivateKey:
    key = serialization.load_pem_private_key(pair.key.read_bytes(), password=None)
    if not isinstance(key, ec.EllipticCurvePrivateKey):
        raise ValueError(f"{pair.key}: not an elliptic-curve key")
    return key


def _write(files: Pair, certificate: x509.Certificate, key: ec.EllipticCurvePrivateKey) -> None:
    """Write the key first: a certificate without its key would be taken for whole."""
    pem = serialization.Encoding.PEM
    form = serialization.PrivateFormat.PKCS8
    write_private(files.key, key.private_bytes(pem, form, serialization.NoEncryption()))
    write_private(files.certificate, certificate.public_bytes(pem))


def _read(certificate: Path) -> x509.Certificate:
    return x509.load_pem_x509_certificate(certificate.read_bytes())


def _files(folder: Path, name: str) -> Pair:
    return Pair(folder / f"{name}.pem", folder / f"{name}.key")


def _name(host: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(host))
    except ValueError:
        return x509.DNSName(host)
