"""Which authorities are trusted, and whether a certificate may sign.

The trusted authorities are those whose certificates the operator has put into the folder
`signing_roots_dir`.
"""

import asyncio
import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from asn1crypto import pem, x509
from pyhanko_certvalidator import CertificateValidator, ValidationContext
from pyhanko_certvalidator.errors import PathError, RevokedError, ValidationError

from hub.errors import UserError
from hub.meeting.rules.day_count import HALL_ZONE
from hub.meeting.sitting.names import fold
from hub.settings import Settings
from office.papers.signing.pdf.algorithms import CertificatePolicy, SignatureValidator
from office.papers.signing.stamps import TEST_MARK, Holder, SigningCertificate

SIGNING_USES = {"digital_signature", "non_repudiation"}
CLOCKS_DIFFER = timedelta(minutes=2)
MAX_CHAIN = 10
UNFIT = (PathError, ValidationError, ValueError)


def name_in(name: x509.Name, part: str = "common_name") -> str:
    """Return one part of a name as a single line of text."""
    results = name.native.get(part, "")
    words = " ".join(", ".join(results).split() if isinstance(results, list) else results.split())
    return "".join(filter(str.isprintable, words))[:200]


def is_test(certificate: x509.Certificate) -> bool:
    return TEST_MARK in name_in(certificate.issuer, "organization_name")


def load_chain(chain: Iterable[bytes]) -> list[x509.Certificate]:
    """Parse DER certificates. Refuse an empty or unreadable chain."""
    try:
        certificates = [x509.Certificate.load(value) for value in chain]
        # Parsing is lazy, so each one is read whole here.
        if certificates and all(certificate.native for certificate in certificates):
            return certificates
    except ValueError, TypeError, KeyError:
        pass
    raise UserError("signing.certificate_unreadable")


def trust_of(settings: Settings, others: Iterable[x509.Certificate] = ()) -> dict[str, Any]:
    """Return the arguments of a `ValidationContext` that trusts the operator's folder alone."""
    files = sorted(settings.signing_roots_dir.glob("*"))
    listed = [
        certificate
        for file in files
        for certificate in certificates_in(file)
        if not is_test(certificate)
    ]
    subjects = {entry.subject.hashable for entry in listed}
    roots = [
        entry for entry in listed if entry.self_issued or entry.issuer.hashable not in subjects
    ]
    return {
        "trust_roots": roots,
        "other_certs": [*listed, *others],
        "time_tolerance": CLOCKS_DIFFER,
        "algorithm_usage_policy": CertificatePolicy(roots),
        "signature_validator": SignatureValidator(),
    }


def missing_issuer(
    certificate: x509.Certificate,
    listed: Sequence[x509.Certificate],
    embedded: Iterable[x509.Certificate],
) -> tuple[str, str]:
    """Return the name and address of the authority that the folder lacks; "" where unknown."""
    # A root counts only from the folder, whatever the file carries.
    known = [*listed, *(entry for entry in embedded if not entry.self_issued)]
    for _ in range(MAX_CHAIN):
        if certificate.self_issued:
            break
        issuer = next((entry for entry in known if _names_as_issuer(certificate, entry)), None)
        if issuer is None:
            return name_in(certificate.issuer) or name_in(
                certificate.issuer, "organization_name"
            ), _issuer_url(certificate)
        certificate = issuer
    return "", ""


def require_fit(chain: Sequence[x509.Certificate], holder: Holder, settings: Settings) -> None:
    """Refuse a certificate that is not the holder's, in force and trusted. It asks no server."""
    certificate, name = chain[0], name_in(chain[0].subject)
    if is_test(certificate):
        if not holder.trial:
            raise UserError("signing.test_refused")
        return
    if not holder.is_named(name):
        raise UserError("signing.not_theirs", name=name, wanted=holder.name)
    if not certificate.not_valid_before <= datetime.now(UTC) <= certificate.not_valid_after:
        first, last = (
            _day(entry) for entry in (certificate.not_valid_before, certificate.not_valid_after)
        )
        raise UserError("signing.out_of_date", first=first, last=last)
    uses = certificate.key_usage_value.native if certificate.key_usage_value else set()
    if certificate.public_key.algorithm not in ("rsa", "ec") or not uses & SIGNING_USES:
        raise UserError("signing.key_kind")
    asyncio.run(path_of(certificate, ValidationContext(**trust_of(settings, chain))))


def presented(certificate: x509.Certificate) -> SigningCertificate:
    return SigningCertificate(
        key=certificate.public_key.sha256.hex(),
        name=name_in(certificate.subject),
        issuer=name_in(certificate.issuer),
        serial=f"{certificate.serial_number:X}",
        until=certificate.not_valid_after.astimezone(HALL_ZONE).date(),
    )


def as_files(files: Iterable[Path]) -> dict[str, bytes]:
    """Return each certificate in these files as PEM, by a file name that says whose it is."""
    found = (certificate for file in files for certificate in certificates_in(file))
    return {file_name(entry): pem.armor("CERTIFICATE", entry.dump()) for entry in found}


def file_name(certificate: x509.Certificate) -> str:
    words = re.findall("[a-z0-9]+", fold(name_in(certificate.subject)).lower())
    return "-".join([*words[:8], certificate.sha256.hex()[:16]]) + ".pem"


async def path_of(certificate: x509.Certificate, context: ValidationContext) -> Any:
    """Return the validated path from a trusted root to a certificate, or raise UserError."""
    validator = CertificateValidator(certificate, validation_context=context)
    try:
        return await validator.async_validate_path()
    except RevokedError:
        raise UserError("signing.revoked", name=name_in(certificate.subject)) from None
    except UNFIT:
        if context.fetching_allowed:  # the way itself was found before
            raise UserError("signing.revocation_away") from None
        raise UserError("signing.untrusted", issuer=name_in(certificate.issuer)) from None


def _names_as_issuer(certificate: x509.Certificate, other: x509.Certificate) -> bool:
    """Return whether `other` is the issuer that a certificate names.

    The key identifiers are compared too, because an authority may keep its name when it renews its
    key.
    """
    keys = {certificate.authority_key_identifier, other.key_identifier} - {None}
    return bool(certificate.issuer == other.subject) and len(keys) <= 1


def _issuer_url(certificate: x509.Certificate) -> str:
    """Return the web address at which a certificate says its issuer's is found, or ""."""
    for entry in certificate.authority_information_access_value or ():
        method, url = entry["access_method"].native, str(entry["access_location"].native)
        if method == "ca_issuers" and re.fullmatch(r"https?://[!-~]{1,200}", url):
            return url
    return ""


def certificates_in(file: Path) -> Iterator[x509.Certificate]:
    """Yield the certificates in a PEM or DER file, and none from any other file."""
    with suppress(OSError, ValueError, UserError):  # a note beside the certificates trusts nobody
        content = file.read_bytes()
        parts = pem.unarmor(content, multiple=True) if pem.detect(content) else [("", "", content)]
        yield from load_chain(der for _, _, der in parts)


def _day(moment: datetime) -> str:
    return f"{moment.astimezone(HALL_ZONE):%d/%m/%Y}"
