"""Parses a package into a small tree. The attachments' bytes go to a `Spool` instead.

Expat is driven directly, since tree builders hold a text node whole. Prefixes are resolved here,
since vendors leave some undeclared.
"""

import re
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import IO, NoReturn
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from office.papers.exchange.edxml.charset import repair_package
from office.papers.exchange.edxml.faults import MOST_ATTACHMENTS, BadPackage, Leniency
from office.papers.exchange.edxml.payloads import Payload, Spool

NAMESPACE = "http://www.mic.gov.vn/TBT/QCVN_102_2016"
OURS = ("", NAMESPACE, "http://www.e-doc.vn/Schema")
CARRIERS = ("value", "contenttransferencoded", "content", "data")  # the likeliest first
# Room for a document to every commune of the country.
MOST_NODES, MOST_LETTERS, DEEPEST, LONGEST_TAG, MOST_PREFIXES = 60_000, 8 << 20, 40, 1 << 18, 100
ALIASES = {"author": "signerinfo", "filename": "attachmentname", "mimetype": "contenttype"}
_CONTENT = re.compile(
    rb"MessageHeader|Attachment|Content-Transfer-Encoding|Content-ID", re.IGNORECASE
)


def key_of(tag: str) -> str:
    """Return a name without what vendors vary: namespace, case and spelling."""
    key = tag.rpartition("}")[2].rpartition(":")[2].lower().replace("business", "bussiness")
    return ALIASES.get(key, key)


class Parser:
    """Builds the tree of one package within limits. `payloads` has each file's bytes by element."""

    def __init__(self, spool: Spool, leniency: Leniency) -> None:
        self.root = Element("")  # as far as it has been read
        self.payloads: dict[Element, Payload] = {}
        self._spool, self._leniency, self._tree = spool, leniency, TreeBuilder()
        self._open = [(Element(""), {"": "", "xml": "http://www.w3.org/XML/1998/namespace"})]
        self._nodes = self._letters = 0

    def parse(self, source: IO[bytes], limit: int) -> Element:
        """Read a package of at most `limit` bytes and return its root, or raise BadPackage."""
        parser = self._expat()
        try:
            self._feed(parser, repair_package(source, limit, self._leniency))
        except (expat.ExpatError, LookupError, ValueError) as wrong:  # the last two: an encoding
            raise BadPackage("edxml.malformed", line=parser.CurrentLineNumber) from wrong
        return self._tree.close()

    def _feed(self, parser: expat.XMLParserType, chunks: Iterator[bytes]) -> None:
        """Feed the chunks to Expat. Junk after the root element is tolerated."""
        fed, chunk = 0, b""
        try:
            for chunk in chunks:
                fed += len(chunk)
                parser.Parse(chunk, False)
                if fed - parser.CurrentByteIndex > LONGEST_TAG:
                    raise BadPackage("edxml.too_complex")
            parser.Parse(b"", True)
        except expat.ExpatError:
            rest = chunk[max(0, parser.ErrorByteIndex - fed + len(chunk)) :]
            if not self._nodes or self._open[1:] or _holds_content(chain([rest], chunks)):
                raise
            self._leniency.forgive("edxml.trailing")

    def _expat(self) -> expat.XMLParserType:
        parser = expat.ParserCreate("utf-8")
        parser.buffer_text = True
        parser.StartDoctypeDeclHandler = _refuse_dtd  # without one, no entity can be declared
        parser.StartElementHandler, parser.EndElementHandler = self._start, self._end
        parser.CharacterDataHandler = self._text
        return parser

    def _start(self, name: str, given: dict[str, str]) -> None:
        """Open an element with its prefixes resolved, and begin a payload if it holds a file."""
        parent, prefixes = self._open[-1]
        declared = [value for value in given if value.partition(":")[0] == "xmlns"]
        prefixes = prefixes | {value.partition(":")[2]: given[value] for value in declared}
        if len(prefixes) > MOST_PREFIXES or len(self._open) > DEEPEST:
            raise BadPackage("edxml.too_complex")
        self._count(1 + len(given), sum(map(len, (name, *given, *given.values()))))
        attributes = {
            self._resolved(attribute, prefixes) if ":" in attribute else attribute: value
            for attribute, value in given.items()
            if attribute not in declared
        }
        element = self._tree.start(self._resolved(name, prefixes), attributes)
        self._open.append((element, prefixes))
        self.root = self._open[1][0]
        if key_of(parent.tag) == "attachment" and key_of(element.tag) in CARRIERS:
            if len(self.payloads) >= 2 * MOST_ATTACHMENTS:
                raise BadPackage("edxml.too_complex")
            self.payloads[element] = self._spool.new()

    def _resolved(self, name: str, prefixes: dict[str, str]) -> str:
        """Return a name with its namespace in braces, or bare if that is one of edXML's."""
        prefix, _, local = name.rpartition(":")
        if prefix not in prefixes:
            self._leniency.forgive("edxml.undeclared_prefix")
        namespace = prefixes.get(prefix, "")
        self._count(0, len(namespace))
        return local if namespace.rstrip("/") in OURS else f"{{{namespace}}}{local}"

    def _end(self, _: str) -> None:
        element = self._tree.end(self._open.pop()[0].tag)
        if element in self.payloads:
            self.payloads[element].close()

    def _text(self, text: str) -> None:
        """Decode text into the open element's payload if it has one, or add it to the tree."""
        if payload := self.payloads.get(self._open[-1][0]):
            payload.decode(text)
        else:
            self._count(0, len(text))
            self._tree.data(text)

    def _count(self, nodes: int, letters: int) -> None:
        """Add to the totals of nodes and letters, and refuse a package that has too many."""
        self._nodes += nodes
        self._letters += letters
        if self._nodes > MOST_NODES or self._letters > MOST_LETTERS:
            raise BadPackage("edxml.too_complex")


def _holds_content(rest: Iterable[bytes]) -> bool:
    """Return whether the bytes after the root hold a second document or a file.

    They are no junk then, because that would be lost with them.
    """
    seen = b""
    return any(_CONTENT.search(seen := seen[-30:] + chunk) for chunk in rest)


def _refuse_dtd(*_: object) -> NoReturn:
    raise BadPackage("edxml.dtd")
