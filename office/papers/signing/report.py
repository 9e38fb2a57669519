"""What a check found in a PDF, and the plain words for it."""

from datetime import datetime
from enum import StrEnum, auto

from msgspec import Struct

from hub.catalogue import text
from office.text.official.document import DATE_FIELD, NUMBER_FIELD, SEAL_FIELD


class Verdict(StrEnum):
    """The verdict on a file as a whole. Only VALID may be relied on."""

    VALID = auto()
    TEST = auto()  # unchanged, but a test certificate has signed
    UNTRUSTED = auto()  # unchanged, but nobody vouches for a signer
    CHANGED = auto()
    DAMAGED = auto()  # a signature cannot be verified, so a change cannot be ruled out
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
    NOTHING = auto()
    SIGNATURES = auto()  # in the places kept for them
    STAMPS = auto()  # signatures in new places, where they might cover text
    ALTERED = auto()  # the signed bytes themselves
    PAGES = auto()
    OVERLAID = auto()
    OTHER = auto()
    FORBIDDEN = auto()  # further signatures, which this one does not permit
    UNREADABLE = auto()
    REWRITTEN = auto()  # the file was saved anew, so the signed bytes are gone
    INVALID = auto()  # the digest matches, but the value does not fit the certificate


HARMLESS = (Since.NOTHING, Since.SIGNATURES, Since.STAMPS)
DAMAGE = (Since.UNREADABLE, Since.REWRITTEN, Since.INVALID)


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
    missing_issuer: str = ""  # the authority whose certificate the operator has not listed
    missing_issuer_url: str = ""  # as the file gives it, so it is never a link
    weak_digest: bool = False

    @property
    def changed(self) -> bool:
        return self.since not in HARMLESS

    def lines(self, language: str) -> list[str]:
        """Return the sentences that describe the signature, the most serious first."""
        since = text(language, f"signing.since_{self.since}")
        if self.since in DAMAGE:
            return [since]
        clock = "stamped" if self.time_stamped else "claimed" if self.time else "unknown"
        time = f"{datetime.fromisoformat(self.time):%H:%M:%S %d/%m/%Y}" if self.time else ""
        return [
            since,
            text(language, "signing.covers", pages=self.pages),
            text(language, f"signing.trust_{self.trust}", issuer=self.issuer),
            *self.trust_problems(language),
            text(language, f"signing.time_{clock}", time=time),
        ]

    def trust_problems(self, language: str) -> list[str]:
        results = [text(language, "signing.weak_digest")] if self.weak_digest else []
        if self.missing_issuer:
            results.append(text(language, "signing.missing_issuer", issuer=self.missing_issuer))
        if self.missing_issuer_url:
            results.append(
                text(language, "signing.missing_issuer_url", url=self.missing_issuer_url)
            )
        return results

    def called(self, language: str) -> str:
        """Return the signer's name, and for number, date or seal also which of these it is."""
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
    trust = {signature.trust for signature in signatures}
    if not signatures:
        return Verdict.UNSIGNED
    if faults := {signature.since for signature in signatures if signature.changed}:
        return Verdict.DAMAGED if faults.issubset(DAMAGE) else Verdict.CHANGED
    if Trust.TEST in trust:
        return Verdict.TEST
    return Verdict.VALID if trust == {Trust.TRUSTED} else Verdict.UNTRUSTED
