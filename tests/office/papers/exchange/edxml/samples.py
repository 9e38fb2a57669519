"""Made-up packages, and ways to vary them."""

import re
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from msgspec.structs import replace

from hub.catalogue import LANGUAGES, text
from office.papers.exchange.edxml.faults import BadPackage
from office.papers.exchange.edxml.messages import Attachment
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.writer import serialize_message

FILE = Path(__file__).with_name("document.edxml")
XML, STATUS_XML = FILE.read_bytes(), FILE.with_stem("status").read_bytes()
DOCUMENT, STATUS = read(XML), read(STATUS_XML)
PDF, BASE64 = b"%PDF-1.4\n% fixture\n", "JVBERi0xLjQKJSBmaXh0dXJlCg=="


def varied(*pairs: str, xml: bytes = XML) -> bytes:
    """Return the sample with each pattern replaced by the text that follows it."""
    found = xml.decode()
    for pattern, new in zip(pairs[::2], pairs[1::2], strict=True):
        found, count = re.subn(pattern, new, found, flags=re.DOTALL)
        assert count, pattern
    return found.encode()


def whole(name: str) -> str:
    return f"<edXML:{name}[ >].*?</edXML:{name}>"


def carrying(name: str, content: bytes) -> bytes:
    return serialize_message(
        replace(DOCUMENT, attachments=(Attachment(name, content, "application/zip"),))
    )


def zipped(entries: dict[str, bytes]) -> bytes:
    with ZipFile(made := BytesIO(), "w", ZIP_DEFLATED) as archive:
        for name, content in entries.items():
            archive.writestr(name, content)
    return made.getvalue()


def refusal(function, *args, expect=BadPackage, **more) -> tuple:
    """Return reason and values of a refusal that has words in both languages."""
    with pytest.raises(expect) as caught:
        function(*args, **more)
    bad = caught.value
    assert all(text(language, bad.reason, **bad.values) for language in LANGUAGES)
    return (bad.reason.partition(".")[2], *bad.values.values())
