"""An edXML package. An input that is a ZIP file travels as the attachment of a good one."""

from contextlib import suppress

from office.papers.exchange.edxml.faults import BadPackage
from office.papers.exchange.edxml.reader import read
from tests.fuzz import mutations
from tests.office.papers.exchange.edxml.samples import FILE, PDF, STATUS_XML, XML, carrying, zipped

MUTATIONS = mutations.XML


def seeds() -> list[bytes]:
    signed = FILE.with_stem("signed").read_bytes()
    return [XML, STATUS_XML, signed, STATUS_XML.decode().encode("utf-16"), zipped({"a.pdf": PDF})]


def parse(data: bytes) -> bool:
    package = carrying("a.pdf", data) if data.startswith(b"PK") else data
    for strict in (True, False):
        with suppress(BadPackage):
            read(package, strict=strict)
            return True
    return False
