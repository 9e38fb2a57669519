"""What is put into one signature field, and who must sign it."""

import unicodedata
from datetime import date
from enum import StrEnum, auto

from msgspec import Struct

from hub.meeting.sitting.names import fold
from office.papers.outgoing.series import Allotment
from office.text.official.document import DATE_FIELD, NUMBER_FIELD, SEAL_FIELD

# Stands in the issuer of every test certificate. A certificate that has it is never trusted.
TEST_MARK = "THỬ NGHIỆM - TEST"


class Look(StrEnum):
    PERSON = auto()
    NUMBER = auto()
    DATE = auto()
    SEAL = auto()


class Stamp(Struct, frozen=True):
    field: str
    look: Look
    words: str = ""  # the number, or the day as ISO
    picture: bytes = b""  # of the handwriting or the seal


class Holder(Struct, frozen=True):
    """Whose certificate is wanted; `trial` admits a test certificate."""

    name: str
    trial: bool = False

    def is_named(self, common_name: str) -> bool:
        """Return whether a certificate's common name is this holder's.

        Case and spacing do not count. Diacritics do, unless the certificate has none at all.
        """
        wanted, given = _normalize_name(self.name), _normalize_name(common_name)
        if given.isascii():
            wanted = fold(wanted)
        # A session may name its council with the term, which a seal outlasts.
        without_term = (wanted.partition(f" {term} ")[0] for term in ("khóa", "khoa"))
        is_council = fold(wanted).startswith("hoi dong nhan dan")
        return bool(given) and (given == wanted or (is_council and given in without_term))


class SigningCertificate(Struct, frozen=True):
    """A certificate that is fit to sign. A renewal with the same `key` counts as the same."""

    key: str
    name: str
    issuer: str
    serial: str
    until: date


def issuing_stamps(allotment: Allotment, seal: bytes) -> tuple[Stamp, ...]:
    """Return number, date and seal. The seal comes last, so that it covers the other two."""
    return (
        Stamp(NUMBER_FIELD, Look.NUMBER, allotment.notation),
        Stamp(DATE_FIELD, Look.DATE, allotment.day.isoformat()),
        Stamp(SEAL_FIELD, Look.SEAL, picture=seal),
    )


def _normalize_name(name: str) -> str:
    composed = " ".join(unicodedata.normalize("NFC", name).casefold().split())
    # "Thúy" and "Thuý", "Hòa" and "Hoà" are one name in two spellings.
    for old, new in _TONES:
        composed = composed.replace(old, new)
    return composed.replace("hđnd", "hội đồng nhân dân").replace("đbqh", "đại biểu quốc hội")


_TONES = [
    tuple(unicodedata.normalize("NFC", value) for value in (a + b + tone, a + tone + b))
    for a, b in ("oa", "oe", "uy")
    for tone in "\u0300\u0301\u0303\u0309\u0323"
]
