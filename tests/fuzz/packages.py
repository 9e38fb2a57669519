"""A ZIP package as one text, so that mutations reach the XML in its parts."""

import re

from office.kit.tabular.formats.signatures import ZIP
from tests.office.kit.tabular.formats.made import package, parts_of

_HEADING = re.compile(rb"\n=== ([\w/.-]+)\n")
_UNREAD = re.compile(r"(?i)docProps|theme|settings|fontTable|effects|thumbnail|Content_Types|/$")
_STYLE = re.compile(rb'(?s)<w:style [^>]*styleId=("[^"]*").*?</w:style>|<w:lsdException[^>]*>')


def unpack(file: bytes) -> bytes:
    """Return the parts that our readers open, without unused styles. Other files stay the same."""
    if not file.startswith(ZIP):
        return file
    parts = {name: part for name, part in parts_of(file).items() if not _UNREAD.search(name)}
    used = b'"Normal"' + parts.get("word/document.xml", b"")
    text = b"".join(b"\n=== %s\n%s" % (name.encode(), part) for name, part in parts.items())
    return _STYLE.sub(lambda style: style[0] if style[1] and style[1] in used else b"", text)


def pack(text: bytes) -> bytes:
    """Return the package of an unpacked one. Other files stay the same."""
    if not _HEADING.match(text):
        return text
    _, *pieces = _HEADING.split(text)
    return package(dict(zip(map(bytes.decode, pieces[::2]), pieces[1::2], strict=True)))
