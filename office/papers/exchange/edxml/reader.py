"""Reads an edXML package, which holds a document or a status, as any vendor writes it."""

from io import BytesIO
from pathlib import Path
from typing import IO, Any
from xml.etree.ElementTree import Element

from msgspec.structs import replace

from office.papers.exchange.edxml import layout
from office.papers.exchange.edxml.attachments import attachments_in
from office.papers.exchange.edxml.faults import LIMIT, BadPackage, Leniency
from office.papers.exchange.edxml.fields import SIGNATURES, Picker, children, text_of
from office.papers.exchange.edxml.messages import (
    ORGAN_ID,
    Document,
    DocumentReference,
    Message,
    Organ,
    Status,
    document_id,
)
from office.papers.exchange.edxml.parser import Parser, key_of
from office.papers.exchange.edxml.payloads import Spool
from office.papers.exchange.edxml.secrecy import refuse_secret
from office.papers.exchange.edxml.validation import check_sendable, check_understood


def read(
    source: bytes | IO[bytes],
    folder: Path | None = None,
    *,
    limit: int = LIMIT,
    strict: bool = False,
) -> Message:
    """Return the message, or raise BadPackage. Attachments go into the folder, else into memory."""
    stream = BytesIO(source) if isinstance(source, bytes) else source
    spool, kept = Spool(folder), []
    try:
        message = _read(stream, spool, limit, Leniency(strict))
        if isinstance(message, Document):
            kept = [attachment.content for attachment in message.attachments]
        return message
    finally:
        spool.keep_only(kept)


def _read(source: IO[bytes], spool: Spool, limit: int, leniency: Leniency) -> Message:
    parser = Parser(spool, leniency)
    try:
        picker = Picker(parser.parse(source, limit), leniency)
    finally:
        refuse_secret(parser.root)  # above any other fault: a faulty package is kept, a secret not
    message = _message(picker)
    (check_sendable if leniency.strict else check_understood)(message)
    if isinstance(message, Document):
        files = tuple(attachments_in(picker, parser.payloads, spool, limit))
        message = replace(message, attachments=files, id=message.id or _made_id(message, leniency))
    if not ORGAN_ID.match(message.sender.id):
        leniency.forgive("edxml.odd_sender")
    signed = any(map(text_of, picker.parts(*SIGNATURES)))
    warnings = tuple(sorted(leniency.warnings))
    return replace(message, signed=signed, extras=picker.extras(), warnings=warnings)


def _message(picker: Picker) -> Message:
    headers = picker.parts("MessageHeader") or picker.parts("Status")
    if not headers and key_of(picker.root.tag) == "status":
        headers = [picker.root]
    if len(headers) != 1:
        raise BadPackage("edxml.not_edxml")
    header = next(
        (element for element in children(headers[0], "Status") if children(element, "From")),
        headers[0],
    )
    blank: dict[str, Any] = {"sender": Organ(""), "to": ()}
    if _is_status(header):
        blank |= {"about": DocumentReference(), "code": None}
        return Status(**blank | _fields(picker, header, layout.STATUS))
    whole = [text_of(element) for element in children(header, "Code") if not len(element)]
    number, _, notation = "".join(whole[:1]).partition("/")
    blank |= {"id": "", "number": number, "notation": notation, "subject": ""}
    return Document(**blank | _fields(picker, header, layout.DOCUMENT))


def _is_status(header: Element) -> bool:
    has_code = any(map(text_of, children(header, "Code")))
    return bool(children(header, "StatusCode")) and not has_code


def _fields(
    picker: Picker, header: Element, parts: dict[str, tuple[layout.Field, ...]]
) -> dict[str, Any]:
    result: dict[str, Any] = {}
    for name, fields in parts.items():
        for part in [header] if name == "MessageHeader" else picker.parts(name):
            result |= picker.fields(part, name, fields)
    return result


def _made_id(document: Document, leniency: Leniency) -> str:
    """Make up an id for a document that came without one."""
    leniency.forgive("edxml.no_id")
    organ, code = document.sender.id, document.code
    return document_id(organ, document.issued, code) if document.issued else f"{organ},,{code}"
