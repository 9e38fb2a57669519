"""What a check found in a PDF, and the plain words for it."""

from __future__ import annotations

from datetime import datetime
from enum import StrEnum, auto

from msgspec import Struct

from hub.catalogue import text
from office.official.document import DATE_FIELD, NUMBER_FIELD, SEAL_FIELD


class Verdict(StrEnum):
    """The file as a whole. Only VALID may be relied on."""

    VALID = auto()
    TEST = auto()  # unchanged, but a test certificate has signed
    UNTRUSTED = auto()  # unchanged, but nobody vouches for a signer
    CHANGED = auto()
    UNSIGNED = auto()
    ENCRYPTED = auto()
    BROKEN = auto()


class Trust(StrEnum):
    TRUSTED = auto()
    TEST = auto()
    UNKNOWN = auto()
    EXPIRED = auto()
    REVOKED = auto()


class Since(StrEnum):
    """What has happened to the file since a signature."""

    NOTHING = auto()
    SIGNATURES = auto()  # in the places kept for them
    STAMPS = auto()  # signatures in new places, where they might cover text
    ALTERED = auto()  # the signed bytes themselves
    PAGES = auto()
    OVERLAID = auto()
    OTHER = auto()
    UNREADABLE = auto()


HARMLESS = (Since.NOTHING, Since.SIGNATURES, Since.STAMPS)


class Signature(Struct, frozen=True, kw_only=True):
    field: str
    name: str = ""
    organisation: str = ""
    issuer: str = ""
    time: str = ""  # ISO
    time_stamped: bool = False  # by a trusted server; otherwise it is the signer's word
    pages: int = 0  # that it covers
    trust: Trust = Trust.UNKNOWN
    since: Since

    @property
    def changed(self) -> bool:
        return self.since not in HARMLESS

    def lines(self, language: str) -> list[str]:
        """Return what there is to say about it, the gravest first."""
        since = text(language, f"signing.since_{self.since}")
        if self.since is Since.UNREADABLE:
            return [since]
        clock = "stamped" if self.time_stamped else "claimed" if self.time else "unknown"
        time = f"{datetime.fromisoformat(self.time):%H:%M:%S %d/%m/%Y}" if self.time else ""
        return [
            since,
            text(language, "signing.covers", pages=self.pages),
            text(language, f"signing.trust_{self.trust}", issuer=self.issuer),
            text(language, f"signing.time_{clock}", time=time),
        ]

    def called(self, language: str) -> str:
        """Return who signed, and as what if it is one of the organisation's three signatures."""
        who = ", ".join(dict.fromkeys(filter(None, (self.name, self.organisation))))
        if who and self.field in (NUMBER_FIELD, DATE_FIELD, SEAL_FIELD):
            return text(language, f"signing.called_{self.field}", who=who)
        return who or "".join(filter(str.isprintable, self.field))


class Report(Struct, frozen=True):
    verdict: Verdict
    signatures: tuple[Signature, ...] = ()  # the oldest first
    pages: int = 0
    long_term: bool = False  # it carries the authority's answers from the time of signing

    @property
    def unchanged(self) -> bool:
        """Whether it is signed and still as it was signed, whoever vouches for the signers."""
        return self.verdict in (Verdict.VALID, Verdict.TEST, Verdict.UNTRUSTED)

    def headline(self, language: str) -> str:
        return text(language, f"signing.verdict_{self.verdict}")

    def advice(self, language: str) -> str:
        return text(language, f"signing.advice_{self.verdict}")


def verdict_on(signatures: tuple[Signature, ...]) -> Verdict:
    trust = {one.trust for one in signatures}
    if not signatures:
        return Verdict.UNSIGNED
    if any(one.changed for one in signatures):
        return Verdict.CHANGED
    if Trust.TEST in trust:
        return Verdict.TEST
    return Verdict.VALID if trust == {Trust.TRUSTED} else Verdict.UNTRUSTED
