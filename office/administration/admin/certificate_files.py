"""Read the certificates in an uploaded file: PEM, DER, PKCS #7, or bare Base64."""

import re
from base64 import b64decode
from contextlib import suppress
from datetime import date, datetime

from asn1crypto import cms, x509

from hub.meeting.rules.day_count import HALL_ZONE

MAX_CERTIFICATES = 50
_BLOCK = re.compile(rb"-----BEGIN (?:X509 )?(?:CERTIFICATE|PKCS7|CMS)-----([^-]*)-----END")
_MALFORMED = (ValueError, TypeError, KeyError, AttributeError, OverflowError, RecursionError)


def read_certificates(content: bytes) -> list[bytes]:
    """Return each certificate as DER, and ignore anything else."""
    content = in_utf8(content)
    found = _from_der(content)
    for block in [] if found else _BLOCK.findall(content) or [content]:
        with suppress(ValueError):
            found += _from_der(b64decode(block))
    return found


def in_utf8(content: bytes) -> bytes:
    """Return a Unicode text in UTF-8 without a byte order mark, and any other file as it is."""
    from charset_normalizer import from_bytes  # slow to import

    text = from_bytes(content, cp_isolation=["utf_8", "utf_16"]).best()
    return content if text is None else str(text).encode()


def _from_der(content: bytes) -> list[bytes]:
    with suppress(*_MALFORMED):
        return [_checked(content)]
    with suppress(*_MALFORMED):
        bundle = cms.ContentInfo.load(content)["content"]["certificates"]
        return [_checked(entry.chosen.dump()) for entry in bundle]
    return []


def _checked(content: bytes) -> bytes:
    """Parse a certificate fully and return its DER. Raise if it is malformed."""
    certificate = x509.Certificate.load(content)
    der: bytes = certificate.dump()
    if not certificate.native:  # parsing is lazy
        raise ValueError("an empty certificate")
    return der


def local_day(moment: datetime) -> date:
    """Return the day in Vietnam. A certificate that never expires ends with the year 9999."""
    return (moment if moment.year == date.max.year else moment.astimezone(HALL_ZONE)).date()
