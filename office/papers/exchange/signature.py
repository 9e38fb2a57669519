"""The result of checking a package's own XML signature.

It is only shown. Trust in a document comes from the signatures of its PDFs.
"""

from enum import StrEnum, auto
from pathlib import Path

from msgspec import Struct

from hub.errors import UserError
from hub.settings import Settings
from office.kit.jobs import Retry
from office.kit.processes import apart
from office.papers.signing.report import Trust

LARGEST = 20 << 20  # XML signatures are checked on a whole tree, of which several copies are made


class Verdict(StrEnum):
    INTACT = auto()
    CHANGED = auto()
    PARTIAL = auto()  # it does not claim to cover the whole package
    UNREADABLE = auto()
    LARGE = auto()


class Signature(Struct, frozen=True):
    verdict: Verdict
    name: str = ""
    issuer: str = ""
    trust: Trust = Trust.UNKNOWN


def signature_of(package: Path, settings: Settings) -> Signature:
    """Check the signature of a package that has been read, in a child process."""
    if package.stat().st_size > LARGEST:
        return Signature(Verdict.LARGE)
    try:
        return apart(Signature, _verified, package.resolve(), settings)
    except UserError as error:
        if error.reason == "files.makers_busy":
            raise Retry(error.reason) from error
        return Signature(Verdict.UNREADABLE)


def _verified(package: Path, settings: Settings) -> Signature:
    from office.papers.exchange.xml_signature import verify

    return verify(package, settings)
