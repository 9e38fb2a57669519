"""Lists, adds and removes the certificate authorities that are trusted for signatures."""

from collections.abc import Iterable
from datetime import date
from pathlib import Path

from asn1crypto import pem, x509
from msgspec import Struct

from hub.auth.keys import write_private
from hub.errors import UserError
from office.administration.admin.certificate_files import (
    MAX_CERTIFICATES,
    local_day,
    read_certificates,
)
from office.papers.signing.pdf.certificates import certificates_in, file_name, is_test, name_in


class Authority(Struct, frozen=True, kw_only=True):
    name: str
    issuer: str  # empty for a root
    until: date
    fingerprint: str
    sha1: str  # what Windows shows, and some authorities publish
    file_name: str
    pem: str


def list_trusted(folder: Path) -> list[Authority]:
    """Return the authorities in the folder of trusted roots, except those for tests."""
    found = (entry for file in folder.glob("*") for entry in certificates_in(file))
    return _describe_all(entry for entry in found if not is_test(entry))


def parse(files: Iterable[tuple[str, bytes]]) -> list[Authority]:
    """Return the authorities in named files. A signer's certificate among them is left out."""
    found = list[x509.Certificate]()
    for name, content in files:
        if not (certificates := read_certificates(content)):
            raise UserError("admin.no_certificate_in", name=name)
        found += map(x509.Certificate.load, certificates)
    if len(found) > MAX_CERTIFICATES:
        raise UserError("admin.too_many_certificates", limit=MAX_CERTIFICATES)
    if any(map(is_test, found)):
        raise UserError("admin.authority_test")
    if authorities := _describe_all(filter(_is_authority, found)):
        return authorities
    raise UserError(
        "admin.not_authority", name=_name(found[0].subject), issuer=_name(found[0].issuer)
    )


def add(folder: Path, authority: Authority) -> None:
    write_private(folder / authority.file_name, authority.pem.encode())


def remove(folder: Path, authority: Authority) -> None:
    """Remove an authority from every file. Other authorities in the same file stay."""
    for file in sorted(folder.glob("*")):
        listed = _describe_all(certificates_in(file))
        if authority not in listed:
            continue
        if rest := "".join(entry.pem for entry in listed if entry != authority):
            write_private(file, rest.encode())
        else:
            file.unlink()


def _is_authority(certificate: x509.Certificate) -> bool:
    """Return whether a certificate may issue others. A version 1 root has no flag for that."""
    is_old_root = (
        certificate.self_issued and certificate["tbs_certificate"]["version"].native == "v1"
    )
    return bool(certificate.ca or is_old_root)


def _describe_all(certificates: Iterable[x509.Certificate]) -> list[Authority]:
    unique = set(map(_describe, certificates))
    return sorted(unique, key=lambda entry: (bool(entry.issuer), entry.file_name))


def _describe(certificate: x509.Certificate) -> Authority:
    ends = certificate.not_valid_after
    return Authority(
        name=_name(certificate.subject),
        issuer="" if certificate.self_issued else _name(certificate.issuer),
        until=local_day(ends),
        fingerprint=certificate.sha256_fingerprint.replace(" ", ":"),
        sha1=certificate.sha1_fingerprint.replace(" ", ":"),
        file_name=file_name(certificate),
        pem=pem.armor("CERTIFICATE", certificate.dump()).decode(),
    )


def _name(name: x509.Name) -> str:
    return name_in(name) or name_in(name, "organization_name") or "–"
