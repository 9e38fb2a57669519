"""Reads the JSON answers of real axes, which differ in the case of keys and the types of values."""

import re
from base64 import b64decode
from codecs import BOM_UTF8
from collections.abc import Iterable, Iterator
from contextlib import suppress
from io import BytesIO
from typing import Any

import msgspec
from httpx2 import Response
from msgspec import Raw

from office.kit.connections.errors import clean_answer
from office.papers.exchange.edxml.faults import CHUNK
from office.papers.exchange.ends.packages import digest_of
from office.papers.exchange.ends.port import Away
from office.papers.exchange.ends.transport import read_chunks

SHORTEST_SECRET = 6  # hiding a shorter one would garble ordinary words
XML_START = re.compile(r"[\s\ufeff]*<")
# The axis's own key, then those of OAuth2 and of API gateways.
DESCRIPTIONS = ("errordesc", "error_description", "description", "message", "error")


class Fields:
    """A JSON object with lower-case keys. A value is decoded when asked for, as it may be huge."""

    def __init__(self, content: bytes | Raw) -> None:
        self._values: dict[str, Raw] = {}
        with suppress(msgspec.DecodeError, UnicodeError, RecursionError):
            self._values = {key.lower(): value for key, value in _OBJECT.decode(content).items()}

    def raw(self, key: str) -> Raw:
        return self._values.get(key, _NULL)

    def value(self, key: str) -> Any:
        """Return a key's decoded value, or None if it is missing or cannot be decoded."""
        try:
            return msgspec.json.decode(self.raw(key))
        except msgspec.DecodeError, UnicodeError:  # a wrong encoding, or half a surrogate pair
            return None

    def text(self, key: str) -> str:
        """Return a string, number or boolean as text. Anything else counts as missing."""
        value = self.value(key) if key in self._values else None
        return str(value).strip() if isinstance(value, str | int | float) else ""


class Answer(Fields):
    def __init__(self, response: Response, limit: int, secrets: Iterable[str]) -> None:
        """Read a response whatever its HTTP status. Raise Rejected if it exceeds the limit."""
        buffer = BytesIO()
        digest_of(read_chunks(response), limit, buffer)
        content = buffer.getvalue().removeprefix(BOM_UTF8)
        super().__init__(content)
        self.http_status = response.status_code
        self.is_empty = response.status_code < 300 and (not content or content.isspace())
        self._secrets = [secret for secret in secrets if len(secret) >= SHORTEST_SECRET]

    @property
    def is_failure(self) -> bool:
        """Whether the axis itself refuses. A proxy's answer is neither failure nor success."""
        return self.text("status").upper() == "FAIL" or bool(self.text("errorcode").strip("0."))

    @property
    def is_success(self) -> bool:
        """Whether the axis says "OK" or gives an error code of zero, and reports no failure."""
        has_verdict = self.text("status").upper() == "OK" or bool(self.text("errorcode"))
        return has_verdict and not self.is_failure

    @property
    def description(self) -> str:
        """The server's own words and code, without any secret that it echoes."""
        sources = (self, Fields(self.raw("fault")))
        found = (source.text(key) for source in sources for key in DESCRIPTIONS)
        words = clean_answer(next(filter(None, found), ""), self._secrets)
        code = clean_answer(self.text("errorcode"), self._secrets)
        return f"{words} (ErrorCode {code})".lstrip() if code else words

    def entries(self) -> Iterator[Fields]:
        if bytes(memoryview(self.raw("data"))[:4]) in (b"null", b'""', b"{}"):
            return iter(())
        try:
            return map(Fields, msgspec.json.decode(self.raw("data"), type=list[Raw]))
        except msgspec.DecodeError:
            raise Away("ends.garbled") from None

    def package(self) -> Iterator[bytes]:
        """Yield the package, which comes as XML or in base64. Raise ValueError if there is none."""
        data = self.value("data")
        if not isinstance(data, str) or not data or data.isspace():
            raise ValueError("no package")
        chunks = (data[start : start + CHUNK].encode() for start in range(0, len(data), CHUNK))
        return chunks if XML_START.match(data) else _decode_base64(chunks)


def _decode_base64(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Accept wrapped lines, the URL-safe alphabet and missing padding."""
    rest = b""
    for chunk in chunks:
        rest += b"".join(chunk.split()).translate(_FROM_URL_SAFE)
        whole = len(rest) - len(rest) % 4
        yield b64decode(rest[:whole], validate=True)
        rest = rest[whole:]
    yield b64decode(rest + b"=" * (-len(rest) % 4), validate=True)


_OBJECT = msgspec.json.Decoder(dict[str, Raw])
_NULL = Raw(b"null")
_FROM_URL_SAFE = bytes.maketrans(b"-_", b"+/")
