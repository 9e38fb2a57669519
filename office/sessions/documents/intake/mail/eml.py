"""Reads the attachments of a MIME message (.eml), and of the messages forwarded in it."""

import codecs
import re
from base64 import b64decode
from collections.abc import Iterator
from contextlib import suppress
from email import message_from_bytes
from email.errors import CloseBoundaryNotFoundDefect, HeaderParseError
from email.header import decode_header
from email.message import Message
from email.policy import Compat32
from itertools import count
from typing import Any
from urllib.parse import unquote

from hub.errors import UserError
from office.sessions.documents.intake.mail.attachments import MAX_PARTS, Attachment
from office.sessions.documents.intake.names import decode_name

MAX_LINES, MAX_HEADER = 2_000_000, 8192
_HEADERS = re.compile(rb"(?:From .*\n)?(?:[!-9;-~]+:.*\n(?:[ \t].*\n)*)+")
_ADDRESSED = re.compile(rb"(?im)^(from|to|received|return-path|subject):")
_TECHNICAL = re.compile(rb"(?im)^(mime-version|message-id|content-type):")
_MULTIPART = re.compile(rb"(?im)^content-type:\s*multipart/(mixed|signed)")
_FORWARDED = ("message/rfc822", "message/global")


class _RawHeaders(Compat32):
    """Gives one character for each byte: the default policy loses names that break the standard."""

    def header_fetch_parse(self, name: str, value: str) -> str:
        """Return a header's value on one line and undecoded, with one character for each byte."""
        raw = value[:MAX_HEADER].encode("ascii", "surrogateescape")
        return re.sub(r"[\r\n]", "", raw.decode("latin-1")).strip(" \t")


def is_eml(head: bytes, name: str) -> bool:
    """Return whether a file begins like a MIME message.

    A typed memo may also begin with From and To, but has no technical header.
    """
    match = _HEADERS.match(_trimmed(head))
    headers = match[0] if match else b""
    if _ADDRESSED.search(headers):
        return bool(_TECHNICAL.search(headers)) or name.lower().endswith(".eml")
    return bool(_MULTIPART.search(headers))


def read_eml(content: bytes) -> list[Attachment]:
    """Return every part of a message but its body. A truncated part carries an error."""
    parts = list(_leaves(_parse(content)))
    html = (_payload(entry) for entry, _ in parts if entry.get_content_type() == "text/html")
    links = (link for body in html for link in re.findall(rb"""cid:([^\s"'>)]+)""", body))
    shown = {unquote(link.decode("latin-1")) for link in links}
    results = []
    for part, truncated in parts:
        name, attached = _name_of(part), part.get_content_disposition() == "attachment"
        is_body = part.get_content_maintype() == "text" and not (name or attached)
        if truncated:
            results.append(Attachment(name, UserError("intake.broken_mail")))
        elif not is_body:
            inline = _is_inline(part, shown)
            results.append(Attachment(name, _payload(part), inline, part.get_content_type()))
    return results


def _trimmed(content: bytes) -> bytes:
    return content.removeprefix(codecs.BOM_UTF8).lstrip()


def _parse(content: bytes) -> Message:
    part_numbers = count()

    def new_part(**options: Any) -> Message:
        if next(part_numbers) > MAX_PARTS:
            raise UserError("intake.large_mail")
        return Message(**options)

    if max(content.count(b"\n"), content.count(b"\r")) > MAX_LINES:
        raise UserError("intake.large_mail")
    return message_from_bytes(_trimmed(content), new_part, policy=_RawHeaders())


def _leaves(part: Any, truncated: bool = False) -> Iterator[tuple[Message, bool]]:
    """Yield each part that has content, and whether the message ends in the middle of it."""
    if not part.is_multipart() or _is_encoded_message(part):
        yield part, truncated or part.get_content_maintype() == "multipart"
    elif part.get_content_maintype() == "multipart":
        unclosed = any(isinstance(defect, CloseBoundaryNotFoundDefect) for defect in part.defects)
        children = part.get_payload()
        for child in children:
            yield from _leaves(child, unclosed and child is children[-1])
    elif part.get_content_type() in _FORWARDED:
        yield from _leaves(part.get_payload(0), truncated)


def _is_encoded_message(part: Message) -> bool:
    """Return whether a part is a message forwarded in base64, which the parser takes for text."""
    encoding = part.get("Content-Transfer-Encoding", "").lower()
    return part.get_content_type() in _FORWARDED and encoding == "base64"


def _payload(part: Any) -> bytes:
    if _is_encoded_message(part):
        return b64decode(part.get_payload(0).get_payload())
    return bytes(part.get_payload(decode=True))


def _is_inline(part: Message, shown: set[str]) -> bool:
    """Return whether a part is shown within the text.

    `shown` has the ids that the HTML refers to.
    """
    identifier, disposition = part.get("Content-ID", ""), part.get_content_disposition()
    if identifier.strip("<>") in shown:
        return True
    return disposition == "inline" if disposition else bool(identifier)


def _name_of(part: Message) -> str:
    name = part.get_param("filename", "", "Content-Disposition") or part.get_param("name", "")
    if isinstance(name, tuple):  # RFC 2231
        return _decoded(name[2].encode("latin-1"), name[0])
    try:
        words = decode_header(name)
    except HeaderParseError:
        words = [(name, None)]
    return "".join(_decoded(word, charset) for word, charset in words)


def _decoded(word: bytes | str, charset: str | None) -> str:
    raw = word if isinstance(word, bytes) else word.encode("latin-1")
    with suppress(LookupError, ValueError):
        return raw.decode(charset or "utf-8")
    return decode_name(raw)
