"""Turns the bytes that vendors write into well-formed UTF-8, chunk by chunk."""

import codecs
import re
from collections.abc import Iterator
from functools import partial
from html.entities import html5
from itertools import chain
from typing import IO, cast

from office.papers.exchange.edxml.faults import CHUNK, BadPackage, Leniency, require_within

WIDE = ("utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be")
CONTROLS = bytes(value for value in range(32) if value not in b"\t\n\r")
_BLANKED = bytes.maketrans(CONTROLS, b" " * len(CONTROLS))
_ROOT = re.compile(rb"<!DOCTYPE|<[\w:.-]{0,60}(?:edxml|envelope|status|messageheader)", re.I)
_DECLARED = re.compile(rb"""<\?xml[^>]{0,99}encoding\s*=\s*["']([\w.-]{1,40})""")
_MARKUP = re.compile(rb"&(?:#x?)?\w{1,10};|&|<!\[CDATA\[|]]>|<!--|-->")
_NUMBERED = re.compile(rb"&#(?:(\d+)|x([\da-fA-F]+));")
_CLOSING = {b"<![CDATA[": b"]]>", b"<!--": b"-->"}
_OWN_ENTITIES = (b"&amp;", b"&lt;", b"&gt;", b"&quot;", b"&apos;")
LONGEST_MARKUP, MOST_MARKUP = 16, 4_000_000  # room for a "&#13;" in each line of base64
# What cannot be decoded becomes a letter that XML forbids: damage inside the root, junk after it.
codecs.register_error(__name__, lambda wrong: ("\uffff", cast("UnicodeDecodeError", wrong).end))


def repair_package(source: IO[bytes], limit: int, leniency: Leniency) -> Iterator[bytes]:
    """Yield a package from its first tag on, in UTF-8 whatever it declares."""
    chunks = _within(source, limit)
    head = next(chunks, b"")
    if head.startswith((b"%PDF", b"PK\x03\x04")):
        raise BadPackage("edxml.not_edxml")
    encoding, start = _beginning(head)
    if start and not (encoding in WIDE and head[:start] == "\ufeff".encode(encoding)):
        leniency.forgive("edxml.junk")
    chunks = chain([head[start:]], chunks)
    if encoding != "utf-8":
        leniency.forgive("edxml.encoding")
        chunks = (text.encode() for text in codecs.iterdecode(chunks, encoding, __name__))
    return _Characters(leniency).mended(chunks)


def _within(source: IO[bytes], limit: int) -> Iterator[bytes]:
    size = 0
    for chunk in iter(partial(source.read, CHUNK), b""):
        require_within(size := size + len(chunk), limit)
        yield chunk


def _beginning(head: bytes) -> tuple[str, int]:
    root, first = _ROOT.search(head), head.find(b"<")
    if first < 0:
        raise BadPackage("edxml.not_edxml")
    if not root and (wide := _wide(head, first)):
        return wide
    declaration = head.rfind(b"<?xml ", 0, root.start()) if root else -1
    start = max(declaration, first)
    named = match[1].decode() if (match := _DECLARED.match(head, start)) else "utf-8"
    # .NET declares UTF-16 for any string, whatever is written in the end.
    return "utf-8" if re.match("(?i)utf|unicode", named) else _supported_encoding(named), start


def _wide(head: bytes, first: int) -> tuple[str, int] | None:
    """Return the UTF-16 or UTF-32 encoding and the start of the XML, or None for any other.

    The byte order is told by where the zeros of the first "<" stand.
    """
    for encoding in WIDE:
        unit = "<".encode(encoding)
        start = first - unit.index(b"<")
        if start >= 0 and start % len(unit) == 0 and head.startswith(unit, start):
            return encoding, start
    return None


def _supported_encoding(encoding: str) -> str:
    """Return an encoding if it is an ordinary single-byte one, or raise LookupError.

    Python has further codecs, such as zlib and idna, that do not decode in bounded steps.
    """
    if not re.match("(?i)windows|cp|iso|latin|(us-)?ascii", encoding):
        raise LookupError(encoding)
    return encoding


class _Characters:
    """Repairs characters that XML forbids but vendors let through, as in "Sở KH&ĐT"."""

    def __init__(self, leniency: Leniency) -> None:
        self._leniency = leniency
        self._met = 0
        self._awaited = b""  # the end of the CDATA or comment in which nothing is markup

    def mended(self, chunks: Iterator[bytes]) -> Iterator[bytes]:
        """Yield the chunks with control characters blanked and references repaired."""
        rest = b""
        for chunk in chunks:
            if (blanked := chunk.translate(_BLANKED)) != chunk:
                self._leniency.forgive("edxml.characters")
            done, rest = self._split(rest + blanked, LONGEST_MARKUP)
            yield done
        yield self._split(rest, 0)[0]

    def _split(self, data: bytes, held: int) -> tuple[bytes, bytes]:
        """Return what is mended, and the last bytes, in which markup may be cut in two."""
        fragments, done, safe = [], 0, len(data) - held
        for match in _MARKUP.finditer(data):
            if match.start() >= safe:
                break
            fragments += [data[done : match.start()], self._markup(match[0])]
            done = match.end()
        return b"".join([*fragments, data[done : max(done, safe)]]), data[max(done, safe) :]

    def _markup(self, markup: bytes) -> bytes:
        self._met += 1
        if self._met > MOST_MARKUP:
            raise BadPackage("edxml.too_complex")
        if self._awaited or not markup.startswith(b"&"):
            ends = markup == self._awaited
            self._awaited = b"" if ends else self._awaited or _CLOSING.get(markup, b"")
            return markup
        if (good := _reference(markup)) != markup:
            self._leniency.forgive("edxml.characters")
        return good


def _reference(markup: bytes) -> bytes:
    """Return a well-formed replacement for an entity, a character reference or a bare "&"."""
    if markup in _OWN_ENTITIES:
        return markup
    if number := _NUMBERED.fullmatch(markup):
        code = int(number[1]) if number[1] else int(number[2], 16)
        return b" " if code < 32 and code in CONTROLS else markup
    if letters := html5.get(markup[1:].decode()):
        return b"".join(b"&#%d;" % ord(letter) for letter in letters)
    return b"&amp;" + markup[1:]
