"""Check an uploaded server certificate with its key, and describe a certificate for its page."""

import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import Encoding, PrivateFormat, pkcs12
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID
from msgspec import Struct

from hub.addresses import NAME, is_address
from hub.errors import UserError
from office.administration.admin.certificate_files import (
    MAX_CERTIFICATES,
    in_utf8,
    local_day,
    read_certificates,
)

MIN_RSA_BITS = 2048
MAX_HOSTS = 20
_PFX_START = re.compile(rb"\x30(\x80|\x82..|\x83...)\x02\x01\x03", re.S)


class Summary(Struct, frozen=True, kw_only=True):
    hosts: list[str]
    issuer: str
    until: date
    fingerprint: str


class Addresses(Struct, frozen=True, kw_only=True):
    current: list[str]
    typed: str
    fixed: bool  # `origins` is set, so a certificate adds no name


def summarize(certificate: x509.Certificate) -> Summary:
    issuers = certificate.issuer.get_attributes_for_oid(NameOID.COMMON_NAME)
    return Summary(
        hosts=_names(certificate),
        issuer=str(issuers[0].value) if issuers else certificate.issuer.rfc4514_string(),
        until=local_day(certificate.not_valid_after_utc),
        fingerprint=certificate.fingerprint(hashes.SHA256()).hex(":").upper(),
    )


def build_file(files: list[tuple[str, bytes]], password: str, addresses: Addresses) -> bytes:
    """Return the content for `installed_certificate.FILE`, or raise UserError.

    Run it in a child process: an encrypted file says how long its decryption takes.
    """
    try:
        key, certificates = _read(files, password.encode() or None)
        matching = [entry for entry in certificates if entry.public_key() == key.public_key()]
        if not matching:
            raise UserError("admin.key_mismatch")
        leaf = max(matching, key=lambda entry: entry.not_valid_after_utc)
        _check(leaf, key)
        hosts = _hosts(_names(leaf), addresses)
    except ValueError, UnsupportedAlgorithm, x509.DuplicateExtension, x509.InvalidVersion:
        raise UserError("admin.certificate_unusable") from None
    parts = [
        f"hosts {' '.join(hosts)}\n".encode(),
        key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, serialization.NoEncryption()),
        *(entry.public_bytes(Encoding.PEM) for entry in _chain(leaf, certificates)),
    ]
    return b"".join(parts)


def _read(
    files: Iterable[tuple[str, bytes]], password: bytes | None
) -> tuple[PrivateKeyTypes, list[x509.Certificate]]:
    key = None
    certificates = []
    for name, content in files:
        found_key, found = _read_secret(in_utf8(content), password)
        found += map(x509.load_der_x509_certificate, read_certificates(content))
        if not (found_key or found):
            raise UserError("admin.no_certificate_in", name=name)
        key = key or found_key
        certificates += found
    if key is None:
        raise UserError("admin.no_key")
    if len(certificates) > MAX_CERTIFICATES:
        raise UserError("admin.too_many_certificates", limit=MAX_CERTIFICATES)
    return key, certificates


def _read_secret(
    content: bytes, password: bytes | None
) -> tuple[PrivateKeyTypes | None, list[x509.Certificate]]:
    """Return a file's key, and its certificates if they are encrypted with it."""
    is_pfx = _PFX_START.match(content)
    if not (is_pfx or b"PRIVATE KEY-----" in content):
        return None, []
    for attempt in (password, None):  # a browser may fill in a password where none is needed
        with suppress(ValueError, TypeError):
            if not is_pfx:
                return serialization.load_pem_private_key(content, attempt), []
            key, leaf, others = pkcs12.load_key_and_certificates(content, attempt)
            return key, [leaf, *others] if leaf else others
    raise UserError("admin.key_password")


def _check(leaf: x509.Certificate, key: PrivateKeyTypes) -> None:
    """Raise a `UserError` unless the certificate is current, strong enough and for servers."""
    begins = leaf.not_valid_before_utc
    ends = leaf.not_valid_after_utc
    if not begins <= datetime.now(UTC) < ends:
        first, last = (f"{local_day(moment):%d/%m/%Y}" for moment in (begins, ends))
        raise UserError("admin.certificate_dates", first=first, last=last)
    if not _is_strong(key) or isinstance(leaf.signature_hash_algorithm, hashes.SHA1 | hashes.MD5):
        raise UserError("admin.certificate_unusable")
    uses = [
        entry.value for entry in leaf.extensions if isinstance(entry.value, x509.ExtendedKeyUsage)
    ]
    if not _names(leaf) or (uses and ExtendedKeyUsageOID.SERVER_AUTH not in uses[0]):
        raise UserError("admin.not_for_servers")


def _is_strong(key: PrivateKeyTypes) -> bool:
    """Return whether browsers accept the key."""
    if isinstance(key, ec.EllipticCurvePrivateKey):
        return isinstance(key.curve, ec.SECP256R1 | ec.SECP384R1)
    return isinstance(key, rsa.RSAPrivateKey) and key.key_size >= MIN_RSA_BITS


def _names(certificate: x509.Certificate) -> list[str]:
    try:
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return []
    return [
        str(name.value).lower() for name in names if isinstance(name, x509.DNSName | x509.IPAddress)
    ]


def _hosts(names: Sequence[str], addresses: Addresses) -> list[str]:
    """Return the current and typed hosts that a certificate with these names covers.

    Refuse if it covers none, or not the newly typed one.
    """

    def covers(host: str) -> bool:
        return host in names or (not is_address(host) and f"*.{host.partition('.')[2]}" in names)

    hosts = [host for host in addresses.current if covers(host)]
    typed = addresses.typed
    if typed and typed not in hosts and not addresses.fixed:
        is_name = NAME.fullmatch(typed) and not is_address(typed)
        hosts = [typed, *hosts] if is_name and covers(typed) else []
    if not hosts:
        reason = "admin.other_origin" if addresses.fixed else "admin.other_host"
        raise UserError(reason, names=", ".join(names[:MAX_HOSTS]))
    return list(dict.fromkeys(hosts))


def _chain(leaf: x509.Certificate, others: Sequence[x509.Certificate]) -> list[x509.Certificate]:
    """Return a certificate followed by its issuers in order, without unrelated ones."""
    chain = [leaf]
    while issuers := [
        entry for entry in others if entry not in chain and _issued(entry, chain[-1])
    ]:
        chain.append(max(issuers, key=lambda entry: entry.not_valid_after_utc))
    return chain


def _issued(issuer: x509.Certificate, certificate: x509.Certificate) -> bool:
    try:
        certificate.verify_directly_issued_by(issuer)
    except ValueError, TypeError, InvalidSignature, UnsupportedAlgorithm:
        return False
    return True
